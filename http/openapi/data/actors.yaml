# Actors, the history of services, and differences between nodes.
parameters:
  kind: {type: string, description: "Only actors of this kind, such as `service`."}
  key: {type: string, description: Only actors whose key contains this text.}
  parent: {type: integer, format: int64, description: Only the children of the actor with this ID.}
  limit: {type: integer, default: 1000, description: "How many to list, at most 10,000."}
  id: {type: integer, format: int64, in: path, example: 4, description: The ID of the actor.}

schemas:
  Actor:
    type: object
    properties:
      id: {type: integer, format: int64}
      kind: {type: string}
      key: {type: string, description: Tells actors of one kind apart.}
      parent: {type: integer, format: int64, description: "The ID of its parent, or 0."}
      summary: {type: string}
      mailboxLength: {type: integer, format: int64}
      messagesHandled: {type: integer, format: int64}
      restarts: {type: integer, format: int64}
      lastFailure: {type: string}
      lastFailureAt: {type: integer, format: int64, nullable: true}
      ageMs: {type: integer, format: int64}
      state: {type: string, description: "`running`, `unresponsive` or `restarting`."}
      restartable: {type: boolean, description: Whether `restartActor` accepts it.}
      stuck:
        type: object
        description: Only while one message takes too long.
        properties:
          message: {type: string}
          forMs: {type: integer, format: int64}
      details: {description: Depends on the kind. Lists omit it.}
      nodes: {$ref: NodeAnswers}
    example:
      {id: 4, kind: node, key: "", parent: 0, summary: "24 children, 0 restarts", mailboxLength: 0,
       messagesHandled: 29, restarts: 0, lastFailure: "", lastFailureAt: null, ageMs: 3012, state: running}
  ActorList:
    type: object
    properties:
      count: {type: integer, format: int64, description: The matching actors of all pages.}
      kinds: {type: object, additionalProperties: {type: integer}, description: The number of actors by kind.}
      actors: {type: array, items: {$ref: Actor}}
      nodes: {$ref: NodeAnswers}
    example:
      count: 1
      kinds: {node: 1, service: 1}
      actors:
        - {id: 31, kind: service, key: "public@@DEFAULT_GROUP@@shop", parent: 19, state: running,
           summary: "1 instances, 0 subscribers, revision 2", mailboxLength: 0, messagesHandled: 1, restarts: 0,
           lastFailure: "", lastFailureAt: null, ageMs: 88}
  ActorRestart:
    type: object
    properties:
      failedId: {type: integer, format: int64}
      supervisor: {$ref: Actor}
      actor: {$ref: Actor}
    example:
      failedId: 31
      supervisor: {id: 19, kind: service-registry, key: "", parent: 4, state: running, summary: "1 services, 1 restarts"}
      actor: {id: 33, kind: service, key: "public@@DEFAULT_GROUP@@shop", parent: 19, state: running, restarts: 1,
              lastFailure: requested by an administrator}
  ActorTree:
    type: object
    properties:
      at: {type: integer, format: int64}
      count: {type: integer, format: int64}
      actors: {type: array, items: {$ref: Actor}}
      groups: {type: array, items: {$ref: ActorGroup}}
      nodes: {$ref: NodeAnswers}
    example:
      at: 1798842868261
      count: 26
      actors:
        - {id: 4, kind: node, key: "", parent: 0, summary: "24 children, 0 restarts", mailboxLength: 0,
           messagesHandled: 29, restarts: 0, lastFailure: "", lastFailureAt: null, ageMs: 3012, state: running}
      groups: [{parent: 19, kind: service, count: 1, messagesHandled: 1}]
  ActorGroup:
    type: object
    properties:
      parent: {type: integer, format: int64}
      kind: {type: string}
      count: {type: integer, format: int64}
      messagesHandled: {type: integer, format: int64, description: Includes actors that have stopped.}
  ActorMessages:
    type: object
    properties:
      at: {type: integer, format: int64}
      uptimeMs: {type: integer, format: int64}
      messages: {type: array, items: {$ref: ActorMessage}}
      nodes: {$ref: NodeAnswers}
    example:
      at: 1798842868312
      uptimeMs: 3065
      messages: [{kind: store, message: tick, count: 12, busyMicros: 970, slowestMicros: 374}]
  ActorMessage:
    type: object
    properties:
      kind: {type: string, description: The kind of actor that handles it.}
      message: {type: string}
      event: {type: string, description: "Its name in Nacos, if it has one."}
      count: {type: integer, format: int64}
      busyMicros: {type: integer, format: int64}
      slowestMicros: {type: integer, format: int64}
  ServiceHistory:
    type: object
    properties:
      namespaceId: {type: string}
      service: {type: string}
      events: {type: array, items: {$ref: ServiceEvent}}
      nodes: {$ref: NodeAnswers}
    example:
      namespaceId: public
      service: DEFAULT_GROUP@@shop
      events:
        - {at: 1798842868104, what: registered, why: request, reason: request, client: "10.0.0.1:8080#true",
           instances: ["10.0.0.1:8080"]}
  ServiceEvent:
    type: object
    properties:
      at: {type: integer, format: int64}
      what:
        type: string
        description: >-
          For instances: `registered`, `updated`, `removed`, `unhealthy`, `healthy`, `offline`, `online`, `weight` or
          `metadata`. Otherwise: `subscribed`, `unsubscribed`, `rebuilt`, `service created`, `service removed`, `service
          settings`, `cluster settings`, `site used` or `site unused`.
      why:
        type: string
        description: >-
          The reason as a stable code for scripts. It equals `reason`, except for `beats stopped` (`heartbeats
          stopped`), `peer lost` (`node lost`) and `a persistent instance was agreed on` (`service became persistent`).
      reason:
        type: string
        description: |-
          - `request`: a client or operator requested the change.
          - `beat`: a heartbeat registered an unknown instance.
          - `heartbeats stopped`: there was no heartbeat for 15 s (unhealthy) or 30 s (removed).
          - `queries stopped`: a UDP subscriber sent no query for 30 s.
          - `connection closed`, `connection silent`: the gRPC connection closed, or stopped responding.
          - `probe`: a health check found the change.
          - `peer`: another node reported the change.
          - `node lost`: the client's node was lost.
          - `override ended`: an override expired.
          - `sites`: callers started or stopped using the site in `instances`.
          - `restart`: the node rebuilt the service after an internal error, without losing data.
          - `service became persistent`: its ephemeral instances are no longer listed.
          - `list repaired`: the list differed from the client's registration.
      client: {type: string}
      cluster: {type: string, description: Only for `cluster settings`.}
      instances: {type: array, items: {type: string}}
      by:
        type: string
        description: Who sent the request on a client's behalf, or the node that reported the change.

operations:
  - routes:
      GET /nacre/admin/actors: listActors
    description: Actors that are not running come first. Their `mailboxLength`, `messagesHandled` and `ageMs` are 0.
    parameters: [kind, key, parent, offset, limit]
    returns: {$ref: ActorList}
  - routes:
      GET /nacre/admin/actors/{id}: getActor
    description: >-
      Callers who may not read all namespaces see no connections and no texts of exceptions, and see details only of
      their own services.
    parameters: [id!]
    returns: {$ref: Actor}
  - routes:
      POST /nacre/admin/actors/{id}/restart: restartActor
    description: >-
      The status is 409 if the restart is refused. It is 503 if there is no new actor after 3 to 4 s, and the actor may
      then still fail later. `node` works for all kinds except `distro-peer`, whose link would carry the response.
    parameters: [id!]
    returns: {$ref: ActorRestart}
  - routes:
      GET /nacre/admin/actors/tree: getActorTree
    description: >-
      Lists at most eight services and eight connections: those that have failed in the last ten minutes, and the
      busiest recent ones. `groups` counts all actors.
    returns: {$ref: ActorTree}
  - routes:
      GET /nacre/admin/actors/messages: listActorMessages
    description: The totals cover the node's `uptimeMs`.
    returns: {$ref: ActorMessages}
  - routes:
      GET /nacre/admin/services/{service}/history: getServiceHistory
    description: >-
      If several gRPC clients have the same instance, as after a move to another node, only its last removal is
      recorded. With `node=all`, the answers show when each node applied a change.
    parameters: [service.path!, namespaceId]
    returns: {$ref: ServiceHistory}
  - routes:
      GET /nacre/admin/cluster: getCluster
    returns: {$ref: ClusterView}
  - routes:
      GET /nacre/admin/cluster/diff: compareServiceOnNodes
    parameters: [service!, groupName, namespaceId]
    returns: {$ref: ServiceComparison}
  - routes:
      GET /nacre/admin/cluster/differing: listDifferingServices
    returns: {$ref: DifferingServices}
