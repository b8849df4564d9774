# Parameters that several topics about configurations use.
parameters:
  namespaceId.config: {type: string, description: The ID of the namespace. Empty means `public`.}
  namespaceId.forTenant: {type: string, description: Another name for `tenant`.}
  tenant.forNamespaceId: {type: string, description: Another name for `namespaceId`.}
  groupName.config: {type: string, example: DEFAULT_GROUP, description: The group of the configuration.}
  groupName.forGroup: {type: string, description: Another name for `group`.}
  group.forGroupName: {type: string, description: "Replaces `groupName`, even if it is empty."}
  configAliases: [group.forGroupName, tenant.forNamespaceId]
  configNamespace: [namespaceId.config, tenant.forNamespaceId]
  configKeyV1: [dataId!, group!, tenant, groupName.forGroup, namespaceId.forTenant]
  configKeyV2: [dataId!, group!, configNamespace, groupName.forGroup]
  configKeyV3: [dataId!, groupName.config!, namespaceId.config, configAliases]
  configKeyAdmin: [namespaceId.config, groupName.config!, dataId!]

  # Calls about a whole namespace read these along with it.
  tenant.noConfig: {type: string, hidden: true, description: Has no effect here.}
  dataId.noConfig: {type: string, hidden: true, description: Has no effect here.}
  group.noConfig: {type: string, hidden: true, description: Has no effect here.}
  groupName.noConfig: {type: string, hidden: true, description: Has no effect here.}
  configNamesIgnored: [dataId.noConfig, group.noConfig, groupName.noConfig]

  namespaceId.configOnly: {type: string, description: "Only those in this namespace. Without it, those in all."}
  groupName.configOnly: {type: string, description: Only those in this group.}
  dataId.configOnly: {type: string, description: Only those for configurations with this name.}
  configScope: [namespaceId.configOnly, groupName.configOnly, dataId.configOnly]

  content.config: {type: string, example: "timeout: 30", description: The text of the configuration.}
  type.config: {type: string, description: "The format, such as `text`, `yaml`, `json`, `xml` or `properties`."}
  appName.config: {type: string, description: The application that the configuration belongs to.}
  desc.config: {type: string, description: A description for people.}
  config_tags.config: {type: string, description: "Keywords for searches, separated by commas."}
  configTags.config: {type: string, description: "Keywords for searches, separated by commas."}
  configTags.alias: {type: string, hidden: true, description: Another name for `config_tags`.}
  use.config: {type: string, description: A note on what the configuration is for.}
  effect.config: {type: string, description: A note on what a change affects.}
  schema.config: {type: string, description: A note on the structure of the content. It is only stored.}
  encryptedDataKey.config: {type: string, description: "The encrypted key, if the client has encrypted the content.
    Without it, a stored key is erased."}
  configDetails: [appName.config, desc.config, config_tags.config, use.config, effect.config, schema.config,
                  encryptedDataKey.config]
  message.config: {type: string, description: Why the change is made. The history shows it.}
  force.config:
    type: boolean
    default: false
    description: Accepts a content with a syntax error, or plain text in place of an encrypted content.
  srcUser.config: {type: string, description: "The author for the history, if nobody is logged in.
    `src_user` is another name for it."}
  src_user.config: {type: string, hidden: true, description: Another name for `srcUser`.}
  configAuthor: [srcUser.config, src_user.config]
  casMd5.configHeader:
    type: string
    in: header
    description: Makes the change only if the configuration has this MD5 or doesn't exist. Works only as a header.
  casMd5.config:
    type: string
    description: Makes the change only if the present content has this MD5. Can also be a header.
  betaIps.configHeader:
    type: string
    in: header
    description: "Makes it the beta version for the clients at these comma-separated addresses. In a form, it is
      ignored, and all clients get the content."
  tag.configWrite: {type: string, description: Changes only the version for clients with this tag.}
  Vipserver-Tag:
    type: string
    in: header
    description: "The tag of the client, which gets the version for this tag if there is one."
  configVersion: [content.config!, type.config, configDetails, configTags.alias, message.config, force.config,
                  configAuthor, casMd5.configHeader, ifVersion]
  configPublish: [configVersion, tag.configWrite, betaIps.configHeader]
  grayRuleExp.refused: {type: string, description: "Must be empty, because this call can't select clients by labels."}
  grayMatchRuleExp.refused: {type: string, description: "Must be empty, like `grayRuleExp`."}

  search.configs:
    type: string
    description: "With `blur`, a `*` in names stands for any text. `accurate` compares whole names."
  dataId.configSearch: {type: string, description: Only configurations whose name matches.}
  groupName.configSearch: {type: string, description: Only configurations whose group matches.}
  appName.configSearch: {type: string, description: Searches only for configurations of this application.}
  configTags.configSearch: {type: string, description: "Searches for any of these keywords, separated by commas."}
  config_tags.configSearch: {type: string, hidden: true, description: Another name for `configTags`.}
  type.configSearch: {type: string, description: "Searches for any of these formats, separated by commas."}
  types.configSearch: {type: string, description: Another name for `type`.}
  configDetail: {type: string, description: "Searches for contents that match this pattern, such as `*timeout*`."}
  config_detail: {type: string, hidden: true, description: Another name for `configDetail`.}
  configFilters: [appName.configSearch, configTags.configSearch, config_tags.configSearch, type.configSearch,
                  types.configSearch, configDetail, config_detail]
  configSearch: [namespaceId.config, dataId.configSearch, groupName.configSearch, search.configs, configFilters,
                 configAliases]
  ids.configExport: {type: string, description: "Exports only the configurations with these IDs, separated by commas."}

  targetNamespaceId:
    type: string
    in: query
    description: The namespace that an import or a clone writes to. It overrides `namespaceId`.
  namespace.configTarget: {type: string, in: query, description: Another name for `targetNamespaceId`.}
  policy.configs:
    type: string
    in: query
    enum: [ABORT, SKIP, OVERWRITE]
    default: ABORT
    description: What an import or a clone does when it meets an existing configuration.
  preview.configs:
    type: boolean
    default: false
    in: query
    description: "Makes an import or a clone return its plan and a `digest`, and change nothing.
      In v3 and below `/nacre`, it needs a majority of the nodes. A plain publish ignores it, and publishes."
  digest.configs:
    type: string
    in: query
    description: The `digest` of a preview. The status is 409 if the plan has changed since.
  ifVersion.plan:
    type: string
    in: query
    description: "Like `digest`, with the conflict of other calls with `ifVersion`. The report then has `changeData`."
  configCopy: [targetNamespaceId, namespace.configTarget, policy.configs, preview.configs, digest.configs]
  configTransfer: [configCopy, ifVersion.plan]
