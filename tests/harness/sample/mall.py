"""The generator of the sample: the registry of an online shop. Tests refer to its parts by these constants."""

from tests.harness.sample import frameworks, texts
from tests.harness.sample.frameworks import spring_instance
from tests.harness.sample.model import (
    DEFAULT_GROUP,
    Agent,
    Config,
    Instance,
    McpServer,
    Namespace,
    Sample,
    Service,
    User,
)

# Everybody can choose such names and texts, so they must stay text wherever they are shown.
STRANGE = """<img src=x onerror=alert(1)> "it's" 测试"""
STRANGE_SERVICE = """<img/src=x/onerror=alert(1)>"it's\""""

PUBLIC = Namespace("public", is_created=False)
PRODUCTION = Namespace("7c1f6a52-3b9e-4d07-a1c4-5e8f2b6d9a30", "生产环境", STRANGE)
FINANCE = Namespace("9a4e83d0-51f7-4c2b-8e66-d3b07f1a4c95", "支付结算", "变更需要审核")
STAGING = Namespace("e4b09d17-6a2c-4f85-b3d9-0c7a1f5e8b42", "预发布环境")
UNCREATED = Namespace("f2d85c39-07ab-4e61-9b14-6c5a3e90d7f8", is_created=False)

ORDERS = "order-service"
PAYMENTS = "payment-service"  # its only instance is registered as offline
DATABASE = "mysql-primary"  # persistent
EMPTY_SERVICE = "legacy-report-service"
SPRING_APPLICATIONS = ("cart-service", "cart-admin", "member-service")

CATALOG, PRODUCT_QUERY = "mall-catalog-provider", "com.example.mall.catalog.api.ProductQueryService"
DUBBO_APPLICATIONS = {
    CATALOG: {
        PRODUCT_QUERY: ("findByCategory", "findById", "search"),
        "com.example.mall.catalog.api.CategoryTreeService": ("findChildren", "findRoots"),
    },
    "mall-inventory-provider": {
        "com.example.mall.inventory.api.WarehouseStockReservationService": ("confirm", "release", "reserve"),
    },
}
DUBBO_SERVICE = frameworks.dubbo_provider_name(PRODUCT_QUERY)

GATEWAY = "mall-gateway.yaml"
NOTES = "release-notes.txt"
ONLY_IN_STAGING = "mock-bank.properties"
LONG_DATA_ID = frameworks.dubbo_definition_id(PRODUCT_QUERY, CATALOG)
LARGE = "risk-blocked-devices.properties"
WITH_CRLF = "sms-templates.properties"
WITH_BYTE_ORDER_MARK = "sentinel-flow-rules.json"
ENCRYPTED = "cipher-aes-datasource.properties"
SPRING_ONLY_YAML = next(iter(texts.SPRING_ONLY_YAML))
FINANCE_GATEWAYS = (GATEWAY, "refund-gateway.yaml", "settlement-gateway.yaml", "invoice-gateway.yaml")

# A value of GATEWAY that differs between the namespaces.
LIMIT_KEY, LIMIT_IN_PRODUCTION, LIMIT_IN_STAGING = "limits.anonymous", 20, 500
GATEWAY_IN_STAGING = texts.gateway(timeout="5s", anonymous=LIMIT_IN_STAGING)

MCP_SERVER, AGENT = "parcel-tracking", "shopping assistant"

READER = User("reader", ((f"{PRODUCTION.id}:*:*", "r"),))
EDITOR = User("editor", (
    *READER.permissions,
    (f"{PRODUCTION.id}:{DEFAULT_GROUP}:naming/{ORDERS}", "rw"),
    (f"{PRODUCTION.id}:{DEFAULT_GROUP}:config/{GATEWAY}", "rw"),
))
# May change all that the editor may change, so the two can get in each other's way.
OPERATOR = User("operator", ((f"{PRODUCTION.id}:*:*", "rw"),))
AUTHOR = User("author", ((f"{FINANCE.id}:*:*", "rw"),))


def generate():
    """The same data in each call."""
    whole = PUBLIC.id, PRODUCTION.id
    return Sample(
        namespaces=(PUBLIC, PRODUCTION, FINANCE, STAGING, UNCREATED),
        services=(*(x for namespace in whole for x in usual_services(namespace)), *single_services()),
        configs=(*(x for namespace in whole for x in usual_configs(namespace)), *awkward_configs(PRODUCTION.id),
                 *single_configs()),
        mcp_servers=tuple(map(mcp_server, whole)),
        agents=tuple(map(agent, whole)),
        users=(User(STRANGE), AUTHOR, READER, EDITOR, OPERATOR),
    )


def usual_services(namespace):
    yield Service(namespace, ORDERS, tuple(
        spring_instance(f"10.20.3.{x}", {"version": f"1.{x % 2}", "zone": "a" if x < 3 else "b", "note": STRANGE})
        for x in range(1, 5)))
    yield Service(namespace, DATABASE, tuple(Instance(f"10.20.4.{x}", 3306) for x in (1, 2)), ephemeral=False)
    for number, name in enumerate(SPRING_APPLICATIONS):
        yield Service(namespace, name, (
            spring_instance(f"10.21.{number}.1", {"机房": "杭州"}, cluster="HZ", weight=3.0),
            spring_instance(f"10.21.{number}.2", {"机房": "上海"}, cluster="SH", weight=0.5),
        ), group="MALL_GROUP")
    for number, (application, interfaces) in enumerate(DUBBO_APPLICATIONS.items()):
        ips = [f"10.22.{number}.{x}" for x in (1, 2, 3)]
        yield from frameworks.dubbo_services(namespace, application, interfaces, ips)


def single_services():
    yield Service(PUBLIC.id, PAYMENTS, (spring_instance("10.20.3.9", enabled=False),))
    yield Service(PUBLIC.id, EMPTY_SERVICE, ephemeral=False, metadata={"note": STRANGE})
    yield Service(PRODUCTION.id, STRANGE_SERVICE, (spring_instance("10.20.3.1"),))
    yield Service(UNCREATED.id, ORDERS, (spring_instance("10.23.0.1"),))
    yield Service(UNCREATED.id, DATABASE, (Instance("10.23.0.2", 3306, {"用途": "压测"}),), ephemeral=False)


def usual_configs(namespace):
    for name in SPRING_APPLICATIONS:
        yield Config(namespace, f"{name}-prod.yaml", "yaml", texts.spring_application(name, 50), group="MALL_GROUP",
                     description="数据源与监控", application=name)
    for application, interfaces in DUBBO_APPLICATIONS.items():
        yield from frameworks.dubbo_configs(namespace, application, interfaces)
    key = frameworks.dubbo_key(PRODUCT_QUERY)
    yield Config(namespace, f"{key}.condition-router", "yaml", texts.condition_rule(key), group="dubbo")
    yield Config(namespace, GATEWAY, "yaml", texts.gateway(anonymous=LIMIT_IN_PRODUCTION),
                 earlier_contents=(texts.gateway(port=8080, anonymous=LIMIT_IN_PRODUCTION),))
    yield Config(namespace, NOTES, "text", f"{STRANGE}\n", description=STRANGE)


def awkward_configs(namespace):
    """Contents that a program easily changes by accident, or refuses."""
    yield Config(namespace, LARGE, "properties", texts.large())
    yield Config(namespace, WITH_CRLF, "properties", texts.WITH_CRLF)
    yield Config(namespace, WITH_BYTE_ORDER_MARK, "json", texts.WITH_BYTE_ORDER_MARK, group="SENTINEL_GROUP")
    yield Config(namespace, "rate-limit.json", "json", texts.LENIENT_JSON)
    # Only clients decrypt, so for a server any digits are as good as a real cipher text.
    yield Config(namespace, ENCRYPTED, "properties", texts.noise("cipher text", 192),
                 encrypted_data_key=texts.noise("data key", 96))
    for data_id, content in texts.SPRING_ONLY_YAML.items():
        yield Config(namespace, data_id, "yaml", content)


def single_configs():
    yield Config(STAGING.id, GATEWAY, "yaml", GATEWAY_IN_STAGING)
    yield Config(STAGING.id, ONLY_IN_STAGING, "properties", "bank.mock=true\n")
    for data_id in FINANCE_GATEWAYS:
        yield Config(FINANCE.id, data_id, "yaml", texts.gateway(anonymous=LIMIT_IN_PRODUCTION))
    yield Config(UNCREATED.id, f"{ORDERS}.yaml", "yaml", texts.spring_application(ORDERS, 5))


def mcp_server(namespace):
    return McpServer(
        namespace,
        specification={"name": MCP_SERVER, "protocol": "mcp-streamable", "description": STRANGE, "version": "1.0.0"},
        tools=({"name": "track", "description": STRANGE, "inputSchema": {"type": "object"}},),
        endpoint={"address": "10.20.5.1", "port": "8000"},
    )


def agent(namespace):
    return Agent(namespace, {
        "name": AGENT,
        "version": "2.0.0",
        "description": STRANGE,
        "protocolVersion": "0.3.0",
        "preferredTransport": "JSONRPC",
        "url": "http://10.20.5.2:9000/a2a",
        "skills": [{"id": "recommend", "name": "Recommend", "description": STRANGE}],
    })
