# Start pages, and the long poll of pages that follow the node.
parameters:
  part:
    type: array
    items: {type: string}
    example: [nacre/admin/status]
    description: Up to 16 reads, each as a path and query, without the context path and the first slash.
  revision: {type: string, description: That of the previous answer. The call then waits up to 25 s for a change.}

schemas:
  LiveAnswer:
    type: object
    properties:
      revision: {type: string, description: Send it with the next request.}
      parts:
        type: array
        description: In the order of the request.
        items:
          type: object
          properties:
            status: {type: integer, description: The HTTP status of the read.}
            answer: {description: Its response.}
            unchanged:
              type: boolean
              description: Replaces both fields if the part is the same as in the `revision` of the request.
    example:
      {revision: "1799427803420-200bf14cbd145", parts: [{status: 200, answer: {levels: {node: info, cluster: info}}}]}
  AdminCalls:
    type: object
    properties:
      endpoints:
        type: array
        items:
          type: object
          properties:
            method: {type: string}
            path: {type: string}
            parameters: {type: string, description: "Their names, separated by commas."}
            about: {type: string}
    example:
      {endpoints: [{method: DELETE, path: "/nacre/admin/account-links", parameters: username,
       about: Lets another account of LDAP or OIDC take over a name}]}

operations:
  - routes:
      GET /nacre/admin/live: followReads
    description: >-
      Without `revision`, the node responds as soon as it has read all parts. With it, the node responds when a part
      changes, at most once per second, or after 25 s. Parts that take over 20 ms to read are refreshed less often, with
      pauses of up to 10 s. A part that is 7 s overdue has status 503 until its read finishes.
    parameters: [part!, revision]
    returns: {$ref: LiveAnswer}
  - routes:
      GET: getStartPageWithoutSlash
      GET /: getStartPage
      GET /index.html: getIndexPage
    responses:
      "200": {description: The page., content: {text/html: {schema: {type: string}}}}
      "304": {description: The browser has this version already.}
  - routes:
      GET /nacre/admin: listAdminCalls
    responses:
      "200":
        description: A page if the user agent starts with `Mozilla/`, and otherwise JSON.
        content:
          application/json: {schema: {$ref: AdminCalls}}
          text/html: {schema: {type: string}}
  - routes:
      GET /nacre/admin/openapi.json: getOpenApi
    returns: {type: object, description: This document.}
    example: {openapi: "3.0.3", info: {title: nacre}, paths: {}}
