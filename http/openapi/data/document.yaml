# The parts of the document that belong to no topic.
document:
  openapi: "3.0.3"
  info:
    title: nacre
    description: |-
      The HTTP API of nacre, a service registry and configuration store that is compatible with Nacos.

      Use v3 in new programs, and v1 to wait for changes of configurations.
      If authentication is enabled, log in with the operation `loginV3`, and use its `accessToken` as a bearer token.
      Fields of a form can also be sent in the query.
      Responses can get new fields in any release.
      Under `/nacre`, times are in milliseconds since 1970, unless their name has another unit.
  security: [{bearer: []}, {accessToken: []}]
  components:
    securitySchemes:
      bearer: {type: http, scheme: bearer, description: The `accessToken` of a login.}
      accessToken: {type: apiKey, in: header, name: accessToken, description: "The same token, as Nacos' SDKs send it."}
      basic: {type: http, scheme: basic, description: Only for Prometheus and other sites.}
    responses:
      ErrorV1:
        description: An error of API v1. Most are plain text, sometimes without a content type.
        content:
          text/plain: {schema: {type: string}, example: "Param 'serviceName' is required."}
          application/json: {schema: {anyOf: [{$ref: ServerError}, {$ref: RestResult}]}}
      ErrorResult:
        description: An error of API v2 or v3. A few are plain text, and those about names have no content type.
        content:
          application/json:
            schema: {anyOf: [{$ref: Result}, {$ref: ServerError}]}
            example: {code: 10000, message: parameter missing, data: Required parameter 'ip' type String is not present}
          text/plain: {schema: {type: string}}
      ErrorAdmin:
        description: An error of nacre's own API. Some invalid numbers are reported as plain text.
        content:
          application/json: {schema: {$ref: ServerError}, example: {error: no actor has the id 7}}
          text/plain: {schema: {type: string}}

schemas:
  Result:
    type: object
    required: [code]
    properties:
      code: {type: integer, description: 0 on success.}
      message: {type: string, nullable: true}
      data: {}
    example: {code: 0, message: success}
  RestResult:
    type: object
    required: [code]
    properties:
      code: {type: integer, description: 200 on success. The HTTP status can be 200 after an error too.}
      message: {type: string, nullable: true}
      data: {}
    example: {code: 200, message: null}
  ServerError:
    type: object
    required: [error]
    properties:
      error: {type: string}
      code: {type: integer, description: 20005 for a conflict with `ifVersion`.}
      obstacles: {type: array, items: {$ref: Obstacle}, description: Only if `takeOverBridgeInstances` is refused.}
      status: {type: integer}
      message: {type: string}
      path: {type: string}
      timestamp: {type: string}
