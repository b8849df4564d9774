# Namespaces.
parameters:
  namespaceId.given: {type: string, example: dev, description: The ID of the namespace.}
  namespace: {type: string, example: dev, description: The ID of the namespace.}
  namespaceName: {type: string, example: Development, description: The name that people see.}
  namespaceShowName: {type: string, example: Development, description: The name that people see.}
  namespaceDesc: {type: string, description: What the namespace is for.}
  namespaceId.new: {type: string, example: dev, description: "The new ID. If it is empty, the node makes a UUID."}
  customNamespaceId: {type: string, description: "The new ID. Without it, the node makes a UUID."}
  customNamespaceId.alias: {type: string, description: "Can be sent instead of `namespaceId`, and takes precedence."}
  customNamespaceId.ignored: {type: string, hidden: true, description: Has no effect. An ID can't be changed.}
  customNamespaceId.checked: {type: string, description: The ID for `checkNamespaceIdExist`.}
  customNamespaceId.given: {type: string, example: dev, description: The ID to check.}
  namespaceId.checked: {type: string, description: The ID to check.}
  namespaceId.shown: {type: string, description: The ID for `show=all`. Omit it for the public namespace.}
  show: {type: string, enum: [all], description: Returns only the namespace `namespaceId`.}
  checkNamespaceIdExist: {type: boolean, default: false, description: Only says whether `customNamespaceId` is taken.}

schemas:
  Namespace:
    type: object
    required: [namespace, namespaceShowName]
    properties:
      namespace: {type: string, description: The ID. That of the public namespace is empty in v1 and v2.}
      namespaceShowName: {type: string}
      namespaceDesc: {type: string}
      quota: {type: integer, description: Always 200.}
      configCount: {type: integer}
      type: {type: integer, description: "0 for the public namespace, and 2 for others."}
    example: {namespace: dev, namespaceShowName: Development, namespaceDesc: "", quota: 200, configCount: 0, type: 2}
  NamespaceListV1:
    type: object
    required: [code, data]
    properties:
      code: {type: integer}
      message: {type: string, nullable: true}
      data: {type: array, items: {$ref: Namespace}}
  NamespaceAnswerV1:
    description: The list, one namespace for `show=all`, or a boolean for `checkNamespaceIdExist`.
    anyOf: [{$ref: NamespaceListV1}, {$ref: Namespace}, {type: boolean}]
    example:
      code: 200
      message: null
      data: [{namespace: dev, namespaceShowName: Development, namespaceDesc: "", quota: 200, configCount: 0, type: 2}]
  VisibleNamespaces:
    type: object
    properties:
      namespaces: {type: array, items: {$ref: VisibleNamespace}}
      nodes: {$ref: NodeAnswers}
    example: {namespaces: [{namespaceId: public, name: public, description: "", services: 1, configurations: 0}]}
  VisibleNamespace:
    type: object
    properties:
      namespaceId: {type: string}
      name: {type: string}
      description: {type: string}
      services: {type: integer, description: Those that the caller may read.}
      configurations: {type: integer, description: Those that the caller may read.}
      drafts: {type: integer, description: The open ones that the caller may read.}
      version: {type: string, nullable: true, description: For `ifVersion`.}

operations:
  - routes:
      GET /v1/console/namespaces: listNamespacesV1
    parameters: [show, namespaceId.shown, checkNamespaceIdExist, customNamespaceId.checked]
    envelope: none
    returns: {$ref: NamespaceAnswerV1}
  - routes:
      POST /v1/console/namespaces: createNamespaceV1
    description: Returns false if the namespace can't be created, for example because its ID is taken.
    parameters: [namespaceName!, customNamespaceId, namespaceDesc, ifVersion]
    envelope: none
    returns: {type: boolean, example: true}
  - routes:
      PUT /v1/console/namespaces: updateNamespaceV1
    description: >-
      Returns false if the namespace can't be changed. An omitted description is erased.
    parameters: [namespace!, namespaceShowName!, namespaceDesc, ifVersion]
    envelope: none
    returns: {type: boolean, example: true}
  - routes:
      DELETE /v1/console/namespaces: deleteNamespaceV1
    description: Its configurations and services stay. With `ifVersion`, they and open drafts are a conflict.
    parameters: [namespaceId.given!, ifVersion]
    envelope: none
    returns: {type: boolean, example: true}

  - routes:
      GET /v2/console/namespace/list: listNamespacesV2
      GET /v3/admin/core/namespace/list: listNamespacesV3
      GET /v3/console/core/namespace/list: listNamespacesConsoleV3
    returns: {type: array, items: {$ref: Namespace}}
    example: [{namespace: dev, namespaceShowName: Development, namespaceDesc: "", quota: 200, configCount: 0, type: 2}]
  - routes:
      GET /v2/console/namespace: getNamespaceV2
      GET /v3/admin/core/namespace: getNamespaceV3
      GET /v3/console/core/namespace: getNamespaceConsoleV3
    parameters: [namespaceId.given!]
    returns: {$ref: Namespace}
  - routes:
      POST /v2/console/namespace: createNamespaceV2
      POST /v3/admin/core/namespace: createNamespaceV3
    parameters: [namespaceId.new!, namespaceName!, namespaceDesc, customNamespaceId.alias, ifVersion]
    returns: {type: boolean, example: true}
  - routes:
      POST /v3/console/core/namespace: createNamespaceConsoleV3
    parameters: [namespaceId.new, namespaceName!, namespaceDesc, customNamespaceId.alias, ifVersion]
    returns: {type: boolean, example: true}
  - routes:
      PUT /v2/console/namespace: updateNamespaceV2
      PUT /v3/admin/core/namespace: updateNamespaceV3
      PUT /v3/console/core/namespace: updateNamespaceConsoleV3
    description: An omitted description is erased.
    parameters: [namespaceId.given!, namespaceName!, namespaceDesc, customNamespaceId.ignored, ifVersion]
    returns: {type: boolean, example: true}
  - routes:
      DELETE /v2/console/namespace: deleteNamespaceV2
      DELETE /v3/admin/core/namespace: deleteNamespaceV3
      DELETE /v3/console/core/namespace: deleteNamespaceConsoleV3
    description: Its configurations and services stay. With `ifVersion`, they and open drafts are a conflict.
    parameters: [namespaceId.given!, ifVersion]
    returns: {type: boolean, example: true}
  - routes:
      GET /v3/admin/core/namespace/check: checkNamespaceIdV3
    parameters: [namespaceId.checked, customNamespaceId.alias]
    returns: {type: integer, example: 1, description: "1 if the ID is taken, otherwise 0."}
  - routes:
      GET /v3/console/core/namespace/exist: checkNamespaceIdConsoleV3
    parameters: [customNamespaceId.given!]
    returns: {type: boolean, example: true}
  - routes:
      GET /nacre/admin/namespaces: listNamespaces
    description: Namespaces that were never created come last.
    returns: {$ref: VisibleNamespaces}
