# How the changes of a service went through the actors.
parameters:
  joined: {type: boolean, default: false, description: Joins the steps of all nodes into `changes`.}
  limit:
    type: integer
    description: How many steps to list (default and maximum 1,000), or with `joined` changes (10, at most 200).

schemas:
  Trace:
    type: object
    properties:
      namespaceId: {type: string}
      service: {type: string}
      at: {type: integer, format: int64}
      commit: {type: integer, format: int64, description: The last commit that the node has applied.}
      exists: {type: boolean}
      revision: {type: integer, format: int64}
      digest: {type: integer, format: int64, description: Only for the node that joins the parts.}
      changedAt: {type: integer, format: int64, description: Only for the node that joins the parts.}
      commonTime: {type: integer, format: int64, description: Only for the node that joins the parts.}
      completeSince: {type: integer, format: int64, description: No later step was dropped.}
      steps: {type: array, items: {$ref: TraceStep}, description: Oldest first. Not with `joined`.}
      offline: {type: array, items: {$ref: TraceOffline}, description: Not with `joined`.}
      changes: {type: array, items: {$ref: TraceChange}, description: Oldest first. Only with `joined`.}
      subscriberCount: {type: integer, format: int64}
      subscribers: {type: array, items: {$ref: TraceSubscriber}, description: Late ones first.}
      departures: {type: array, items: {$ref: TraceDeparture}, description: Not with `joined`.}
      down:
        type: array
        items: {$ref: TraceDeparture}
        description: Members that are `DOWN`, but may still run. Not with `joined`.
      moveMs: {type: integer, format: int64, description: How long the clients of a departure are awaited.}
      nodes: {type: array, items: {$ref: TraceNode}, description: Only with `joined` or `node=all`.}
    example:
      namespaceId: public
      service: DEFAULT_GROUP@@shop
      exists: true
      completeSince: 1798842865248
      steps:
        - {atMicros: 1798842868104008, actor: service, event: ClientRegisterServiceEvent, action: applied,
           client: "10.0.0.1:8080", what: registered, reason: request, instance: "10.0.0.1:8080", instances: 1,
           list: 1798842868105}
      offline: []
      subscriberCount: 0
      subscribers: []
  TraceStep:
    type: object
    properties:
      atMicros: {type: integer, format: int64}
      actor: {type: string}
      event: {type: string}
      action: {type: string, description: "Such as `started`, `applied`, `sent` or `pushed`."}
      client: {type: string}
      what: {type: string}
      reason: {type: string}
      instance: {type: string}
      instances: {type: integer, format: int64}
      peer: {type: string, description: The node that sent or gets the change.}
      subscribers: {type: integer, format: int64, description: Of a push.}
      records: {type: integer, format: int64, description: Of a loaded snapshot.}
      version: {type: string, description: Of the client's record.}
      state: {type: string, description: Of the client's record.}
      commit: {type: integer, format: int64, description: Of a replicated change.}
      list: {type: integer, format: int64, description: The time that identifies the resulting list.}
      node: {type: string, description: Only with `joined`.}
      offsetMicros: {type: integer, format: int64, description: Since the start of the change. Can be negative.}
      merged: {type: boolean, description: The step belongs to a later change too.}
  TraceChange:
    type: object
    properties:
      atMicros: {type: integer, format: int64}
      what: {type: string, description: "As in `ServiceEvent`, or `snapshot loaded` or `unchanged`."}
      reason: {type: string, description: As in `ServiceEvent`.}
      instance: {type: string}
      instances: {type: integer, format: int64}
      steps: {type: array, items: {$ref: TraceStep}}
  TraceOffline:
    type: object
    properties:
      instance: {type: string, description: An instance that an override keeps offline.}
      setAt: {type: integer, format: int64}
  TraceSubscriber:
    type: object
    properties:
      node: {type: string, description: Only with `joined`.}
      client: {type: string}
      address: {type: string}
      protocol: {type: string, description: "`gRPC` or `UDP`."}
      app: {type: string}
      agent: {type: string}
      current: {type: boolean, description: Whether it has the current list.}
      acknowledged: {type: boolean, description: False if it has only fetched the list.}
      revision: {type: integer, format: int64, description: Of the list that it has confirmed.}
      confirmedAt: {type: integer, format: int64, nullable: true, description: Accurate to a second.}
      lateMs: {type: integer, format: int64, description: Only for a late subscriber. Accurate to a second.}
      emptyList: {type: boolean, description: "Its list has become empty, or has lost its last usable instance."}
      lists:
        type: array
        items: {$ref: TraceList}
        description: Only for a client that polls single clusters, and not with `joined`.
  TraceList:
    type: object
    properties:
      clusters: {type: string}
      current: {type: boolean}
      acknowledged: {type: boolean}
      revision: {type: integer, format: int64}
  TraceDeparture:
    type: object
    description: Clients have left a node, and may not have subscribed again yet.
    properties:
      node: {type: string}
      cause: {type: string, description: "`stopped`, `restarted`, `silent`, or `moved` if it has sent clients away."}
      remainingMs:
        type: integer
        format: int64
        description: How much longer they are awaited. It counts down from `moveMs`. A stopped member stays listed.
  TraceNode:
    type: object
    description: A node of a joined trace, or with `node=all` a `NodeAnswer`.
    properties:
      node: {type: string}
      unknown: {type: string, description: Why its part of a joined trace is missing.}
      status: {type: integer}
      answer: {}
      error: {type: string}

operations:
  - routes:
      GET /nacre/admin/services/{service}/trace: getServiceTrace
    description: >-
      Returns this node's part of the trace. With `joined`, it waits up to 5 s for the parts of the other nodes.
    parameters: [service.path!, namespaceId, joined, limit]
    returns: {$ref: Trace}
