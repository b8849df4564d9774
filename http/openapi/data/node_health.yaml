# The health and the settings of one node.
schemas:
  NodeProbe:
    type: object
    required: [status]
    properties:
      status: {type: string, description: "`UP`, `DOWN` or `OUT_OF_SERVICE`."}
    example: {status: UP}

operations:
  - routes:
      GET /v1/console/health/liveness: getLivenessV1
    returns: text
    example: OK
  - routes:
      GET /v2/console/health/liveness: getLivenessV2
      GET /v3/admin/core/state/liveness: getLivenessV3
      GET /v3/console/health/liveness: getLivenessConsoleV3
    returns: ok
  - routes:
      GET /v1/console/health/readiness: getReadinessV1
    description: A node that is not ready answers with status 500.
    returns: text
    example: OK
  - routes:
      GET /v2/console/health/readiness: getReadinessV2
      GET /v3/admin/core/state/readiness: getReadinessV3
    description: A node that is not ready also answers with status 200, but `code` is 30000.
    returns: {type: string, nullable: true}
    example: ok
  - routes:
      GET /v3/console/health/readiness: getReadinessConsoleV3
    description: A node that is not ready answers with status 500.
    returns: ok
  - routes:
      GET /actuator/health/liveness: probeLiveness
    returns: {$ref: NodeProbe}
  - routes:
      GET /actuator/health/readiness: probeReadiness
      GET /actuator/health: probeHealth
    responses:
      "200": {description: The node is up., content: {application/json: {schema: {$ref: NodeProbe}}}}
      "503":
        description: The node should get no requests.
        content: {application/json: {schema: {$ref: NodeProbe}, example: {status: DOWN}}}
  - routes:
      GET /v1/console/server/state: getServerStateV1
      GET /v3/console/server/state: getServerStateConsoleV3
      GET /v3/admin/core/state: getServerStateV3
    description: "`version` is the release of Nacos that clients should assume, and `nacre_version` is nacre's own."
  - routes:
      GET /v1/console/server/announcement: getAnnouncementV1
      GET /v1/console/server/guide: getGuideV1
