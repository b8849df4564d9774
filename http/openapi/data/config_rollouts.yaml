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
      change:
        type: integer
        format: int64
        description: "Only if a call with `ifVersion` has finished it: the number in the history."
    example: {id: 7}
  RolloutList:
    type: object
    properties:
      rollouts: {type: array, items: {$ref: Rollout}}
      nodes: {$ref: NodeAnswers}
    example:
      {rollouts: [{id: 4, dataId: app.yaml, groupName: DEFAULT_GROUP, namespaceId: public, author: nacos,
       approvedBy: null, message: longer timeout, startedAt: 1799427776699, md5: "31555268d6a191a3dbfe908d71b7fca7",
       addresses: ["10.0.3.14"]}]}
  Rollout:
    type: object
    properties:
      id: {type: integer, format: int64}
      namespaceId: {type: string}
      groupName: {type: string}
      dataId: {type: string}
      author: {type: string, nullable: true}
      approvedBy: {type: string, nullable: true, description: Null unless it comes from an approved draft.}
      message: {type: string, nullable: true}
      startedAt: {type: integer, format: int64, description: Milliseconds since 1970.}
      md5: {type: string, description: Of the new content.}
      addresses:
        type: array
        items: {type: string}
        description: The clients that get the new content. `*` stands for all.

operations:
  - routes:
      GET /nacre/admin/rollouts: listRollouts
    parameters: [configScope, group.forGroupName, tenant.noConfig]
    returns: {$ref: RolloutList}

  - routes:
      POST /nacre/admin/rollouts: startRollout
    description: >-
      A rollout is the gray version `(rollout)`. The status is 409 if there is a rollout already, if there is no formal
      version, or if that version has the same content or another MD5 than `casMd5`.
    parameters: [configKeyAdmin, content.config!, message.config, type.config, casMd5.config, force.config,
                 configDetails, configAliases, configAuthor, betaIps, tag, grayName, grayRuleExp.refused,
                 grayMatchRuleExp.refused, ifVersion]
    returns: {$ref: RolloutId}

  - routes:
      POST /nacre/admin/rollouts/widen: widenRollout
    description: >-
      The status is 409 once the rollout has ended. Under a review, only exempt users can widen a rollout that has no
      approval.
    parameters: [configKeyAdmin, id!, addresses!, configAliases, configAuthor, ifVersion.unversioned]
    returns: {$ref: RolloutId}

  - routes:
      POST /nacre/admin/rollouts/finish: finishRollout
    description: >-
      The status is 409 once the rollout has ended, so you can repeat the call after a lost answer. The history entry
      with this `rolloutId` then has the `rolloutEnd`. Under a review, only exempt users can finish a rollout that has
      no approval.
    parameters: [configKeyAdmin, id!, configAliases, configAuthor, ifVersion]
    returns: {$ref: RolloutId}

  - routes:
      POST /nacre/admin/rollouts/stop: stopRollout
    description: The status is 409 once the rollout has ended.
    parameters: [configKeyAdmin, id!, reason, configAliases, configAuthor, ifVersion.unversioned]
    returns: {$ref: RolloutId}
