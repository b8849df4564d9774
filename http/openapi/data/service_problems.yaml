# Services with their problems.
parameters:
  text: {type: string, description: "A part of the name or the group, in upper or lower case."}
  only: {type: string, enum: [problems], description: "Only services with unhealthy, offline or no instances."}
  sort: {type: string, enum: [state, name, instances, changed], default: state, description: The order.}
  descending: {type: boolean, default: false, description: Reverses the order.}
  limit: {type: integer, default: 100, description: "How many services to return, at most 10000."}
  service.many: {type: array, maxItems: 100, items: {type: string}, description: Each as `name` or `group@@name`.}

schemas:
  ServiceOverview:
    type: object
    properties:
      namespaceId: {type: string}
      totals: {$ref: ServiceOverviewTotals}
      found: {type: integer, description: The total of all pages.}
      services: {type: array, items: {$ref: ServiceOverviewRow}}
      nodes: {$ref: NodeAnswers}
    example:
      namespaceId: public
      totals: {services: 1, instances: 1, unhealthy: 0, offline: 0, empty: 0}
      found: 1
      services:
        - {groupName: DEFAULT_GROUP, name: shop, instances: 1, foreignInstances: 0, unhealthy: 0, offline: 0,
           clusters: 1, protected: false, subscribers: 0, changedAt: 1798842857000}
  ServiceOverviewTotals:
    type: object
    description: Counts all that the caller may read in the namespace, regardless of the filters.
    properties:
      services: {type: integer}
      instances: {type: integer}
      unhealthy: {type: integer, description: Enabled instances that are unhealthy.}
      offline: {type: integer, description: Disabled instances.}
      empty: {type: integer, description: Services without instances.}
  ServiceOverviewRow:
    type: object
    properties:
      groupName: {type: string}
      name: {type: string}
      instances: {type: integer}
      foreignInstances:
        type: integer
        description: Instances of other sites that consumers get. With them, a service is neither empty nor unavailable.
      unhealthy: {type: integer, description: Enabled instances that are unhealthy.}
      offline: {type: integer, description: Disabled instances.}
      clusters: {type: integer}
      protected: {type: boolean, description: Whether the protect threshold is reached.}
      subscribers: {type: integer, description: Only those of this node.}
      changedAt: {type: integer, format: int64, description: Milliseconds since 1970.}
  UnavailableServices:
    type: object
    properties:
      found: {type: integer}
      services: {type: array, items: {$ref: UnavailableService}}
      nodes: {$ref: NodeAnswers}
    example:
      found: 1
      services: [{namespaceId: public, groupName: DEFAULT_GROUP, name: shop, unhealthy: 0, offline: 1}]
  UnavailableService:
    type: object
    properties:
      namespaceId: {type: string}
      groupName: {type: string}
      name: {type: string}
      unhealthy: {type: integer, description: Enabled instances that are unhealthy.}
      offline: {type: integer, description: Disabled instances.}

operations:
  - routes:
      GET /nacre/admin/services: listServices
    description: >-
      By default, services with unhealthy instances come first, then empty ones, and then those with offline instances.
    parameters: [namespaceId, text, only, sort, descending, offset, limit]
    returns: {$ref: ServiceOverview}
  - routes:
      GET /nacre/admin/services/unavailable: listUnavailableServices
    description: >-
      Omits services that have never had a healthy instance online. Add `node=all`, because each node only knows its own
      subscribers. After a restart, a node knows former instances only from its own history, so a node with a new disk
      misses earlier outages.
    parameters: [limit]
    returns: {$ref: UnavailableServices}
  - routes:
      GET /nacre/admin/services/subscribers: countSubscribers
    description: The numbers are in the order of the request. Services that the caller may not read have null.
    parameters: [namespaceId, service.many]
    listedAs: namespaceId, service (up to 100 times)
    returns:
      type: object
      properties:
        subscribers: {type: array, items: {type: integer, nullable: true}}
        nodes: {$ref: NodeAnswers}
    example: {subscribers: [2, 0]}
