# Listeners of configurations, what they miss, and what they report.
parameters:
  Listening-Configs:
    type: string
    example: app.yaml%02DEFAULT_GROUP%02%01
    description: >-
      For each configuration its name, its group, the MD5 that the client has, and optionally its namespace.
      The byte 2 separates these, and the byte 1 ends each entry. Both can be written as `%02` and `%01`.
  Long-Pulling-Timeout:
    type: integer
    in: header
    description: "How many milliseconds to wait, from 10000 to 600000. Without it, the answer comes at once."
  Long-Pulling-Timeout-No-Hangup: {type: string, in: header, description: "With `true`, the answer comes at once."}
  tag: {type: string, hidden: true, description: Has no effect here. Use the header `Vipserver-Tag`.}
  ip: {type: string, example: 10.0.0.1, description: The address of the client.}
  key: {type: string, example: app.yaml, description: "The configuration, as `dataId` or `group@@dataId`."}

operations:
  - routes:
      POST /v1/cs/configs/listener: listenToConfigsV1
    parameters: [Listening-Configs!, Long-Pulling-Timeout, Long-Pulling-Timeout-No-Hangup, Vipserver-Tag, tag]
    responses:
      "200":
        description: >-
          The changed configurations, such as `app.yaml%02DEFAULT_GROUP%01`, or nothing after the timeout.
          The body is plain text, in spite of its content type.
        content:
          # The order keeps generated clients from parsing JSON. OpenAPI Generator takes the first type, and
          # needs binary. openapi-python-client takes the first type that it knows, and needs text.
          "*/*": {schema: {type: string, format: binary}}
          text/plain: {schema: {type: string}}
          application/json: {schema: {type: string, format: binary}}

  - routes:
      GET /v1/cs/configs/listener: listConfigListenersV1
      GET /v1/cs/communication/configWatchers: listConfigWatchersV1
    parameters: [configKeyV1]
    returns: {type: object}

  - routes:
      GET /v3/admin/cs/config/listener: listConfigListenersV3
      GET /v3/console/cs/config/listener: listConfigListenersConsoleV3
    parameters: [configKeyV3]
    returns: {type: object}

  - routes:
      GET /nacre/admin/configs: listConfigListeners
    parameters: [key!, groupName, namespaceId, tenant.noConfig, dataId.noConfig, group.noConfig]
    returns: {$ref: ConfigAudience}

  - routes:
      GET /v1/cs/listener: listListenedConfigsV1
      GET /v1/cs/communication/watcherConfigs: listWatchedConfigsV1
      GET /v3/admin/cs/listener: listListenedConfigsV3
      GET /v3/console/cs/config/listener/ip: listListenedConfigsConsoleV3
    description: The namespace only selects the permission that the call needs. It doesn't limit the list.
    parameters: [ip!, configNamespace]
    returns: {type: object}

  - routes:
      GET /nacre/admin/configs/missing: listMissingConfigs
    description: "`namespaceId` matches the missing configuration, or the one in `meant`."
    parameters: [namespaceId.configOnly]
    returns: {$ref: MissingConfigs}

  - routes:
      GET /v1/cs/metrics/current: getNodeConfigMetricsV1
      GET /v1/cs/metrics/cluster: getClusterConfigMetricsV1
    parameters: [ip!, configKeyV1]
    returns: {type: object}

  - routes:
      GET /v3/admin/cs/metrics/ip: getNodeConfigMetricsV3
      GET /v3/admin/cs/metrics/cluster: getClusterConfigMetricsV3
    parameters: [ip!, configKeyV3]
    returns: {type: object}
