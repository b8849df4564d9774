# The connections of gRPC clients.
parameters:
  ip: {type: string, description: Only clients at this address.}
  limit: {type: integer, default: 100, description: "How many to list: at most 10,000, or 100 with `ip`."}
  id: {type: string, example: "1798842868104_10.0.0.1_50312", description: The ID of the connection.}
  connectionId: {type: string, example: "1798842868104_10.0.0.1_50312", description: The ID of the connection.}
  to: {type: string, description: "The `host:port` of a ready node. Without it, the one with the fewest clients."}
  redirectAddress: {type: string, description: "The `ip:port` to reconnect to. Without it, clients choose."}
  count: {type: integer, example: 1000, description: How many clients stay.}
  loaderFactor: {type: number, default: 0.1, description: "How far a node may exceed the average, from 0 to 1."}

operations:
  - routes:
      GET /nacre/admin/connections: listConnections
    parameters: [ip, offset, limit]
  - routes:
      GET /nacre/admin/connections/groups: listConnectionGroups
    description: >-
      With `node=all`, `joined` has the `clients` and `groups` of the whole cluster, and `missingNodes`.
      `unlisted` counts the groups that nodes have left out.
  - routes:
      POST /nacre/admin/connections/move: moveConnection
    parameters: [id!, to]
  - routes:
      POST /nacre/admin/connections/rebalance: rebalanceConnections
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
