# Configurations in responses. Times are milliseconds since 1970.
schemas:
  ConfigV1:
    type: object
    example:
      {id: "1", dataId: "app.yaml", group: "DEFAULT_GROUP", tenant: "", appName: "", type: "yaml",
       md5: "197d526944db4366ead9cc80e5c23b7d", createTime: 1798842999955, modifyTime: 1798842999955, createUser: null,
       createIp: "127.0.0.1", desc: null, configTags: null, use: null, effect: null, schema: null,
       content: "timeout: 30", encryptedDataKey: ""}
    properties:
      id: {type: string}
      dataId: {type: string}
      group: {type: string}
      tenant: {type: string, description: The namespace. Empty means `public`.}
      appName: {type: string}
      type: {type: string}
      md5: {type: string}
      content: {type: string}
      encryptedDataKey: {type: string}
      createTime: {type: integer, format: int64, description: Milliseconds since 1970.}
      modifyTime: {type: integer, format: int64, description: Milliseconds since 1970.}
      lastModified: {type: integer, format: int64, description: Milliseconds since 1970.}
      createUser: {type: string, nullable: true}
      createIp: {type: string, nullable: true}
      desc: {type: string, nullable: true}
      configTags: {type: string, nullable: true}
      use: {type: string, nullable: true}
      effect: {type: string, nullable: true}
      schema: {type: string, nullable: true}
    required: [id, dataId, group, tenant, md5]
    description: A configuration in API v1 and v2. Lists have only some of the fields.
  ConfigDetailsV1:
    type: object
    example:
      {type: "yaml", createTime: 1798842999955, modifyTime: 1798842999955, createUser: null, createIp: "127.0.0.1",
       desc: null, configTags: null, use: null, effect: null, schema: null}
    properties:
      type: {type: string}
      createTime: {type: integer, format: int64, description: Milliseconds since 1970.}
      modifyTime: {type: integer, format: int64, description: Milliseconds since 1970.}
      createUser: {type: string, nullable: true}
      createIp: {type: string, nullable: true}
      desc: {type: string, nullable: true}
      configTags: {type: string, nullable: true}
      use: {type: string, nullable: true}
      effect: {type: string, nullable: true}
      schema: {type: string, nullable: true}
    nullable: true
  ConfigV3:
    type: object
    example:
      {id: "1", dataId: "app.yaml", groupName: "DEFAULT_GROUP", namespaceId: "public", appName: "", type: "yaml",
       md5: "197d526944db4366ead9cc80e5c23b7d", createTime: 1798842999955, modifyTime: 1798842999955, createUser: null,
       createIp: "127.0.0.1", desc: null, configTags: null, content: "timeout: 30", encryptedDataKey: ""}
    properties:
      id: {type: string}
      dataId: {type: string}
      groupName: {type: string}
      namespaceId: {type: string}
      appName: {type: string}
      type: {type: string}
      md5: {type: string}
      content: {type: string}
      encryptedDataKey: {type: string}
      createTime: {type: integer, format: int64, description: Milliseconds since 1970.}
      modifyTime: {type: integer, format: int64, description: Milliseconds since 1970.}
      createUser: {type: string, nullable: true}
      createIp: {type: string, nullable: true}
      desc: {type: string, nullable: true}
      configTags: {type: string, nullable: true}
      grayName: {type: string}
      grayRule: {type: string, description: "JSON text with `type`, `version`, `expr` and `priority`."}
      version: {type: string, description: Only with `withVersion`.}
    required: [id, dataId, groupName, namespaceId, md5]
    description: Lists have only some of the fields. Only gray versions have `grayName` and `grayRule`.
  ClientConfig:
    type: object
    example:
      {resultCode: 200, errorCode: 0, message: null, requestId: null, content: "timeout: 30", encryptedDataKey: "",
       contentType: "yaml", md5: "197d526944db4366ead9cc80e5c23b7d", lastModified: 1798842999955, beta: false,
       tag: null, success: true}
    properties:
      content: {type: string}
      contentType: {type: string}
      md5: {type: string}
      lastModified: {type: integer, format: int64, description: Milliseconds since 1970.}
      encryptedDataKey: {type: string}
      beta: {type: boolean}
      tag: {type: string, nullable: true}
      success: {type: boolean}
      resultCode: {type: integer}
      errorCode: {type: integer}
      message: {type: string, nullable: true}
      requestId: {type: string, nullable: true}
    nullable: true
  ConfigPageV1:
    type: object
    example:
      {totalCount: 1, pageNumber: 1, pagesAvailable: 1, pageItems: [{id: "1", dataId: "app.yaml",
       group: "DEFAULT_GROUP", tenant: "", appName: "", type: "yaml", md5: "197d526944db4366ead9cc80e5c23b7d",
       content: "timeout: 30", encryptedDataKey: ""}]}
    required: [totalCount, pageNumber, pagesAvailable, pageItems]
    properties:
      totalCount: {type: integer}
      pageNumber: {type: integer}
      pagesAvailable: {type: integer}
      pageItems: {type: array, items: {$ref: ConfigV1}}
  ConfigPageV3:
    type: object
    example:
      {totalCount: 1, pageNumber: 1, pagesAvailable: 1, pageItems: [{id: "1", dataId: "app.yaml",
       groupName: "DEFAULT_GROUP", namespaceId: "public", appName: "", type: "yaml",
       md5: "197d526944db4366ead9cc80e5c23b7d", createTime: 1798842999955, modifyTime: 1798842999955}]}
    required: [totalCount, pageNumber, pagesAvailable, pageItems]
    properties:
      totalCount: {type: integer}
      pageNumber: {type: integer}
      pagesAvailable: {type: integer}
      pageItems: {type: array, items: {$ref: ConfigV3}}
