# Parameters and schemas that several topics use.
parameters:
  namespaceId: {type: string, default: public, description: The ID of the namespace.}
  groupName: {type: string, default: DEFAULT_GROUP, description: The group.}
  serviceName: {type: string, example: shop, description: The name of the service.}
  serviceName.grouped: {type: string, example: shop, description: "The service, as `name` or `group@@name`."}
  service: {type: string, example: shop, description: "The service, as `name` or `group@@name`."}
  ip: {type: string, example: 10.0.0.1, description: The address of the instance.}
  port: {type: integer, example: 8080, description: The port of the instance.}
  dataId: {type: string, example: app.yaml, description: The name of the configuration.}
  group: {type: string, example: DEFAULT_GROUP, description: The group of the configuration.}
  tenant: {type: string, description: The ID of the namespace. Empty means `public`.}
  pageNo: {type: integer, default: 1, description: "The page, counted from 1."}
  pageSize: {type: integer, default: 100, description: The number of items per page.}
  offset: {type: integer, default: 0, description: How many items to skip.}
  node:
    type: string
    in: query
    description: >-
      The `host:port` of the node that should answer. Reads also accept `all`, and then return `nodes`,
      with the answer of each. Some add `joined`, the conclusion from all answers.
  consistency:
    type: string
    enum: [linearizable]
    description: Waits until the node has all committed writes.
  ifVersion:
    type: string
    example: none
    description: >-
      The versions that the caller has read, separated by commas, or `none`. If one has changed, or the change would
      replace another one, nothing changes: the status is 409, with an `error` and the `code` 20005. After a change,
      the header `Nacre-Version` has the new versions.
  ifVersion.unversioned: {type: string, hidden: true, description: What this call changes has no version.}
  withVersion: {type: boolean, default: false, description: "Adds the `version`, which a change sends as `ifVersion`."}

schemas:
  NodeAnswers:
    type: array
    description: With `node=all`, it replaces the fields of a single node.
    items: {$ref: NodeAnswer}
  NodeAnswer:
    type: object
    required: [node]
    properties:
      node: {type: string}
      status: {type: integer, description: The HTTP status of its answer.}
      answer: {description: Its response to the same request.}
      error: {type: string, description: Why it has not answered.}
  MissingNodes:
    type: array
    description: The nodes whose answers the conclusion lacks.
    items:
      type: object
      properties:
        node: {type: string}
        why: {type: string}
  Obstacle:
    type: object
    description: One reason why a verdict is negative.
    required: [code, text]
    properties:
      code: {type: string, description: "A stable name, for scripts."}
      text: {type: string, description: The same for people. It can change.}
      count: {type: integer, format: int64, description: "The number in the text, or 0."}
      node: {type: string, description: "The node of nacre or Nacos that it is about, or empty."}
      detail: {type: string, description: "The cause as it was reported, or empty."}
  Done:
    type: object
    properties:
      done: {type: boolean, description: Always true.}
    example: {done: true}
