# Configurations and their gray versions in API v2 and v3.
parameters:
  tag: {type: string, description: Asks for the version with this tag.}
  ids: {type: string, example: "1,2", description: "The IDs of the configurations, separated by commas."}
  pageNo.required: {type: integer, example: 1, description: "The page, counted from 1."}
  pageSize.required: {type: integer, example: 100, description: "The number of items per page, up to 10000."}
  grayName: {type: string, example: canary, description: The name of the gray version.}
  grayRuleExp:
    type: string
    example: zone=a
    description: "The labels that clients must have, such as `zone=a,b && app=web || env=test`."
  grayMatchRuleExp: {type: string, description: Another name for `grayRuleExp`.}
  grayType: {type: string, enum: [tagv2], default: tagv2, description: The kind of the rule.}
  grayVersion: {type: string, default: "1.1.0", description: The syntax of the rule. `1.0.0` allows only one condition.}
  grayPriority: {type: integer, default: 0, description: "If several rules match a client, the highest priority wins."}
  removal: [configAuthor, casMd5.configHeader, ifVersion]

operations:
  - routes:
      GET /v2/cs/config: getConfigV2
    parameters: [configKeyV2, tag, Vipserver-Tag]
    returns: {type: string}
    example: "timeout: 30"

  - routes:
      GET /v3/client/cs/config: getConfigClientV3
    description: If there is no such configuration, the status is still 200, but `code` is 20004.
    parameters: [configKeyV3, tag, Vipserver-Tag]
    returns: {$ref: ClientConfig}

  - routes:
      GET /v3/admin/cs/config: getConfigV3
      GET /v3/console/cs/config: getConfigConsoleV3
    parameters: [configKeyV3, withVersion]
    returns: {$ref: ConfigV3}

  - routes:
      GET /v2/cs/config/searchDetail: searchConfigsV2
    parameters: [pageNo.required!, pageSize.required!, configSearch]
    envelope: none
    returns: {$ref: ConfigPageV1}

  - routes:
      GET /v3/admin/cs/config/list: listConfigsV3
      GET /v3/console/cs/config/list: listConfigsConsoleV3
      GET /v3/console/cs/config/searchDetail: searchConfigsConsoleV3
    parameters: [configSearch, pageNo, pageSize]
    returns: {$ref: ConfigPageV3}

  - routes:
      POST /v2/cs/config: publishConfigV2
    description: Resets `type`, `desc`, `use`, `effect` and `schema` if the request lacks them.
    parameters: [configKeyV2, configPublish]
    returns: {type: boolean}
    example: true

  - routes:
      POST /v3/admin/cs/config: publishConfigV3
      POST /v3/console/cs/config: publishConfigConsoleV3
    description: Resets `type`, `use`, `effect` and `schema` if the request lacks them.
    parameters: [configKeyV3, configPublish]
    returns: {type: boolean}
    example: true

  - routes:
      PUT /v3/admin/cs/config/metadata: updateConfigDetailsV3
    parameters: [configKeyV3, desc.config, configTags.config, ifVersion.unversioned]
    returns: {type: boolean}
    example: true

  - routes:
      DELETE /v2/cs/config: deleteConfigV2
    parameters: [configKeyV2, tag.configWrite, removal]
    returns: {type: boolean}
    example: true

  - routes:
      DELETE /v3/admin/cs/config: deleteConfigV3
      DELETE /v3/console/cs/config: deleteConfigConsoleV3
    parameters: [configKeyV3, tag.configWrite, removal]
    returns: {type: boolean}
    example: true

  - routes:
      DELETE /v3/admin/cs/config/batch: deleteConfigsV3
      DELETE /v3/console/cs/config/batchDelete: deleteConfigsConsoleV3
    description: >-
      The IDs can be in any namespace. Those that the caller may not write are skipped without an error. The caller
      also needs write permission for all configurations in `namespaceId`.
    parameters: [ids!, configNamespace, configAuthor, ifVersion.unversioned]
    returns: {type: boolean}
    example: true

  - routes:
      GET /v3/admin/cs/config/beta: getBetaConfigV3
      GET /v3/console/cs/config/beta: getBetaConfigConsoleV3
    parameters: [configKeyV3, withVersion]
    returns: {$ref: ConfigV3}

  - routes:
      DELETE /v3/admin/cs/config/beta: deleteBetaConfigV3
      DELETE /v3/console/cs/config/beta: deleteBetaConfigConsoleV3
    parameters: [configKeyV3, removal]
    returns: {type: boolean}
    example: true

  - routes:
      GET /v3/admin/cs/config/gray: getGrayConfigV3
      GET /v3/console/cs/config/gray: getGrayConfigConsoleV3
    parameters: [configKeyV3, grayName!, withVersion]
    returns: {$ref: ConfigV3}

  - routes:
      POST /v3/admin/cs/config/gray: publishGrayConfigV3
      POST /v3/console/cs/config/gray: publishGrayConfigConsoleV3
    parameters: [configKeyV3, grayName!, grayRuleExp!, grayMatchRuleExp, grayType, grayVersion, grayPriority,
                 configVersion]
    returns: {type: boolean}
    example: true

  - routes:
      DELETE /v3/admin/cs/config/gray: deleteGrayConfigV3
      DELETE /v3/console/cs/config/gray: deleteGrayConfigConsoleV3
    parameters: [configKeyV3, grayName!, removal]
    returns: {type: boolean}
    example: true
