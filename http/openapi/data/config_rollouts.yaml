# Rollouts of configurations.
parameters:
  id: {type: integer, format: int64, example: 1, description: The number of the rollout.}
  addresses:
    type: string
    example: 10.0.0.1
    description: "The addresses of further clients, separated by commas, or `*` for all."
  reason: {type: string, description: Why the rollout is stopped.}
  betaIps: {type: string, description: "Must be empty, because a rollout is meant for all clients."}
  tag: {type: string, description: "Must be empty, like `betaIps`."}
  grayName: {type: string, description: "Must be empty, like `betaIps`."}

schemas:
  RolloutId:
    type: object
    properties:
      id: {type: integer, format: int64}
    example: {id: 7}

operations:
  - routes:
      GET /nacre/admin/rollouts: listRollouts
    parameters: [configScope, group.forGroupName, tenant.noConfig]

  - routes:
      POST /nacre/admin/rollouts: startRollout
    parameters: [configKeyAdmin, content.config!, message.config, type.config, casMd5.config, force.config,
                 configDetails, configAliases, configAuthor, betaIps, tag, grayName, grayRuleExp.refused,
                 grayMatchRuleExp.refused, ifVersion]
    returns: {$ref: RolloutId}

  - routes:
      POST /nacre/admin/rollouts/widen: widenRollout
    parameters: [configKeyAdmin, id!, addresses!, configAliases, configAuthor, ifVersion.unversioned]
    returns: {$ref: RolloutId}

  - routes:
      POST /nacre/admin/rollouts/finish: finishRollout
    parameters: [configKeyAdmin, id!, configAliases, configAuthor, ifVersion]
    returns: {$ref: RolloutId}

  - routes:
      POST /nacre/admin/rollouts/stop: stopRollout
    parameters: [configKeyAdmin, id!, reason, configAliases, configAuthor, ifVersion.unversioned]
    returns: {$ref: RolloutId}
