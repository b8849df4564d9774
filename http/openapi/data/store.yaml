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
  StoreReport:
    type: object
    description: >-
      The Raft group and this node's disk. The fields from `role` to `members` are absent until the node has joined the
      group.
    properties:
      self: {type: string, description: The ID of this node in the group.}
      group: {type: string, description: The ID of the group.}
      state:
        type: string
        description: >-
          `current` if the node has its cluster's data. docs/reference/failures.md explains the other states.
      votesHere: {type: boolean, description: Whether this node votes.}
      ready: {type: boolean}
      problem: {type: string, description: Only if this node can't take part in the group.}
      copyAt: {type: string, description: "Only if another node uses a copy of this node's data folder: its address."}
      role: {type: string, description: "`leader`, `follower`, `candidate` or `pre-candidate`."}
      leader: {type: string, description: The ID of the leader.}
      term: {type: integer, format: int64}
      commitIndex: {type: integer, format: int64}
      appliedIndex: {type: integer, format: int64}
      seenIndex: {type: integer, format: int64}
      persistedIndex: {type: integer, format: int64}
      lastIndex: {type: integer, format: int64}
      firstIndex: {type: integer, format: int64}
      logBytes: {type: integer, format: int64, description: The size of the Raft log.}
      members: {type: array, items: {$ref: StoreMember}}
      waitingWrites: {type: integer, format: int64}
      waitingBytes: {type: integer, format: int64, description: The size of the waiting writes.}
      waitingReads: {type: integer, format: int64}
      lastStateBytes: {type: integer, format: int64, description: The size of the last snapshot.}
      storedStates: {type: integer, format: int64, description: How many snapshots the node has written.}
      disk:
        type: object
        properties:
          rounds: {type: integer, format: int64, description: How many batches the node has written.}
          slowestRoundMs: {type: integer, format: int64}
          failing: {type: string, description: "Why the node can't write, or empty."}
      holds:
        type: object
        description: Counts the replicated data.
        properties:
          services: {type: integer, format: int64}
          instances: {type: integer, format: int64, description: Persistent instances.}
          overrides: {type: integer, format: int64}
          servicesWithSettings: {type: integer, format: int64}
          namespaces: {type: integer, format: int64}
          configurations: {type: integer, format: int64}
      missingContents:
        type: integer
        format: int64
        description: Contents of configurations that the node still has to copy.
      lacksConfigurationsUpTo:
        type: integer
        format: int64
        description: "Only while the node's history of configurations has a gap: the last change in it."
      nodes: {$ref: NodeAnswers}
    example:
      {self: "10047530595696118299", group: "16016567039900013645", state: current, votesHere: true, ready: true,
       role: follower, leader: "2757083395355892163", term: 1, commitIndex: 38, appliedIndex: 38, seenIndex: 38,
       persistedIndex: 38, lastIndex: 38, firstIndex: 1, logBytes: 7902, members: [{id: "10047530595696118299",
       votes: true, address: "10.0.0.1:8848"}], waitingWrites: 0, waitingBytes: 0, waitingReads: 0, lastStateBytes: 0,
       storedStates: 0, disk: {rounds: 42, slowestRoundMs: 12, failing: ""}, holds: {services: 2, instances: 1,
       overrides: 2, servicesWithSettings: 0, namespaces: 2, configurations: 5}, missingContents: 0}
  StoreMember:
    type: object
    description: Only the leader reports `matchedIndex`, `lag`, `answers` and `getsState`.
    properties:
      id: {type: string}
      votes: {type: boolean}
      address: {type: string, description: Absent if it is unknown.}
      matchedIndex: {type: integer, format: int64, description: The last log entry that the member is known to have.}
      lag: {type: integer, format: int64, description: How many log entries the member is behind.}
      answers: {type: boolean}
      getsState: {type: boolean, description: Whether the member is receiving a snapshot.}

operations:
  - routes:
      GET /nacre/admin/store: getStore
    returns: {$ref: StoreReport}
  - routes:
      GET /nacre/admin/store/copy: downloadStore
    responses:
      "200":
        description: An SQLite database.
        content: {application/vnd.sqlite3: {schema: {type: string, format: binary}}}
  - routes:
      POST /nacre/admin/store/remove: removeMember
    parameters: [member!]
    returns: {$ref: Done}
  - routes:
      POST /nacre/admin/store/transfer: transferLeadership
    parameters: [to]
    returns: {$ref: Done}
  - routes:
      GET /v1/ns/raft/leader: getLeaderV1
    description: The field `leader` is JSON in a string.
  - routes:
      POST /v1/core/ops/raft: runRaftCommandV1
      POST /v2/core/ops/raft: runRaftCommandV2
      POST /v3/admin/core/ops/raft: runRaftCommandV3
    body: {application/json: {schema: {$ref: RaftCommand}}}
