# Log levels and the audit log.
parameters:
  subject: {type: string, description: "A subject that `getLogLevels` lists. Without it, all."}
  level: {type: string, example: info, description: "`trace`, `debug`, `info`, `warn`, `error` or `off`."}
  logName: {type: string, example: cluster, description: A subject or a logger of Nacos. Other names mean all.}
  logLevel: {type: string, example: info, description: "`trace`, `debug`, `info`, `warn`, `error` or `off`."}
  user: {type: string, description: Only entries of this user.}
  address: {type: string, description: Only requests from this address.}
  action: {type: string, description: "Only actions that contain this text, such as a path."}
  text:
    type: string
    description: >-
      Only entries with a value that contains this text, in any case. You can repeat it up to 64 times: one of
      them must match.
  result: {type: string, enum: [ok, refused, failed], description: Only entries with this result.}
  from: {type: integer, format: int64, description: "The earliest time, in milliseconds since 1970."}
  to: {type: integer, format: int64, description: "The latest time, in milliseconds since 1970."}
  limit: {type: integer, default: 100, description: "How many entries to list, at most 1,000."}

schemas:
  LogLevelChange:
    type: object
    required: [logName, logLevel]
    properties:
      logName: {type: string, description: A subject or a logger of Nacos. Other names mean all.}
      logLevel: {type: string, description: "`trace`, `debug`, `info`, `warn`, `error` or `off`."}
    example: {logName: cluster, logLevel: info}
  LogLevels:
    type: object
    properties:
      levels: {type: object, additionalProperties: {type: string}, description: The level of each subject.}
      nodes: {$ref: NodeAnswers}
    example: {levels: {node: info, cluster: info}}
  AuditPage:
    type: object
    properties:
      entries: {type: array, items: {$ref: AuditEntry}, description: Newest first.}
      continueTo:
        type: integer
        format: int64
        nullable: true
        description: Send it as `to` for older entries. Null if there are none.
      joined:
        type: object
        description: "Only with `node=all`: one page for the whole cluster."
        properties:
          entries: {type: array, items: {$ref: AuditEntry}}
          continueTo: {type: integer, format: int64, nullable: true}
          missingNodes: {$ref: MissingNodes}
      nodes: {$ref: NodeAnswers}
    example:
      {entries: [{at: 1799427803256, user: alice, address: "10.0.0.7", action: PUT /nacre/admin/log,
       parameters: {level: info}, result: ok}], continueTo: null}
  AuditEntry:
    type: object
    properties:
      at: {type: integer, format: int64, description: Milliseconds since 1970.}
      node: {type: string, description: Only in `joined`.}
      user: {type: string, description: Absent without a login.}
      address: {type: string, description: The address that sent the request.}
      forwardedFor: {type: string, description: "The client's address as its proxy reports it, if there is one."}
      action: {type: string, description: Such as a method and a path.}
      parameters: {type: object, additionalProperties: {type: string}, description: Long values are shortened.}
      result: {type: string, description: "`ok`, `refused` or `failed`."}
      why: {type: string, description: "The cause of a refusal or failure, if it is known."}

operations:
  - routes:
      GET /nacre/admin/log: getLogLevels
    returns: {$ref: LogLevels}
  - routes:
      PUT /nacre/admin/log: setLogLevel
    parameters: [subject, level!]
    description: Applies to this node, until it stops.
    returns: {$ref: LogLevels}
  - routes:
      PUT /v1/ns/operator/log: setNamingLogLevelV1
      PUT /v1/ns/ops/log: setNamingLogLevelAliasV1
      PUT /v3/admin/ns/ops/log: setNamingLogLevelV3
    parameters: [logName!, logLevel!]
    returns: ok
  - routes:
      PUT /v2/core/ops/log: setLogLevelV2
      PUT /v3/admin/core/ops/log: setLogLevelV3
    body: {application/json: {schema: {$ref: LogLevelChange}}}
  - routes:
      GET /nacre/admin/audit: searchAuditLog
    description: A page can be short or empty although older entries follow, so check `continueTo`.
    parameters: [user, address, action, text, result, from, to, limit]
    returns: {$ref: AuditPage}
