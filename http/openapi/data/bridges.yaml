# Bridges to Nacos.
parameters:
  name: {type: string, example: nacos, description: The name of the bridge.}
  name.new: {type: string, default: nacos, description: "Its name: up to 32 letters, digits and hyphens."}
  servers:
    type: string
    example: "http://nacos.example:8848"
    description: The URLs of up to 32 Nacos nodes, separated by commas.
  username: {type: string, description: The user with which the bridge logs in to Nacos.}
  username.admin: {type: string, default: nacos, description: An administrator of Nacos.}
  password: {type: string, format: password, description: The password of that user.}
  settings: [name.new, servers!, username, password, caFile, certificateFile, keyFile]
  paused: {type: boolean, example: true, description: False resumes the bridge.}
  configurations: {type: boolean, default: false, description: Removes the missing configurations too.}
  outdated:
    type: string
    example: d41d8cd98f00b204e9800998ecf8427e
    description: The MD5 of the version that the other one should replace.
  dryRun: {type: boolean, default: false, description: Only shows what would change.}
  includePrivate: {type: boolean, default: false, description: Also copies what is not known to be public in Nacos.}
  password.compares:
    type: string
    format: password
    description: The password of that user, with which the node compares prompts, skills and AgentSpecs.
  waive.comparison: {type: string, description: "With `ai-not-compared`, they are not compared."}
  removalsId: {type: string, description: The value from a dry run. It confirms the removals that were shown.}
  removalsId.unused: {type: string, hidden: true, description: Has no effect in this call.}
  complete:
    type: boolean
    default: true
    description: Changes nothing if `getBridgeVerdict` has obstacles, or if something can't be read from Nacos.
      `false` waives all of that.
  waive: {type: string, example: clients, description: "Codes of obstacles that `complete` ignores, separated by commas."}

schemas:
  BridgeVerdict:
    type: object
    properties:
      name: {type: string}
      canMove: {type: boolean, description: Whether applications can move in either direction.}
      canStop:
        type: boolean
        description: >-
          Whether Nacos can be stopped once the move is `finished`. False if `nacosStopped`, because only the link may
          be broken. Only in `getBridgeVerdict`.
      nacosStopped:
        type: boolean
        description: The move is finished, and no server of Nacos answers. Only in `getBridgeVerdict`.
      hasAiResources:
        type: boolean
        description: Nacos has prompts, skills or AgentSpecs, which this verdict doesn't compare. Only in `getBridgeVerdict`.
      onlyInNacos:
        type: integer
        description: Instances that would disappear from nacre with the bridge. Only in `getBridgeVerdict`.
      obstacles: {type: array, items: {$ref: Obstacle}}
      servers: {type: array, items: {type: string}}
      username: {type: string}
      paused: {type: boolean}
      finished:
        type: boolean
        description: >-
          Whether `takeOverBridgeInstances` has succeeded. In `getBridgeVerdict`, it is false again while Nacos has
          persistent instances that nacre has not taken over.
      openError: {type: string, description: "What a node admits although Nacos refuses it, or empty."}
      openWarning: {type: string, description: The same with `nacre.auth.allow-open-bridges`.}
      leader: {type: string, description: "The node that compares both sides, or empty."}
      fromNacos: {type: integer, description: Instances that are copied to nacre.}
      toNacos: {type: integer, description: Instances that are copied to Nacos.}
      waiting: {type: integer, description: Copies that are on their way.}
      delayMs: {type: integer, format: int64, description: How long the last change needed to reach Nacos.}
      ageMs: {type: integer, format: int64, nullable: true, description: The age of the last complete comparison.}
      configurationsAgeMs: {type: integer, format: int64, nullable: true, description: The same for configurations.}
      heldInstances: {type: integer, description: Removals of instances that wait.}
      holdingNodes: {type: array, items: {type: string}, description: The nodes on which they wait.}
      heldConfigurations: {type: integer, description: Removals of configurations that wait.}
      differences: {type: integer}
      unconfirmed: {type: integer, description: Differences that have not lasted long enough to count.}
      equalConfigurations: {type: integer, nullable: true}
      conflicts: {type: integer}
      failedConfigurations: {type: integer}
      keptConfigurations: {type: integer, description: Those that Nacos has removed since the move was finished.}
      missingNodes: {$ref: MissingNodes}
      nodes: {$ref: NodeAnswers}
    example:
      name: nacos
      canMove: true
      canStop: false
      nacosStopped: false
      finished: false
      obstacles: [{code: clients, text: "Nacos has 2 clients, see nacre bridge clients", count: 2, node: "", detail: ""}]
      missingNodes: []
  Bridges:
    type: object
    properties:
      diskFails: {type: boolean, description: Whether this node can't write to its disk.}
      bridges: {type: array, items: {$ref: BridgeState}, description: What this node does for each bridge.}
      nodes: {$ref: NodeAnswers}
      joined:
        type: object
        description: Only with `node=all`. It doesn't ask Nacos, so the obstacles are only those for `canMove`.
        properties:
          bridges: {type: array, items: {$ref: BridgeVerdict}}
          missingNodes: {$ref: MissingNodes}
    example:
      {diskFails: false, bridges: [{name: nacos, servers: ["http://10.0.9.1:8848"], username: nacos, paused: false,
       finished: false, services: {overrides: [], overridesFound: 0, dropped: [], connected: true,
       server: "http://10.0.9.1:8848", problem: "", fromNacos: 1, toNacos: 0, waitingLists: 0, waitingPublications: 0,
       delayMs: 0, doubtfulRemovals: [], refused: [], rejected: [], comparison: {at: 1799427778261, ageMs: 25387,
       instancesInNacos: 7, found: 0, unconfirmed: 0, differences: [], keptSettings: []}}, configurations: {ageMs: 491,
       configurations: 5, equal: 4, waiting: 0, removalsWaiting: 0, keptAfterFinish: 0, hasAiResources: false,
       problem: "", problems: [], conflicts: [{namespaceId: public, groupName: DEFAULT_GROUP, dataId: app.yaml,
       nacre: "2d98c54798f4a4fe6cf5cc88d777f864", nacos: "270f9e65a80226eccd82c99cdd0dd2fb"}], refused: [], failed: [],
       different: []}}]}

operations:
  - routes:
      GET /nacre/admin/bridges: listBridges
    returns: {$ref: Bridges}
  - routes:
      GET /nacre/admin/bridges/verdict: getBridgeVerdict
    description: Each call asks all nodes of nacre and of Nacos.
    parameters: [name!]
    returns: {$ref: BridgeVerdict}
  - routes:
      POST /nacre/admin/bridges/obstacles: listBridgeObstacles
    description: >-
      Besides the verdict, it lists the configurations of Nacos. With the `password` of an administrator of Nacos, it
      also compares prompts, skills and AgentSpecs, instead of reporting `ai-not-compared`.
    parameters: [name!, username.admin, password.compares, waive.comparison]
    returns: {$ref: BridgeObstacles}
  - routes:
      POST /nacre/admin/bridges: setBridge
    description: >-
      If this node needs no login, a bridge with a `username` is refused with 409 if the clients of Nacos need one,
      and with 503 if Nacos doesn't answer. The option `nacre.auth.allow-open-bridges` accepts both.
    parameters: [settings]
    returns: {$ref: Done}
  - routes:
      PUT /nacre/admin/bridges: pauseBridge
    parameters: [name!, paused!]
    returns: {$ref: Done}
  - routes:
      DELETE /nacre/admin/bridges: removeBridge
    parameters: [name!]
    returns: {$ref: Done}
  - routes:
      POST /nacre/admin/bridges/check: checkBridge
    parameters: [settings, removalsId.unused]
    returns: {$ref: BridgeCheck}
  - routes:
      POST /nacre/admin/bridges/removals: acceptBridgeRemovals
    parameters: [name!, configurations, node]
    returns:
      type: object
      properties:
        accepted: {type: boolean, description: Always true.}
    example: {accepted: true}
  - routes:
      POST /nacre/admin/bridges/configurations: resolveBridgeConflict
    parameters: [name!, namespaceId, groupName, dataId!, outdated!]
    returns: {$ref: Done}
  - routes:
      GET /nacre/admin/bridges/clients: listBridgeClients
    parameters: [name!, removalsId.unused]
    returns: {$ref: BridgeClients}
  - routes:
      POST /nacre/admin/bridges/users: copyBridgeUsers
    parameters: [name!, username.admin, password, dryRun, removalsId]
    returns: {$ref: BridgeUserCopy}
  - routes:
      POST /nacre/admin/bridges/ai: copyBridgeAiResources
    description: A dry run also returns the `obstacles` that would keep the move from finishing.
    parameters: [name!, username.admin, password, dryRun, includePrivate, removalsId.unused]
    returns: {$ref: BridgeAiCopy}
  - routes:
      POST /nacre/admin/bridges/instances: takeOverBridgeInstances
    description: >-
      Finishes the move. A refusal has status 409, an `error`, and all `obstacles` that were not waived.
    parameters: [name!, complete, waive, username.admin, password.compares, node, removalsId.unused]
    returns: {$ref: BridgeTakeOver}
  - routes:
      POST /nacre/admin/bridges/comparison: compareBridgeSides
    parameters: [name!, node]
    returns:
      type: object
      properties:
        started: {type: boolean, description: Always true. `listBridges` has the result later.}
    example: {started: true}
