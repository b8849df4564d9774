# Replicated data.
parameters:
  member: {type: string, example: "10.0.0.3:8848", description: The address or identity of the member.}
  to: {type: string, description: "The address or identity of a voter. Without it, the most up-to-date one."}

schemas:
  RaftCommand:
    type: object
    required: [command]
    properties:
      command: {type: string, enum: [transferLeader, removePeer]}
      value: {type: string, description: The address of the member.}
    example: {command: transferLeader, value: "10.0.0.2:8848"}

operations:
  - routes:
      GET /nacre/admin/store: getStore
  - routes:
      GET /nacre/admin/store/copy: downloadStore
    responses:
      "200":
        description: An SQLite database.
        content: {application/vnd.sqlite3: {schema: {type: string, format: binary}}}
  - routes:
      POST /nacre/admin/store/remove: removeMember
    parameters: [member!]
  - routes:
      POST /nacre/admin/store/transfer: transferLeadership
    parameters: [to]
  - routes:
      GET /v1/ns/raft/leader: getLeaderV1
    description: The field `leader` is JSON in a string.
  - routes:
      POST /v1/core/ops/raft: runRaftCommandV1
      POST /v2/core/ops/raft: runRaftCommandV2
      POST /v3/admin/core/ops/raft: runRaftCommandV3
    body: {application/json: {schema: {$ref: RaftCommand}}}
