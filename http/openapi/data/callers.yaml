# Who would be refused by authentication.
parameters:
  user: {type: string, description: Only callers with a valid login of this user.}
  withinMs:
    type: integer
    format: int64
    default: 3600000
    description: Besides open connections, list the callers of this many milliseconds.
  limit: {type: integer, default: 100, description: "How many callers to list, at most 10,000."}

schemas:
  Callers:
    type: object
    properties:
      completeSince:
        type: integer
        format: int64
        nullable: true
        description: No later request is missing. Null until there is an administrator.
      complete: {type: boolean, description: Whether that covers `withinMs`.}
      earlierConnections:
        type: integer
        description: >-
          Connections that opened before the node recorded, or before their user lost a permission. Their needs may be
          missing.
      unchecked: {type: integer, description: Callers with an unchecked password. Any of them may be `user`.}
      found: {type: integer}
      inTrouble: {type: integer, description: "Callers that have a need, or no valid login. They come first."}
      callers:
        type: array
        items:
          type: object
          properties:
            address: {type: string, description: As the client or its proxy reports it.}
            user: {type: string, nullable: true}
            login: {type: string, enum: [valid, none, invalid, unchecked]}
            app: {type: string}
            version: {type: string}
            connected: {type: boolean}
            lastAt: {type: integer, format: int64}
            idleMs: {type: integer, format: int64}
            needs:
              type: array
              description: What it has asked for, and its permissions don't cover.
              items:
                type: object
                properties:
                  resource: {type: string, description: "The resource of a permission, or `admin`."}
                  action: {type: string, enum: [r, w]}
      nodes: {$ref: NodeAnswers}
      joined:
        type: object
        description: Only with `node=all`.
        properties:
          found: {type: integer}
          inTrouble: {type: integer}
          complete: {type: boolean, description: Whether no caller can be missing.}
          canEnable: {type: boolean, description: "The list is complete, and no caller would be refused."}
          obstacles:
            type: array
            items: {$ref: Obstacle}
            description: >-
              Why callers may be missing. The codes are `no-administrator`, `earlier-connections`, `unchecked`,
              `too-short` and `node-missing`.
          missingNodes: {$ref: MissingNodes}
    example:
      completeSince: 1798907289000
      complete: true
      earlierConnections: 0
      unchecked: 0
      found: 1
      inTrouble: 1
      callers:
        - {address: 10.0.0.7, user: shop, login: valid, app: shop, version: "Nacos-Java-Client:v1.4.8",
           connected: false, lastAt: 1798910901000, idleMs: 2000,
           needs: [{resource: "public:DEFAULT_GROUP:config/shop.yaml", action: r}]}

operations:
  - routes:
      GET /nacre/admin/callers: listCallers
    description: >-
      A caller is a gRPC connection or, over HTTP, an address with a login. Needs are judged by the current permissions.
    parameters: [user, withinMs, offset, limit]
    returns: {$ref: Callers}
