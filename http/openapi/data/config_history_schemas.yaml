# Changes of configurations in responses.
schemas:
  ConfigChangeV1:
    type: object
    example:
      {id: "1", dataId: "app.yaml", group: "DEFAULT_GROUP", tenant: "", appName: "", srcIp: "127.0.0.1", srcUser: null,
       opType: "I         ", publishType: "formal", grayName: "", extInfo: "{\"type\":\"yaml\"}", message: null,
       lastId: -1, createdTime: "2027-01-01T22:36:39.955+00:00", lastModifiedTime: "2027-01-01T22:36:39.955+00:00",
       md5: "197d526944db4366ead9cc80e5c23b7d", content: "timeout: 30", encryptedDataKey: ""}
    properties:
      id: {type: string}
      dataId: {type: string}
      group: {type: string}
      tenant: {type: string, description: The namespace. Empty means `public`.}
      appName: {type: string}
      srcIp: {type: string}
      srcUser: {type: string, nullable: true}
      approvedBy: {type: string}
      opType: {type: string, description: "`I` (created), `U` (updated) or `D` (deleted). Spaces can follow."}
      publishType: {type: string, description: Either `formal` or `gray`.}
      grayName: {type: string}
      extInfo: {type: string, description: The details as JSON text.}
      message: {type: string, nullable: true}
      rolloutId: {type: integer, format: int64}
      rolloutEnd: {type: string}
      lastId: {type: integer}
      createdTime: {type: string}
      lastModifiedTime: {type: string}
      md5: {type: string}
      content: {type: string}
      encryptedDataKey: {type: string}
    nullable: true
    description: Has the content from before the change, or the first one for a creation. Lists omit it.
  ConfigChangeV3:
    type: object
    example:
      {id: "1", dataId: "app.yaml", groupName: "DEFAULT_GROUP", namespaceId: "public", appName: "", srcIp: "127.0.0.1",
       srcUser: null, opType: "I         ", publishType: "formal", grayName: "", extInfo: "{\"type\":\"yaml\"}",
       message: null, createTime: 1798842999955, modifyTime: 1798842999955, md5: "197d526944db4366ead9cc80e5c23b7d",
       content: "timeout: 30", encryptedDataKey: ""}
    properties:
      id: {type: string}
      dataId: {type: string}
      groupName: {type: string}
      namespaceId: {type: string}
      appName: {type: string}
      srcIp: {type: string}
      srcUser: {type: string, nullable: true}
      approvedBy: {type: string}
      opType: {type: string, description: "`I` (created), `U` (updated) or `D` (deleted). Spaces can follow."}
      publishType: {type: string, description: Either `formal` or `gray`.}
      grayName: {type: string}
      extInfo: {type: string, description: The details as JSON text.}
      message: {type: string, nullable: true}
      rolloutId: {type: integer, format: int64}
      rolloutEnd: {type: string}
      createTime: {type: integer, format: int64, description: Milliseconds since 1970.}
      modifyTime: {type: integer, format: int64, description: Milliseconds since 1970.}
      md5: {type: string}
      content: {type: string}
      encryptedDataKey: {type: string}
    description: Has the content from before the change, or the first one for a creation. Lists omit it.
  ConfigChangePageV1:
    type: object
    example:
      {totalCount: 1, pageNumber: 1, pagesAvailable: 1, pageItems: [{id: "1", dataId: "app.yaml",
       group: "DEFAULT_GROUP", tenant: "", appName: "", srcIp: "127.0.0.1", srcUser: null, opType: "I         ",
       publishType: "formal", grayName: "", extInfo: "{\"type\":\"yaml\"}", message: null, lastId: -1,
       createdTime: "2027-01-01T22:36:39.955+00:00", lastModifiedTime: "2027-01-01T22:36:39.955+00:00"}]}
    required: [totalCount, pageNumber, pagesAvailable, pageItems]
    properties:
      totalCount: {type: integer}
      pageNumber: {type: integer}
      pagesAvailable: {type: integer}
      pageItems: {type: array, items: {$ref: ConfigChangeV1}}
  ConfigChangePageV3:
    type: object
    example:
      {totalCount: 1, pageNumber: 1, pagesAvailable: 1, pageItems: [{id: "1", dataId: "app.yaml",
       groupName: "DEFAULT_GROUP", namespaceId: "public", appName: "", srcIp: "127.0.0.1", srcUser: null,
       opType: "I         ", publishType: "formal", grayName: "", extInfo: "{\"type\":\"yaml\"}", message: null,
       createTime: 1798842999955, modifyTime: 1798842999955}]}
    required: [totalCount, pageNumber, pagesAvailable, pageItems]
    properties:
      totalCount: {type: integer}
      pageNumber: {type: integer}
      pagesAvailable: {type: integer}
      pageItems: {type: array, items: {$ref: ConfigChangeV3}}
  ConfigChangeComparison:
    type: object
    example:
      {id: 1, lastId: -1, dataId: "app.yaml", group: "DEFAULT_GROUP", tenant: "", appName: "", opType: "I",
       publishType: "formal", grayName: "", srcIp: "127.0.0.1", srcUser: "",
       createdTime: "2027-01-01T22:36:39.955+00:00", lastModifiedTime: "2027-01-01T22:36:39.955+00:00", message: null,
       originalContent: "", originalMd5: "", originalEncryptedDataKey: "", originalExtInfo: "",
       updatedContent: "timeout: 30", updatedMd5: "197d526944db4366ead9cc80e5c23b7d", updatedEncryptedDataKey: "",
       updateExtInfo: "{\"type\":\"yaml\"}"}
    properties:
      id: {type: integer, format: int64}
      lastId: {type: integer}
      dataId: {type: string}
      group: {type: string}
      tenant: {type: string, description: The namespace. Empty means `public`.}
      appName: {type: string}
      opType: {type: string, description: "`I` (created), `U` (updated) or `D` (deleted). Spaces can follow."}
      publishType: {type: string, description: Either `formal` or `gray`.}
      grayName: {type: string}
      srcIp: {type: string}
      srcUser: {type: string}
      createdTime: {type: string}
      lastModifiedTime: {type: string}
      message: {type: string, nullable: true}
      originalContent: {type: string}
      originalMd5: {type: string}
      originalEncryptedDataKey: {type: string}
      originalExtInfo: {type: string}
      originalAppName: {type: string, description: Only with `withVersion`.}
      updatedAppName: {type: string, description: Only with `withVersion`.}
      updatedContent: {type: string}
      updatedMd5: {type: string}
      updatedEncryptedDataKey: {type: string}
      updateExtInfo: {type: string}
    nullable: true
