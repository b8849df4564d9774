# Changes of a configuration that are one step, and can be undone.
parameters:
  betaIps: {type: string, description: "Makes it the beta version for the clients at these comma-separated addresses."}
  betaIps.undo:
    type: string
    description: "The earlier addresses of a beta version, separated by commas. Required if that version is gone."
  grayName: {type: string, example: beta, description: The name of the gray version.}
  grayName.removed: {type: string, description: "Removes only this gray version. Without it, all versions."}
  grayName.refused: {type: string, description: Must be empty. Use `betaIps` or `tag`.}
  betaIps.refused: {type: string, description: Is refused. Use `grayName=beta`.}
  tag.refused: {type: string, description: Is refused. Use `grayName`.}
  change: {type: integer, format: int64, example: 1, description: The `change` that the earlier call returned.}
  config: [configKeyAdmin, configAliases, configAuthor]

schemas:
  ConfigChangeNumber:
    type: object
    properties:
      change:
        type: integer
        format: int64
        nullable: true
        description: The number of its last entry in the history. Null if the history got no entry.
    example: {change: 7}

operations:
  - routes:
      POST /nacre/admin/configs/publish: publishConfig
    description: Details that the request lacks stay as they are, and empty ones are removed.
    parameters: [config, content.config!, type.config, configDetails, betaIps, tag.configWrite, message.config,
                 force.config, ifVersion, casMd5.config, grayName.refused, grayRuleExp.refused,
                 grayMatchRuleExp.refused]
    returns: {$ref: ConfigChangeNumber}

  - routes:
      POST /nacre/admin/configs/promote: promoteGrayConfig
    description: "`ifVersion` names both the gray and the formal version."
    parameters: [config, grayName!, ifVersion!, message.config, force.config]
    returns: {$ref: ConfigChangeNumber}

  - routes:
      DELETE /nacre/admin/configs: deleteConfig
    parameters: [config, grayName.removed, ifVersion, betaIps.refused, tag.refused]
    returns: {$ref: ConfigChangeNumber}

  - routes:
      POST /nacre/admin/configs/undo: undoConfigChange
    description: "`ifVersion` is the `Nacre-Version` of that change. A rollout doesn't come back."
    parameters: [config, change!, ifVersion!, betaIps.undo, message.config]
    returns: {$ref: ConfigChangeNumber}
