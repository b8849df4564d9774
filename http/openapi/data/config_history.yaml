# The history of configurations.
parameters:
  nid: {type: integer, format: int64, example: 1, description: The `id` of the change.}
  nid.optional: {type: integer, format: int64, description: Shows the change with this `id` instead of the list.}
  id: {type: integer, format: int64, example: 1, description: "The `id` of the configuration, not that of a change."}
  pageSize: {type: integer, default: 100, description: "The number of changes per page, up to 500."}
  withVersion: {type: boolean, default: false, description: Adds the application of both versions.}
  betaIps:
    type: string
    in: header
    description: "The addresses for a beta version that no longer exists, separated by commas."

schemas:
  ConfigHistoryV1:
    type: object
    example:
      {totalCount: 1, pageNumber: 1, pagesAvailable: 1, pageItems: [{id: "1", dataId: "app.yaml",
       group: "DEFAULT_GROUP", tenant: "", appName: "", srcIp: "127.0.0.1", srcUser: null, opType: "I         ",
       publishType: "formal", grayName: "", extInfo: "{\"type\":\"yaml\"}", message: null, lastId: -1,
       createdTime: "2027-01-01T22:36:39.955+00:00", lastModifiedTime: "2027-01-01T22:36:39.955+00:00"}]}
    properties:
      totalCount: {type: integer}
      pageNumber: {type: integer}
      pagesAvailable: {type: integer}
      pageItems: {type: array, items: {$ref: ConfigChangeV1}}
      id: {type: string}
      dataId: {type: string}
      group: {type: string}
      tenant: {type: string, description: The namespace. Empty means `public`.}
      appName: {type: string}
      srcIp: {type: string}
      srcUser: {type: string, nullable: true}
      approvedBy: {type: string}
      opType: {type: string, description: "`I` (created), `U` (updated) or `D` (deleted). Spaces can follow."}
      publishType: {type: string, description: Either `formal` or `gray`.}
      grayName: {type: string}
      extInfo: {type: string, description: The details as JSON text.}
      message: {type: string, nullable: true}
      rolloutId: {type: integer, format: int64}
      rolloutEnd: {type: string, description: "`finished`, `stopped` or `replaced`."}
      lastId: {type: integer}
      createdTime: {type: string}
      lastModifiedTime: {type: string}
      md5: {type: string}
      content: {type: string}
      encryptedDataKey: {type: string}
    description: The fields of a page, or with `nid` those of one change.

operations:
  - routes:
      GET /v1/cs/history: listConfigChangesV1
    description: The body is empty if no change has the ID `nid`.
    parameters: [configKeyV1, nid.optional, pageNo, pageSize]
    returns: {$ref: ConfigHistoryV1}

  - routes:
      GET /v2/cs/history/list: listConfigChangesV2
    parameters: [configKeyV2, pageNo, pageSize]
    returns: {$ref: ConfigChangePageV1}

  - routes:
      GET /v3/admin/cs/history/list: listConfigChangesV3
      GET /v3/console/cs/history/list: listConfigChangesConsoleV3
    parameters: [configKeyV3, pageNo, pageSize]
    returns: {$ref: ConfigChangePageV3}

  - routes:
      GET /v2/cs/history: getConfigChangeV2
    parameters: [configKeyV2, nid!]
    returns: {$ref: ConfigChangeV1}

  - routes:
      GET /v3/admin/cs/history: getConfigChangeV3
      GET /v3/console/cs/history: getConfigChangeConsoleV3
    parameters: [configKeyV3, nid!]
    returns: {$ref: ConfigChangeV3}

  - routes:
      GET /v2/cs/history/detail: compareConfigVersionsV2
    parameters: [configKeyV2, nid!, withVersion]
    returns: {$ref: ConfigChangeComparison}

  - routes:
      GET /v3/admin/cs/history/detail: compareConfigVersionsV3
      GET /v3/console/cs/history/diff: compareConfigVersionsConsoleV3
    parameters: [configKeyV3, nid!, withVersion]
    returns: {$ref: ConfigChangeComparison}

  - routes:
      GET /v1/cs/history/previous: getLastConfigChangeV1
    description: The body is empty if there is no such change.
    parameters: [configKeyV1, id!]
    returns: {$ref: ConfigChangeV1}

  - routes:
      GET /v2/cs/history/previous: getLastConfigChangeV2
    parameters: [configKeyV2, id!]
    returns: {$ref: ConfigChangeV1}

  - routes:
      GET /v3/admin/cs/history/previous: getLastConfigChangeV3
      GET /v3/console/cs/history/previous: getLastConfigChangeConsoleV3
    parameters: [configKeyV3, id!]
    returns: {$ref: ConfigChangeV3}

  - routes:
      GET /v1/cs/history/configs: listConfigNamesV1
      GET /v2/cs/history/configs: listConfigNamesV2
    parameters: [configNamespace, configNamesIgnored]
    returns: {type: array, items: {$ref: ConfigV1}}
    example:
      [{id: "1", dataId: "app.yaml", group: "DEFAULT_GROUP", tenant: "", appName: "", type: "yaml",
       md5: "197d526944db4366ead9cc80e5c23b7d", lastModified: 1798842999955}]

  - routes:
      GET /v3/admin/cs/history/configs: listConfigNamesV3
      GET /v3/console/cs/history/configs: listConfigNamesConsoleV3
    parameters: [configNamespace, configNamesIgnored]
    returns: {type: array, items: {$ref: ConfigV3}}
    example:
      [{id: "1", dataId: "app.yaml", groupName: "DEFAULT_GROUP", namespaceId: "public", appName: "", type: "yaml",
       md5: "197d526944db4366ead9cc80e5c23b7d", modifyTime: 1798842999955}]

  - routes:
      POST /nacre/admin/configs/restore: restoreConfig
      POST /nacre/admin/configs/rollback: rollBackConfig
    description: >-
      `restoreConfig` fails if the change was a removal. `rollBackConfig` removes the configuration if the change
      created it. Both refuse the entries of a rollout. The status is 409 if `casMd5` doesn't match, or if a rollout
      would stay open.
    parameters: [dataId!, group!, namespaceId.config, nid!, message.config, groupName.forGroup, tenant.forNamespaceId,
                 configAuthor, casMd5.configHeader, betaIps, ifVersion]
    returns: {description: "`true`, or with `ifVersion` a `ConfigChangeNumber`."}
    example: true
