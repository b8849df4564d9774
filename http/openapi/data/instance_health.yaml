# The health of instances, and the checks that determine it.
parameters:
  healthy: {type: boolean, example: true, description: Whether the instance is healthy.}
  valid: {type: boolean, description: An older name that can be sent instead of `healthy`.}
  dead_for: {type: string, description: "Only instances that have been unhealthy this long, such as `90s` or `7d`."}
  limit: {type: integer, default: 100, description: "How many instances to return, at most 10000."}

operations:
  - routes:
      PUT /v1/ns/health: setHealthV1
      PUT /v1/ns/health/instance: setInstanceHealthV1
    description: The health check of the cluster must have the type `NONE`.
    parameters: [serviceV1, ip!, port!, healthy!, clusterName.instance, valid]
    returns: ok
  - routes:
      PUT /v2/ns/health: setHealthV2
      PUT /v2/ns/health/instance: setInstanceHealthV2
      PUT /v3/admin/ns/health/instance: setInstanceHealthV3
    description: The health check of the cluster must have the type `NONE`.
    parameters: [serviceV2, ip!, port!, healthy!, clusterName.instance]
    returns: ok
  - routes:
      GET /v1/ns/health/server: getNamingHealthV1
      GET /v1/ns/health/checkers: listHealthCheckersV1
      GET /v3/admin/ns/health/checkers: listHealthCheckersV3
    returns: {type: object}
  - routes:
      GET /nacre/admin/health: listHealthChecks
    parameters: [service.only, dead_for, offset, limit]
    unlisted: [groupName, namespaceId.scope]
    returns: {type: object}
