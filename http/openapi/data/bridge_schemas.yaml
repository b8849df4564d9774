# What one node does for a bridge.
schemas:
  BridgeState:
    type: object
    properties:
      name: {type: string}
      servers: {type: array, items: {type: string}}
      username: {type: string}
      paused: {type: boolean}
      finished: {type: boolean, description: Whether `takeOverBridgeInstances` has succeeded.}
      open:
        type: object
        description: Only if this node admits callers that Nacos refuses.
        properties:
          severity: {type: string, description: "`error` or `warning`."}
          what: {type: string}
      services: {$ref: BridgedServices}
      configurations: {$ref: BridgedConfigs}
  BridgedServices:
    type: object
    nullable: true
    description: The instances that this node copies. Null if it can't report them.
    properties:
      connected: {type: boolean}
      server: {type: string, description: The server of Nacos that the node uses.}
      problem: {type: string, description: "Why the node can't read or write something, or empty."}
      fromNacos: {type: integer, description: Instances that are copied to nacre.}
      toNacos: {type: integer, description: Instances that are copied to Nacos.}
      waitingLists: {type: integer, description: Services that are still to be read.}
      waitingPublications: {type: integer, description: Connections to Nacos that are still to be updated.}
      delayMs: {type: integer, format: int64, description: How long the last change needed to reach Nacos.}
      doubtfulRemovals:
        type: array
        description: Services whose copies are kept for now, although Nacos no longer lists them.
        items:
          type: object
          properties:
            service: {type: string, description: As `namespace@@group@@name`.}
            instances: {type: integer}
            why: {type: string}
      refused:
        type: array
        description: Instances that Nacos doesn't accept.
        items:
          type: object
          properties:
            instance: {type: string}
            why: {type: string}
      rejected: {type: array, items: {type: string}, description: Instances that nacre doesn't accept.}
      overrides:
        type: array
        items: {$ref: BridgedInstance}
        description: Up to 1,000 overrides that the bridge has set. Only one node reports them.
      overridesFound: {type: integer, description: The number of these overrides.}
      dropped:
        type: array
        items: {$ref: BridgedInstance}
        description: Values that instances have lost when they moved to nacre.
      comparison: {$ref: BridgeComparison}
  BridgedInstance:
    type: object
    properties:
      namespaceId: {type: string}
      service: {type: string, description: As `group@@name`.}
      instance: {type: string}
      what: {type: string, description: "The override, the lost values, or the difference."}
      reason: {type: string, description: Only for an override.}
  BridgeComparison:
    type: object
    nullable: true
    description: >-
      The last comparison of the instances on both sides. Null before the first one, and on all nodes but one.
    properties:
      at: {type: integer, format: int64, description: Milliseconds since 1970.}
      ageMs: {type: integer, format: int64}
      instancesInNacos: {type: integer}
      found: {type: integer, description: Differences that have lasted for at least 10 s.}
      unconfirmed: {type: integer, description: Younger differences.}
      differences: {type: array, items: {$ref: BridgedInstance}, description: "Up to 1,000 of those in `found`."}
      keptSettings:
        type: array
        description: Settings of services that stay as they were set in nacre.
        items:
          type: object
          properties:
            service: {type: string}
            what: {type: string}
  BridgedConfigs:
    type: object
    nullable: true
    description: Null on the nodes that don't copy configurations, and while the bridge is paused.
    properties:
      ageMs:
        type: integer
        format: int64
        nullable: true
        description: The age of the last complete comparison. Null before the first one.
      configurations: {type: integer}
      equal: {type: integer, description: Configurations that are equal on both sides.}
      waiting: {type: integer, description: Copies that are on their way.}
      removalsWaiting: {type: integer, description: Removals that wait for `acceptBridgeRemovals`.}
      keptAfterFinish: {type: integer, description: Configurations that Nacos has removed since the move was finished.}
      hasAiResources: {type: boolean, description: "Whether Nacos has prompts, skills or AgentSpecs."}
      problem: {type: string, description: "The first of `problems`, or empty."}
      problems: {type: array, items: {type: string}}
      conflicts:
        type: array
        description: Configurations that have changed on both sides.
        items:
          type: object
          properties:
            namespaceId: {type: string}
            groupName: {type: string}
            dataId: {type: string}
            nacre: {type: string, description: The MD5 of nacre's version.}
            nacos: {type: string, description: The MD5 of Nacos' version.}
      refused: {type: array, items: {$ref: UncopiedConfig}, description: "Up to 1,000 that nacre doesn't accept."}
      failed: {type: array, items: {$ref: UncopiedConfig}, description: "Up to 1,000 whose copy has failed."}
      different:
        type: array
        items: {$ref: UncopiedConfig}
        description: Up to 1,000 that are in two tenants of Nacos, or whose removal is pending.
  UncopiedConfig:
    type: object
    properties:
      namespaceId: {type: string}
      groupName: {type: string}
      dataId: {type: string}
      why: {type: string}
