# Who listens to configurations, and which ones clients miss.
schemas:
  ConfigAudience:
    type: object
    description: The fields from `md5` to `modifiedBy` describe the formal version, and are absent if there is none.
    properties:
      namespaceId: {type: string}
      group: {type: string}
      dataId: {type: string}
      exists: {type: boolean}
      md5: {type: string}
      version: {type: string, description: For `ifVersion`.}
      bytes: {type: integer, format: int64}
      modifiedAt: {type: integer, format: int64, description: Milliseconds since 1970.}
      modifiedBy:
        type: string
        description: The user and the address, such as `alice@10.0.0.7`, or only the address.
      grayVersions: {type: array, items: {$ref: ListenedGrayVersion}}
      listeners: {type: array, items: {$ref: ConfigListener}, description: Only those of this node.}
      nodes: {$ref: NodeAnswers}
    example:
      {namespaceId: public, group: DEFAULT_GROUP, dataId: app.yaml, exists: true,
       md5: "2d98c54798f4a4fe6cf5cc88d777f864", version: "850b02f48895", bytes: 11, modifiedAt: 1799427776656,
       modifiedBy: nacos@10.0.0.1, grayVersions: [{name: beta, clients: "10.0.5.7",
       md5: "060d98ac0b8c5a79cb9d95f09efb1773", version: "6b68b279aefb", bytes: 11, modifiedAt: 1799427776687,
       modifiedBy: nacos@10.0.0.1, details: {type: yaml}}], listeners: [{connection: "1799427776834_10.0.3.16_39452",
       app: shop, connectedAt: 1799427776835, ip: "10.0.3.16", tag: "", hasMd5: "", isCurrent: false, grayVersion: "",
       labels: {AppName: shop}, notifications: 0, acknowledged: false}]}
  ListenedGrayVersion:
    type: object
    properties:
      name: {type: string}
      clients: {type: string, description: The addresses or the tag that select its clients.}
      rule: {type: string, description: Only if labels select its clients.}
      priority: {type: integer, description: Only with `rule`.}
      md5: {type: string}
      version: {type: string, description: For `ifVersion`.}
      bytes: {type: integer, format: int64}
      modifiedAt: {type: integer, format: int64, description: Milliseconds since 1970.}
      modifiedBy: {type: string}
      details: {type: object, additionalProperties: {type: string}, description: Such as `type` and `desc`.}
  ConfigListener:
    type: object
    description: A gRPC client, or a long poll over HTTP.
    properties:
      ip: {type: string}
      tag: {type: string}
      hasMd5: {type: string, description: "The MD5 of the content that the client has, or empty."}
      isCurrent: {type: boolean, description: Whether that is the content that it should have.}
      grayVersion: {type: string, description: "The gray version that it should have, or empty."}
      longPolling: {type: boolean, description: "Only for a long poll, which has none of the following fields."}
      connection: {type: string, description: The ID of the connection.}
      app: {type: string}
      connectedAt: {type: integer, format: int64, description: Milliseconds since 1970.}
      labels: {type: object, additionalProperties: {type: string}, description: The labels that gray rules can match.}
      notifications: {type: integer, description: How often the node has sent the latest notification.}
      acknowledged: {type: boolean, description: Whether the client has acknowledged it.}
  ListenerCounts:
    type: object
    properties:
      total: {$ref: ListenerCount}
      configs: {type: array, items: {$ref: ListenerCount}, description: In the order of the request.}
      nodes: {$ref: NodeAnswers}
    example: {total: {clients: 2, late: 1, gray: 0}, configs: [{clients: 1, late: 1, gray: 0}]}
  ListenerCount:
    type: object
    description: >-
      Clients of this node. `total` counts each client in the namespace once. The numbers are null unless the caller may
      read the configuration, or for `total` the whole namespace.
    properties:
      clients: {type: integer, nullable: true}
      late: {type: integer, nullable: true, description: Clients that don't have their current version yet.}
      gray: {type: integer, nullable: true, description: Clients that get a gray version.}
  ListenedConfigs:
    type: object
    properties:
      configs:
        type: array
        description: Of all namespaces.
        items:
          type: object
          properties:
            namespaceId: {type: string}
            groupName: {type: string}
            dataId: {type: string}
            isCurrent:
              type: boolean
              description: False if any client at the address doesn't have its current version yet.
      nodes: {$ref: NodeAnswers}
    example: {configs: [{namespaceId: public, groupName: DEFAULT_GROUP, dataId: app.yaml, isCurrent: true}]}
  MissingConfigs:
    type: object
    properties:
      total: {type: integer, description: The number of missing configurations.}
      configs:
        type: array
        items: {$ref: MissingConfig}
        description: Up to 1,000 of them. Those with a `cause` come first.
      joined:
        type: object
        description: "Only with `node=all`: the list for the whole cluster."
        properties:
          configs: {type: array, items: {$ref: MissingConfig}}
          unlisted: {type: integer, description: The configurations that nodes have left out.}
          missingNodes: {$ref: MissingNodes}
      nodes: {$ref: NodeAnswers}
    example:
      {total: 1, configs: [{dataId: app.yml, groupName: DEFAULT_GROUP, namespaceId: public, clients: 1, ip: "10.0.3.16",
       app: shop, cause: extension, meant: {dataId: app.yaml, groupName: DEFAULT_GROUP, namespaceId: public}}]}
  MissingConfig:
    type: object
    properties:
      namespaceId: {type: string}
      groupName: {type: string}
      dataId: {type: string}
      clients: {type: integer, description: How many clients wait for it.}
      ip: {type: string, description: The address of one of them.}
      app: {type: string, description: The application of that client.}
      cause:
        type: string
        description: >-
          The likely mistake, if there is one: `namespace-name` (the name instead of the ID), `namespace`, `group` or
          `extension`.
      meant:
        type: object
        description: "Only with `cause`: the existing configuration that the clients probably mean."
        properties:
          namespaceId: {type: string}
          groupName: {type: string}
          dataId: {type: string}
