# The members as one node sees them, and differences between nodes.
schemas:
  ClusterView:
    type: object
    description: A standalone node returns only `mode`.
    properties:
      mode: {type: string, description: "`standalone` or `cluster`."}
      self: {type: string, description: The address of this node.}
      incarnation:
        type: integer
        format: int64
        description: The number of this node's current run. It rises with each start.
      loaded: {type: boolean, description: Whether this node has loaded the ephemeral instances of the others.}
      rejoining:
        type: boolean
        description: The node was paused or refused by the others, and has to load their instances again.
      problem: {type: string, description: "Why this node doesn't serve clients, or empty."}
      quorumContact: {type: boolean, description: Whether this node reaches a majority.}
      ringNumber: {type: integer, format: int64, description: Rises with each change of `ring`.}
      ring:
        type: array
        items: {type: string}
        description: The nodes that share the responsibility for clients with heartbeats.
      records:
        type: object
        description: This node's records of ephemeral registrations.
        properties:
          alive: {type: integer, format: int64}
          all: {type: integer, format: int64, description: "Includes removed records, which are kept for a while."}
      members: {type: array, items: {$ref: ClusterMember}}
      removedMembers: {type: array, items: {type: string}, description: Their addresses.}
      refusedLinks:
        type: array
        description: Links from other nodes that this node has rejected.
        items:
          type: object
          properties:
            claimedAddress: {type: string, description: The member that the other node claimed to be.}
            ip: {type: string, description: The address that it connected from.}
            why: {type: string}
            agoMs: {type: integer, format: int64}
      nodes: {$ref: NodeAnswers}
    example:
      {mode: cluster, self: "10.0.0.1:8848", incarnation: 1799427770626000, loaded: true, rejoining: false, problem: "",
       quorumContact: true, ringNumber: 1, ring: ["10.0.0.1:8848"], records: {alive: 6, all: 6},
       members: [{address: "10.0.0.2:8848", state: UP, dead: false, incarnation: 1799427770642000, listed: true,
       peer: {address: "10.0.0.2:8848", connected: true, linkFailure: "", loaded: true, left: false,
       incarnation: 1799427770642000, heardAgoMs: 128, aliveAgoMs: 128, records: 6, pendingTasks: 0, lagMs: 0,
       lastVerifyAgoMs: 2317, differingBuckets: 0, differingForMs: 0, recordsSent: 4, recordsReceived: 1,
       renewalsSent: 0, framesSent: 283, framesReceived: 287, framesDropped: 0, framesUnreadable: 0, bytesSent: 73094,
       bytesReceived: 92804}}], removedMembers: [], refusedLinks: []}
  ClusterMember:
    type: object
    properties:
      address: {type: string}
      state:
        type: string
        description: >-
          `UP`, `SUSPICIOUS` (silent for 3 s), `DOWN` (silent for 10 s, or stopped) or `DRAINED`, which Nacos' calls
          show as `UP`.
      dead: {type: boolean, description: It has certainly stopped. False for a member that is only silent.}
      incarnation:
        type: integer
        format: int64
        description: The number of its current run, or 0 if that is unknown.
      listed: {type: boolean, description: Whether it is on this node's member list.}
      peer: {$ref: ClusterPeer}
  ClusterPeer:
    type: object
    description: The link to another member. Absent for the node itself.
    properties:
      address: {type: string}
      connected: {type: boolean}
      linkFailure: {type: string, description: "Why this node can't connect to the member, or empty."}
      loaded: {type: boolean, description: Whether the member has loaded the ephemeral instances of the others.}
      left: {type: boolean, description: Whether the member has announced that it stops.}
      incarnation: {type: integer, format: int64}
      heardAgoMs:
        type: integer
        format: int64
        description: The time since this node last heard from the member, or -1.
      aliveAgoMs:
        type: integer
        format: int64
        description: The time since any node last heard from the member, or -1.
      records: {type: integer, format: int64, description: The number of records that the member reports.}
      pendingTasks: {type: integer, format: int64, description: Changes that wait for the member.}
      lagMs: {type: integer, format: int64, description: How long changes have been waiting for the member.}
      lastVerifyAgoMs:
        type: integer
        format: int64
        description: The time since the records of both nodes were compared, or -1.
      differingBuckets:
        type: integer
        format: int64
        description: The groups of records that differed in that comparison.
      differingForMs:
        type: integer
        format: int64
        description: How long the same difference has lasted. A few seconds are normal under load.
      recordsSent: {type: integer, format: int64}
      recordsReceived: {type: integer, format: int64}
      renewalsSent: {type: integer, format: int64}
      framesSent: {type: integer, format: int64}
      framesReceived: {type: integer, format: int64}
      framesDropped: {type: integer, format: int64}
      framesUnreadable: {type: integer, format: int64}
      bytesSent: {type: integer, format: int64}
      bytesReceived: {type: integer, format: int64}
  DifferingServices:
    type: object
    description: Changes of the last 3 s are ignored.
    properties:
      mode: {type: string, description: "`standalone` or `cluster`."}
      equal: {type: boolean, description: True only if all nodes have answered and agree.}
      services:
        type: array
        description: Up to 100 services.
        items:
          type: object
          properties:
            namespaceId: {type: string}
            service: {type: string, description: As `group@@name`.}
            nodes:
              type: array
              items: {type: string}
              description: The nodes on which its instances differ from this node's.
      found: {type: integer, description: The number of differing services.}
      missingNodes: {$ref: MissingNodes}
      nodes: {$ref: NodeAnswers}
    example: {mode: cluster, equal: true, services: [], found: 0, missingNodes: []}
  ServiceComparison:
    type: object
    description: A standalone node returns only `mode` and `equal`.
    properties:
      mode: {type: string, description: "`standalone` or `cluster`."}
      namespaceId: {type: string}
      service: {type: string, description: As `group@@name`.}
      equal: {type: boolean, description: True only if all nodes have answered and agree.}
      self: {type: string, description: The address of this node.}
      records: {type: integer, description: The registrations of the service on this node.}
      nodes: {type: array, items: {$ref: ComparedNode}}
    example:
      {mode: cluster, namespaceId: public, service: DEFAULT_GROUP@@shop, equal: true, self: "10.0.0.1:8848", records: 4,
       nodes: [{node: "10.0.0.2:8848", answered: true, equal: true, records: 4, differences: []}]}
  ComparedNode:
    type: object
    description: Another node, or with `node=all` a `NodeAnswer`.
    properties:
      node: {type: string}
      answered: {type: boolean, description: "If it is false, the comparison is absent."}
      equal: {type: boolean}
      records: {type: integer, description: The registrations of the service on that node.}
      differences:
        type: array
        description: Up to 100 clients whose registrations differ.
        items:
          type: object
          properties:
            client: {type: string}
            connection: {type: boolean, description: Whether the client is a gRPC connection.}
            what: {type: string, description: "`missing there`, `missing here` or `differs`."}
            here: {$ref: ComparedRecord}
            there: {$ref: ComparedRecord}
      differencesLeftOut: {type: integer, description: Only if the list is incomplete.}
      status: {type: integer}
      answer: {}
      error: {type: string}
  ComparedRecord:
    type: object
    description: What one node knows about a client's registration. Absent if the node has no record.
    properties:
      version: {type: integer, format: int64, description: Rises with each change by the client.}
      state: {type: string, description: Such as `healthy` or `unhealthy`.}
      owner: {type: string, description: "The node that is responsible for the client, if it is known."}
      count: {type: integer, description: The number of instances.}
      instances: {type: array, items: {type: string}, description: "The first ten, as `ip:port:cluster`."}
