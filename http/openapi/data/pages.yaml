# Start pages, and the long poll of pages that follow the node.
parameters:
  part:
    type: array
    items: {type: string}
    example: [nacre/admin/status]
    description: Up to 16 reads, each as a path and query, without the context path and the first slash.
  revision: {type: string, description: That of the previous answer. The call then waits up to 25 s for a change.}

operations:
  - routes:
      GET /nacre/admin/live: followReads
    parameters: [part!, revision]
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
          application/json: {schema: {type: object}}
          text/html: {schema: {type: string}}
  - routes:
      GET /nacre/admin/openapi.json: getOpenApi
