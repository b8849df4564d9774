# The members of the cluster, and how one is taken out of service.
parameters:
  keyword: {type: string, description: Only members whose address starts with this text.}
  address: {type: string, description: Only members whose address starts with this text.}
  state: {type: string, description: "Only members that are `STARTING`, `UP`, `SUSPICIOUS`, `DOWN` or `ISOLATION`."}
  healthy: {type: boolean, default: false, description: Only members that are up.}
  force: {type: boolean, default: false, description: Drains the node even if no other node can take its clients.}

operations:
  - routes:
      GET /v1/core/cluster/nodes: listMembersV1
      GET /v3/console/core/cluster/nodes: listMembersConsoleV3
    parameters: [keyword]
  - routes:
      GET /v2/core/cluster/node/list: listMembersV2
      GET /v3/admin/core/cluster/node/list: listMembersV3
    parameters: [address, state]
  - routes:
      GET /v1/ns/operator/servers: listServersV1
      GET /v1/ns/ops/servers: listServersAliasV1
    parameters: [healthy]
  - routes:
      GET /v1/core/cluster/simple/nodes: listMemberAddressesV1
    returns: {type: array, items: {type: string}}
  - routes:
      GET /v1/core/cluster/self: getOwnMemberV1
      GET /v2/core/cluster/node/self: getOwnMemberV2
      GET /v3/admin/core/cluster/node/self: getOwnMemberV3
  - routes:
      GET /v1/core/cluster/health: getNodeStatusV1
      GET /v2/core/cluster/node/self/health: getNodeStatusV2
      GET /v3/admin/core/cluster/node/self/health: getNodeStatusV3
    returns: {type: string}
    example: UP
  - routes:
      PUT /v3/admin/core/cluster/lookup: setMemberLookupV3
    description: Always answers with status 501. Set `nacos.core.member.lookup.type` instead.
  - routes:
      GET /v2/core/ops/ids: listIdGeneratorsV2
      GET /v3/admin/core/ops/ids: listIdGeneratorsV3

  - routes:
      GET /nacre/admin/drain: getDrainProgress
    description: "`obstacles` has the entries of `waitsFor`, each with a stable `code`."
  - routes:
      POST /nacre/admin/drain: drainNode
    parameters: [force, node]
    description: Stop the node when `getDrainProgress` returns `canStop`. A refusal has status 409.
  - routes:
      DELETE /nacre/admin/drain: undoDrain
    parameters: [node]
