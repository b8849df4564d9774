# Limits of groups and namespaces, and calls that only Nacos needs.
parameters:
  groupName: {type: string, description: The group whose limits are meant. Either it or a namespace is required.}
  namespaceId: {type: string, description: "The namespace whose limits are meant, if no group is given."}
  quota: {type: integer, format: int64, description: The highest number of configurations.}
  maxSize: {type: integer, format: int64, description: "The largest content, in bytes."}
  maxAggrCount:
    type: integer
    format: int64
    description: The highest number of parts of an aggregate. It is only stored.
  maxAggrSize:
    type: integer
    format: int64
    description: "The largest part of an aggregate, in bytes. It is only stored."

operations:
  - routes:
      GET /v1/cs/capacity: getConfigCapacityV1
      GET /v3/admin/cs/capacity: getConfigCapacityV3
    parameters: [groupName, namespaceId, configAliases]
    returns: {type: object}

  - routes:
      POST /v1/cs/capacity: setConfigCapacityV1
      POST /v3/admin/cs/capacity: setConfigCapacityV3
    description: At least one limit must be greater than 0.
    parameters: [groupName, namespaceId, quota, maxSize, maxAggrCount, maxAggrSize, configAliases,
                 ifVersion.unversioned]
    returns: {type: boolean}
    example: true

  - routes:
      POST /v1/cs/ops/localCache: reloadConfigCacheV1
      PUT /v1/cs/ops/log: setConfigLogLevelV1
    returns: text
    example: "200"

  - routes:
      POST /v3/admin/cs/ops/localCache: reloadConfigCacheV3
      PUT /v3/admin/cs/ops/log: setConfigLogLevelV3
    returns: {type: string}
    example: "200"

  - routes:
      GET /v3/admin/cs/ops/derby: runSqlV3
    description: The status is 200, and `code` is 30000.

  - routes:
      GET /v1/cs/health: getConfigHealthV1
    returns: text
    example: UP
