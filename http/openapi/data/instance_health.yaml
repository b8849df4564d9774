# The health of instances, and the checks that determine it.
parameters:
  healthy: {type: boolean, example: true, description: Whether the instance is healthy.}
  valid: {type: boolean, description: An older name that can be sent instead of `healthy`.}
  dead_for: {type: string, description: "Only instances that have been unhealthy this long, such as `90s` or `7d`."}
  limit: {type: integer, default: 100, description: "How many instances to return, at most 10000."}

schemas:
  HealthCheckList:
    type: object
    properties:
      targets: {type: integer, description: "All persistent instances, regardless of the filters."}
      ours: {type: integer, description: The targets that this node checks.}
      healthy: {type: integer, description: The healthy ones of `ours`.}
      failing: {type: integer, description: "Those of `ours` that are still healthy, but have failed their last probe."}
      underWay: {type: integer, description: Probes that are running.}
      suspectsItself: {type: boolean, description: Whether this node suspects a local fault.}
      list: {type: array, items: {$ref: HealthCheckResult}}
      found: {type: integer, description: The total of all pages.}
      nodes: {$ref: NodeAnswers}
    example:
      {targets: 1, ours: 0, healthy: 0, failing: 0, underWay: 0, suspectsItself: false, list: [{namespaceId: public,
       service: DEFAULT_GROUP@@db, cluster: DEFAULT, instance: "10.0.3.20:8080", type: TCP, healthy: false,
       unhealthySince: 1799427778489, owner: "10.0.0.3:8848"}], found: 1}
  HealthCheckResult:
    type: object
    description: Only the node that checks the instance reports its probes. Times are in milliseconds since 1970.
    properties:
      namespaceId: {type: string}
      service: {type: string, description: As `group@@name`.}
      cluster: {type: string}
      instance: {type: string, description: "As `ip:port`."}
      type: {type: string, description: "The type of the check, such as `TCP`."}
      healthy: {type: boolean}
      unhealthySince: {type: integer, format: int64}
      owner: {type: string, description: The node that checks it. Only in a cluster.}
      address: {type: string, description: What its host name was resolved to.}
      notProbed: {type: string, description: Why it is not probed.}
      lastResult: {type: string}
      lastProbe: {type: integer, format: int64}
      tookMs: {type: integer, format: int64}
      intervalMs: {type: integer, format: int64}

operations:
  - routes:
      PUT /v1/ns/health: setHealthV1
      PUT /v1/ns/health/instance: setInstanceHealthV1
    description: The health check of the cluster must have the type `NONE`.
    parameters: [serviceV1, ip!, port!, healthy!, clusterName.instance, valid, ifVersion.unversioned]
    returns: ok
  - routes:
      PUT /v2/ns/health: setHealthV2
      PUT /v2/ns/health/instance: setInstanceHealthV2
      PUT /v3/admin/ns/health/instance: setInstanceHealthV3
    description: The health check of the cluster must have the type `NONE`.
    parameters: [serviceV2, ip!, port!, healthy!, clusterName.instance, ifVersion.unversioned]
    returns: ok
  - routes:
      GET /v1/ns/health/server: getNamingHealthV1
      GET /v1/ns/health/checkers: listHealthCheckersV1
      GET /v3/admin/ns/health/checkers: listHealthCheckersV3
    returns: {type: object}
  - routes:
      GET /nacre/admin/health: listHealthChecks
    description: >-
      Without `service` and `namespaceId`, it lists all namespaces. nacre never removes a persistent instance by itself.
    parameters: [service.only, dead_for, offset, limit, groupName, namespaceId.scope]
    returns: {$ref: HealthCheckList}
