# The results of the calls that read Nacos.
schemas:
  BridgeObstacles:
    type: object
    properties:
      obstacles: {type: array, items: {$ref: Obstacle}}
      notes:
        type: array
        items: {type: string}
        description: What stays behind, and other remarks that don't prevent the move.
    example:
      {obstacles: [{code: conflicts, text: "1 configuration changed on both sides: see nacre bridge diff", count: 1,
       node: "", detail: ""}], notes: []}
  BridgeCheck:
    type: object
    properties:
      reachable: {type: boolean, description: Whether a server of Nacos has answered.}
      complete: {type: boolean, description: False if something could not be read.}
      version: {type: string, description: The version of Nacos.}
      services: {type: integer}
      instances: {type: integer}
      configurations: {type: integer}
      configurationsOnBothSides: {type: integer, description: Those of them that nacre has too.}
      namespaces: {type: array, items: {type: string}}
      members: {type: array, items: {type: string}, description: The nodes of Nacos.}
      problems: {type: array, items: {type: string}}
      notes: {type: array, items: {type: string}}
    example:
      {reachable: true, complete: true, version: "2.5.1", services: 3, instances: 3, configurations: 2,
       configurationsOnBothSides: 1, namespaces: [public], members: ["10.0.9.1:8848"], problems: [],
       notes: ["applications with persistent instances can't move one by one: move them last"]}
  BridgeClients:
    type: object
    properties:
      clients:
        type: array
        items:
          type: object
          properties:
            server:
              type: string
              description: The server of Nacos that it is connected to. Empty for a client that uses HTTP.
            ip: {type: string}
            app: {type: string}
            version: {type: string, description: The version of its SDK.}
            uses: {type: string, description: Such as `naming` or `config`.}
      missing:
        type: array
        description: Servers of Nacos whose clients are unknown.
        items:
          type: object
          properties:
            server: {type: string}
            why: {type: string}
      unnamedMembers:
        type: array
        items: {type: string}
        description: Nodes of Nacos that the bridge's `servers` lack.
      onlyInNacos: {type: integer, description: Instances that would disappear from nacre with the bridge.}
      persistentOnlyInNacos: {type: integer, description: The persistent ones among them.}
      reachable: {type: boolean, description: Whether a server of Nacos has answered.}
      nodes: {$ref: NodeAnswers}
    example:
      {clients: [{server: "http://10.0.9.1:8848", ip: "10.0.3.16", app: shop, version: "Nacos-Java-Client:v2.5.1",
       uses: naming}], missing: [], unnamedMembers: [], onlyInNacos: 3, persistentOnlyInNacos: 1, reachable: true}
  BridgeUserCopy:
    type: object
    description: A dry run reports what would change.
    properties:
      users: {type: integer, description: New users and changed passwords.}
      changes: {type: integer, description: The changes that have succeeded.}
      failed: {type: integer, description: The changes that have failed.}
      problem: {type: string, description: "The cause of the last failure, or empty."}
      administratorsKept: {type: integer, description: Users of Nacos who are administrators in nacre.}
      removalsId: {type: string, description: Send it to confirm the `removals`.}
      removed: {type: boolean, description: Whether the `removals` were confirmed.}
      additions: {type: array, items: {type: string}}
      removals: {type: array, items: {type: string}}
      kept: {type: array, items: {type: string}, description: Differences that stay as they are.}
      blocked:
        type: array
        items: {type: string}
        description: What can't be copied until an operator acts, each with its remedy.
      notes: {type: array, items: {type: string}}
      regularExpressions:
        type: array
        items: {type: string}
        description: Permissions that Nacos reads as regular expressions, while nacre knows only `*`.
    example:
      {users: 0, changes: 0, failed: 0, problem: "", administratorsKept: 0,
       removalsId: d41d8cd98f00b204e9800998ecf8427e, removed: false, additions: [], removals: [],
       kept: [the user alice exists only in nacre], blocked: [], notes: [], regularExpressions: []}
  BridgeAiCopy:
    type: object
    description: A dry run reports what would change.
    properties:
      resources: {type: integer, description: "The prompts, skills and AgentSpecs that were changed."}
      versions: {type: integer, description: The versions that were copied.}
      obstacles:
        type: array
        items: {$ref: Obstacle}
        description: "Only in a dry run: what would keep the move from finishing."
      changes: {type: array, items: {type: string}}
      blocked: {type: array, items: {type: string}, description: "What can't be read or copied, each with the cause."}
      withheld: {type: array, items: {type: string}, description: What is not copied without `includePrivate`.}
      unreleased:
        type: array
        items: {type: string}
        description: Versions that stay behind, because Nacos has not released them.
      kept:
        type: array
        items: {type: string}
        description: Resources that were changed in nacre, and keep their states and labels.
      onlyInNacre:
        type: array
        items: {type: string}
        description: What nacre still serves although Nacos has deleted it.
      private: {type: array, items: {type: string}, description: Copied resources that may be private in Nacos.}
      notes: {type: array, items: {type: string}}
    example:
      {resources: 0, versions: 0, obstacles: [], changes: [], blocked: [], withheld: [], unreleased: [], kept: [],
       onlyInNacre: [], private: [], notes: []}
  BridgeTakeOver:
    type: object
    properties:
      registered: {type: integer, description: The persistent instances that nacre has taken over.}
      failed: {type: integer, description: The changes that have failed.}
      problem: {type: string, description: "The cause of the last failure, or empty."}
      finished: {type: boolean, description: Whether the move is finished.}
      leftBehind: {type: array, items: {type: string}, description: What is not copied.}
    example:
      {registered: 1, failed: 0, problem: "", finished: true,
       leftBehind: ["public@@pay@@db: its settings, because it has no instances"]}
