# The connections of gRPC clients.
parameters:
  ip: {type: string, description: Only clients at this address.}
  limit: {type: integer, default: 100, description: "How many to list: at most 10,000, or 100 with `ip`."}
  id: {type: string, example: "1798842868104_10.0.0.1_50312", description: The ID of the connection.}
  connectionId: {type: string, example: "1798842868104_10.0.0.1_50312", description: The ID of the connection.}
  to: {type: string, description: "The `host:port` of a ready node, which only Java and C++ clients follow. Without it, the one with the fewest clients."}
  redirectAddress: {type: string, description: "The `ip:port` to reconnect to. Without it, clients choose."}
  count: {type: integer, example: 1000, description: How many clients stay.}
  loaderFactor: {type: number, default: 0.1, description: "How far a node may exceed the average, from 0 to 1."}

schemas:
  ConnectionList:
    type: object
    properties:
      nodes: {type: array, items: {$ref: ConnectionNode}, description: This node comes first.}
      connections: {type: array, items: {$ref: ClientConnection}, description: The gRPC clients of this node.}
      found: {type: integer, description: The total of all pages.}
    example:
      {nodes: [{address: "10.0.0.1:8848", clients: 2, takesClients: true}],
       connections: [{id: "1799427776834_10.0.3.16_39452", ip: "10.0.3.16", app: shop,
       version: "Nacos-Java-Client:v2.5.1", tls: false, connectedAt: 1799427776835, silentMs: 1669}], found: 1}
  ConnectionNode:
    type: object
    description: The load of a node, or with `node=all` a `NodeAnswer`.
    properties:
      address: {type: string}
      clients: {type: integer, nullable: true, description: Null if the node has not reported its gRPC clients.}
      takesClients: {type: boolean}
      node: {type: string}
      status: {type: integer}
      answer: {}
      error: {type: string}
  ClientConnection:
    type: object
    properties:
      id: {type: string}
      ip: {type: string}
      app: {type: string}
      version: {type: string, description: The version of its SDK.}
      tls: {type: boolean}
      connectedAt: {type: integer, format: int64, description: Milliseconds since 1970.}
      silentMs: {type: integer, format: int64, description: The time since its last message.}
      publishes:
        type: array
        items: {$ref: ConnectionService}
        description: "Only with `ip`: up to 1,000 services in which it has registered instances."
      subscribes: {type: array, items: {$ref: ConnectionService}, description: "Only with `ip`: up to 1,000 services."}
      servicesLeftOut: {type: integer, description: Only if these lists are incomplete.}
  ConnectionService:
    type: object
    properties:
      namespaceId: {type: string}
      service: {type: string, description: As `group@@name`.}
  ConnectionGroups:
    type: object
    properties:
      clients: {type: integer, description: All gRPC clients of this node.}
      groups: {type: array, items: {$ref: ConnectionGroup}, description: The 200 largest groups.}
      found: {type: integer, description: The number of groups.}
      joined:
        type: object
        description: "Only with `node=all`: the sums for the whole cluster."
        properties:
          clients: {type: integer}
          groups: {type: array, items: {$ref: ConnectionGroup}}
          unlisted: {type: integer, description: The groups that nodes have left out.}
          missingNodes: {$ref: MissingNodes}
      nodes: {$ref: NodeAnswers}
    example:
      {clients: 1, groups: [{app: shop, version: "Nacos-Java-Client:v2.5.1", clients: 1, withoutTls: 1, silent: 0,
       ips: ["10.0.3.16"]}], found: 1}
  ConnectionGroup:
    type: object
    description: The clients with the same application and SDK version.
    properties:
      app: {type: string}
      version: {type: string}
      clients: {type: integer}
      withoutTls: {type: integer, description: Clients with an unencrypted connection.}
      silent: {type: integer, description: "Clients that have sent nothing for over 10 s, which is unusual for SDKs."}
      ips: {type: array, items: {type: string}, description: Up to 12 addresses from each node.}

operations:
  - routes:
      GET /nacre/admin/connections: listConnections
    parameters: [ip, offset, limit]
    returns: {$ref: ConnectionList}
  - routes:
      GET /nacre/admin/connections/groups: listConnectionGroups
    returns: {$ref: ConnectionGroups}
  - routes:
      POST /nacre/admin/connections/move: moveConnection
    parameters: [id!, to]
    returns: {$ref: Done}
  - routes:
      POST /nacre/admin/connections/rebalance: rebalanceConnections
    returns: {$ref: Done}
  - routes:
      GET /v2/core/loader/current: listConnectionsV2
      GET /v3/admin/core/loader/current: listConnectionsV3
  - routes:
      GET /v2/core/loader/cluster: countConnectionsV2
      GET /v3/admin/core/loader/cluster: countConnectionsV3
  - routes:
      GET /v2/core/loader/reloadClient: moveConnectionV2
    parameters: [connectionId!, redirectAddress]
    envelope: none
    returns: text
  - routes:
      POST /v3/admin/core/loader/reloadClient: moveConnectionV3
    parameters: [connectionId!, redirectAddress]
  - routes:
      GET /v2/core/loader/reloadCurrent: reduceConnectionsV2
    parameters: [count!, redirectAddress]
    envelope: none
    returns: text
  - routes:
      POST /v3/admin/core/loader/reloadCurrent: reduceConnectionsV3
    parameters: [count!, redirectAddress]
  - routes:
      GET /v2/core/loader/smartReloadCluster: rebalanceConnectionsV2
    parameters: [loaderFactor]
    envelope: none
    returns: text
  - routes:
      POST /v3/admin/core/loader/smartReloadCluster: rebalanceConnectionsV3
    parameters: [loaderFactor]
