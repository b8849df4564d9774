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

operations:
  - routes:
      GET /nacre/admin/log: getLogLevels
  - routes:
      PUT /nacre/admin/log: setLogLevel
    parameters: [subject, level!]
    description: Applies to this node, until it stops.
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
    description: >-
      Returns `entries`, the newest first. If `continueTo` is not null, send it as `to` for older ones. With
      `node=all`, `joined` has both fields for the whole cluster, and `missingNodes`.
    parameters: [user, address, action, text, result, from, to, limit]
