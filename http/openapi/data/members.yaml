# The members of the cluster, and how one is taken out of service.
parameters:
  keyword: {type: string, description: Only members whose address starts with this text.}
  address: {type: string, description: Only members whose address starts with this text.}
  state: {type: string, description: "Only members that are `STARTING`, `UP`, `SUSPICIOUS`, `DOWN` or `ISOLATION`."}
  healthy: {type: boolean, default: false, description: Only members that are up.}
  force:
    type: boolean
    default: false
    description: >-
      Drains the node even if no other node can take its clients. The drain then doesn't wait until the other nodes have
      the data and can write.

schemas:
  DrainProgress:
    type: object
    properties:
      node: {type: string, description: The address of this node.}
      draining: {type: boolean}
      since: {type: integer, format: int64, description: When the drain began. Absent without a drain.}
      clients: {type: integer, description: The gRPC clients that are still connected.}
      waitsFor: {type: array, items: {type: string}, description: The texts of `obstacles`.}
      obstacles:
        type: array
        items: {$ref: Obstacle}
        description: >-
          What the drain waits for. The codes are `load-balancers`, `report`, `data`, `majority`, `no-other-node`,
          `leader`, `clients`, `returned-clients` and `registering-clients`.
      blockedBy: {type: string, description: "Why the other nodes can't write without this one, or empty."}
      silentNodes: {type: array, items: {type: string}, description: Members that don't answer.}
      certificateInvalid:
        type: boolean
        description: The other nodes may reject this node's certificate when it returns.
      canStop: {type: boolean, description: Whether the node can be stopped now.}
      nodes: {$ref: NodeAnswers}
    example:
      {node: "10.0.0.2:8848", draining: true, since: 1799427807841, clients: 1,
       waitsFor: [load balancers to notice that this node is not ready], blockedBy: "", silentNodes: [],
       certificateInvalid: false, obstacles: [{code: load-balancers,
       text: load balancers to notice that this node is not ready, count: 0, node: "", detail: ""}], canStop: false}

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
    returns: {$ref: DrainProgress}
  - routes:
      POST /nacre/admin/drain: drainNode
    parameters: [force, node]
    description: Stop the node when `getDrainProgress` returns `canStop`. A refusal has status 409.
    returns: {$ref: DrainProgress}
  - routes:
      DELETE /nacre/admin/drain: undoDrain
    parameters: [node]
    returns: {$ref: DrainProgress}
