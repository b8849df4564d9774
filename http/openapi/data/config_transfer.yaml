# Import, export and clone of configurations, and the import of SQL files.
parameters:
  file: {type: string, format: binary, description: "A ZIP archive, as an export makes it."}
  overwrite: {type: boolean, default: false, description: Replaces existing configurations that differ.}
  ifVersion.digest: {type: string, description: "Like `digest`, with the conflict of other calls with `ifVersion`."}
  folder: {type: string, example: "5f0c2a9e41b7", description: The ID of the folder.}
  namespaceId.folder: {type: string, default: public, description: The namespace.}
  afterGroup: {type: string, description: The group of the last row of the previous page.}
  afterDataId: {type: string, description: Its data ID.}
  overwrite.folder: {type: boolean, default: false, description: Also replaces changes by hand.}
  namespaceId.audited: {type: string, hidden: true, description: Only copied to the audit log.}
  tenant.audited: {type: string, hidden: true, description: Only copied to the audit log.}
  namespace.audited: {type: string, hidden: true, description: Only copied to the audit log.}
  policy.audited: {type: string, hidden: true, description: Only copied to the audit log.}

schemas:
  ConfigCopy:
    type: object
    properties:
      configId: {type: integer, format: int64, description: The `id` of the source.}
      targetDataId: {type: string, description: "The name of the copy, if it differs."}
      targetGroupName: {type: string, description: "The group of the copy, if it differs."}
      cfgId: {type: integer, format: int64, description: Another name for `configId`.}
      dataId: {type: string, description: Another name for `targetDataId`.}
      group: {type: string, description: Another name for `targetGroupName`.}
  ImportRequest:
    type: object
    properties:
      namespaces: {type: array, items: {$ref: ImportedNamespace}}
      configs: {type: array, items: {$ref: ImportedConfig}}
      users: {type: array, items: {$ref: ImportedUser}}
      permissions: {type: array, items: {$ref: ImportedPermission}}
  ImportedNamespace:
    type: object
    properties:
      id: {type: string}
      name: {type: string}
      description: {type: string}
  ImportedConfig:
    type: object
    properties:
      namespaceId: {type: string}
      groupName: {type: string}
      dataId: {type: string}
      content: {type: string}
      encryptedDataKey: {type: string}
      type: {type: string}
      appName: {type: string}
      desc: {type: string}
      config_tags: {type: string}
      use: {type: string}
      effect: {type: string}
      schema: {type: string}
      removed: {type: boolean, description: "For a folder: delete it."}
      seen: {type: string, description: "For a folder: the versions that it has recorded, separated by commas."}
  FolderListing:
    type: object
    properties:
      store: {type: string, description: The ID of this cluster's data.}
      configs:
        type: array
        description: Those that the caller may read, sorted by group and data ID.
        items:
          type: object
          properties:
            groupName: {type: string}
            dataId: {type: string}
            md5: {type: string}
            seen: {type: string, description: What a folder records of this version.}
            hasMark: {type: boolean, description: Whether this folder has written it.}
            leftOut: {type: string, description: "Why an export leaves it out, or empty."}
      more: {type: boolean, description: Whether another page may follow.}
    example:
      {store: "16016567039900013645", configs: [{groupName: DEFAULT_GROUP, dataId: app.yaml,
       md5: "64ffebf7bf0dd4a2ea09441207963897", seen: "7:64ffebf7bf0dd4a2ea09441207963897", hasMark: false,
       leftOut: ""}], more: false}
  ImportedUser:
    type: object
    properties:
      name: {type: string}
      passwordHash: {type: string}
      roles: {type: array, items: {type: string}}
  ImportedPermission:
    type: object
    properties:
      role: {type: string}
      resource: {type: string}
      action: {type: string}
  ImportReport:
    type: object
    properties:
      digest: {type: string, description: Identifies the plan. Send that of a preview with the import.}
      open: {type: boolean, description: Whether other machines can read the imported data without a login.}
      steps:
        type: array
        items:
          type: object
          properties:
            kind: {type: string, description: "`namespace`, `configuration`, `draft`, `user`, `role` or `permission`."}
            name: {type: string}
            of:
              type: string
              description: The namespace of a configuration, the user of a role, or the role of a permission.
            action: {type: string, description: "`add`, `replace`, `remove`, `keep`, `skip`, `refuse` or `fail`."}
            reason: {type: string, description: "The reason for the action, or empty."}
      notes: {type: array, items: {type: string}}
    example:
      {digest: "25972d0f5a4f237dc3622438254f00ff", open: false, steps: [{kind: namespace, name: staging, of: "",
       action: add, reason: ""}], notes: []}

operations:
  - routes:
      GET /v3/admin/cs/config/export: exportConfigsV3
      GET /v3/console/cs/config/export2: exportConfigsConsoleV3
    description: The filters apply only without `ids`.
    parameters: [ids.configExport, configSearch]
    responses:
      "200":
        description: A ZIP archive.
        content:
          application/octet-stream: {schema: {type: string, format: binary}}

  - routes:
      POST /v3/admin/cs/config/import: importConfigsV3
      POST /v3/console/cs/config/import: importConfigsConsoleV3
    description: A refused archive has the status 200 too, so check `code`, and `failData` in the report.
    parameters: [file!, configNamespace, configTransfer, configAuthor]
    returns: {type: object}

  - routes:
      POST /v3/admin/cs/config/clone: cloneConfigsV3
      POST /v3/console/cs/config/clone: cloneConfigsConsoleV3
    description: A refused clone can have the status 200 too, so check `code`, and `failData` in the report.
    parameters: [configNamespace, configTransfer, configAuthor]
    body:
      application/json:
        schema: {type: array, items: {$ref: ConfigCopy}}
        example: [{configId: 1, targetDataId: copy.yaml}]
    returns: {type: object}

  - routes:
      POST /nacre/admin/import: importData
    description: >-
      Only administrators can upload an SQL file. The command `nacre import` sends JSON, which needs the permission for
      each step. The status is 200 even if steps are refused or fail. It is 409 if the plan has changed since the
      preview with this `digest`. A request that exceeds a limit of time or memory gets 400, and changes nothing.
    parameters: [preview.configs, overwrite, force.config, digest.configs, ifVersion.digest, namespaceId.audited,
                 tenant.audited, namespace.audited, policy.audited]
    body:
      # With JSON first, the generated Java client doesn't compile.
      multipart/form-data:
        schema:
          type: object
          required: [file]
          properties:
            file: {type: string, format: binary, description: An SQL dump of the database of Nacos.}
      application/json:
        schema: {$ref: ImportRequest}
        example: {namespaces: [{id: staging, name: Staging, description: For tests}]}
    returns: {$ref: ImportReport}
  - routes:
      GET /nacre/admin/folder: listForFolder
    parameters: [folder!, namespaceId.folder, afterGroup, afterDataId, tenant.forNamespaceId, configNamesIgnored]
    returns: {$ref: FolderListing}
  - routes:
      POST /nacre/admin/folder: applyFolder
    description: >-
      Works like `importData`, with configurations only. It replaces only versions that the folder has written or
      seen, and submits drafts under a review.
    parameters: [folder!, message.config, preview.configs, overwrite.folder, force.config, digest.configs,
                 ifVersion.digest, namespaceId.audited, tenant.audited, namespace.audited, policy.audited]
    body:
      application/json:
        schema: {$ref: ImportRequest}
        example: {configs: [{namespaceId: public, groupName: DEFAULT_GROUP, dataId: folder.yaml, content: "a: 1"}]}
    returns: {$ref: ImportReport}
