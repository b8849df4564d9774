"""Contents of configurations."""

import hashlib

BYTE_ORDER_MARK = "\ufeff"
LARGE_BYTES = 2_000_000


def noise(seed, length):
    """Hexadecimal digits that look random, and are the same in each run."""
    return hashlib.shake_128(seed.encode()).hexdigest(length)[:length]


def gateway(port=8081, timeout="2s", anonymous=20):
    return f"""\
# 商城网关
server:
  port: {port}
limits:
  anonymous: {anonymous}
spring:
  cloud:
    gateway:
      httpclient:
        response-timeout: {timeout}
      routes:
        - id: orders
          uri: lb://order-service
          predicates:
            - Path=/api/orders/**
"""


def spring_application(name, pool_size):
    return f"""\
spring:
  datasource:
    url: jdbc:mysql://mysql.mall.example:3306/{name.replace("-", "_")}?useUnicode=true&characterEncoding=utf8
    password: ${{DATABASE_PASSWORD}}
    hikari:
      maximum-pool-size: {pool_size}  # 连接池大小
management.endpoints.web.exposure.include: health,prometheus
"""


def condition_rule(service_key):
    return f"""\
configVersion: v3.0
scope: service
key: {service_key}
force: false
enabled: true
conditions:
  - method=find* => zone=a
"""


def large():
    """Its lines are long, so that it still fits into the 2 MiB that Nacos allows for a form."""
    lines, size = [], 0
    while size < LARGE_BYTES:
        lines.append(f"risk.blocked-devices.{len(lines):05}={noise(f'device {len(lines)}', 128)}\n")
        size += len(lines[-1])
    return "".join(lines)


# As an editor on Windows saves them. The blanks at the end belong to the value.
WITH_CRLF = (
    "# 短信通知\r\n"
    "sms.signature=【示例商城】\r\n"
    "sms.shipped=您的订单 {0} 已发货 🚚  \r\n"
    "sms.link=https://mall.example/?from=sms&text=100%25+free\r\n"
    "\r\n"
)
WITH_BYTE_ORDER_MARK = BYTE_ORDER_MARK + '[{"resource": "/api/orders", "grade": 1, "count": 200}]'

# No JSON, but the application replaces the placeholder and skips the comment.
LENIENT_JSON = '{\n  // 每秒请求数\n  "limit": ${limit}\n}\n'

# By data id. Spring's parser accepts these, and strict parsers of YAML 1.2 don't.
SPRING_ONLY_YAML = {
    "promotion-rules.yaml": "promotion:\n  rule: '{\n    \"discount\": 10\n  }'\n",
    "report-queries.yaml": 'report:\n  sql: "select *\n  from orders"\n',
    "welcome-banner.yaml": 'banner: "Welcome to \\\nthe mall"\n',
    "redis-hosts.yaml": "redis:\n  hosts: [\n  redis-1,\n  redis-2\n  ]\n",
    "kafka-properties.yaml": "properties:\n  acks: all\n  [linger.ms]: 5\n",
}
