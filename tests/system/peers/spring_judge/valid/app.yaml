# The shop in production.
server:
  port: 8080
  servlet:
    context-path: /shop
spring:
  datasource:
    url: jdbc:mysql://${DB_HOST:db}:3306/shop?useSSL=false&charset=utf8
    username: shop
    password: 'it''s secret'
  cloud:
    gateway:
      routes:
        - id: orders
          uri: lb://orders
          predicates:
            - Path=/orders/**
        - id: users # 用户
          uri: "lb://users"
          metadata: {timeout: 200, zones: [a, b]}
management.endpoints.web.exposure.include: "*"
pool: &pool
  size: 10
  wait: 1.5s
reports:
  <<: *pool
  size: 2
  标题: 每日报告
  cron: "0 0/5 * * * ?"
  folder: 'D:\reports'
  greeting: "Hello\t\u4e16\u754c \uD83D\uDE00"
  query: |
    select *
      from orders
  note: >-
    One long
    line.
  codes:
    404: missing
    '500': failed
  hosts: [
    10.0.0.1,
    10.0.0.2
  ]
---
spring.config.activate.on-profile: test
server:
  port: 0
