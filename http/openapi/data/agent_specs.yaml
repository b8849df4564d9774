# AgentSpecs.
parameters:
  name: {type: string, example: reviewer, description: The name of the AgentSpec.}
  agentSpecName: {type: string, example: reviewer, description: The name of the AgentSpec.}
  agentSpec: [agentSpecName!, namespaceId]
  agentSpecName.filter: {type: string, description: Only AgentSpecs whose name contains this text.}
  version: {type: string, example: 0.0.1, description: The version.}
  file: {type: string, format: binary, description: "A ZIP archive with `manifest.json`, at its top or in one folder."}
  targetVersion: {type: string, hidden: true, description: The versions of AgentSpecs are only counted.}

operations:
  - routes:
      GET /v3/client/ai/agentspecs: getAgentSpecClientV3
    description: >-
      The headers `X-Nacos-AgentSpec-Md5` and `X-Nacos-AgentSpec-Resolved-Version` identify the version. An unknown
      label selects the latest version.
    parameters: [name!, namespaceId, servedVersion, md5.served]
    returns: {type: object}
    responses:
      "304": {description: The client already has this version.}

  - routes:
      GET /v3/admin/ai/agentspecs/list: listAgentSpecsV3
      GET /v3/console/ai/agentspecs/list: listAgentSpecsConsoleV3
    parameters: [namespaceId, agentSpecName.filter, search.partial, bizTag, scope.listed, owner, aiPage]
    returns: {type: object}

  - routes:
      GET /v3/admin/ai/agentspecs: getAgentSpecV3
      GET /v3/console/ai/agentspecs: getAgentSpecConsoleV3
    parameters: [agentSpec]
    returns: {type: object}

  - routes:
      GET /v3/admin/ai/agentspecs/version: getAgentSpecVersionV3
      GET /v3/console/ai/agentspecs/version: getAgentSpecVersionConsoleV3
    parameters: [agentSpec, version!]
    returns: {type: object}

  - routes:
      POST /v3/admin/ai/agentspecs/upload: uploadAgentSpecV3
      POST /v3/console/ai/agentspecs/upload: uploadAgentSpecConsoleV3
    parameters: [file!, namespaceId, overwrite.draft, online.upload, targetVersion, commitMsg, ifVersion.unversioned]
    returns: {type: string, description: The name in the archive.}

  - routes:
      POST /v3/admin/ai/agentspecs/submit: submitAgentSpecV3
      POST /v3/console/ai/agentspecs/submit: submitAgentSpecConsoleV3
    description: Clients get the version at once. Nothing is scanned.
    parameters: [agentSpec, submission]
    returns: {type: string, description: The version that is now online.}

  - routes:
      POST /v3/admin/ai/agentspecs/publish: publishAgentSpecV3
      POST /v3/console/ai/agentspecs/publish: publishAgentSpecConsoleV3
      POST /v3/admin/ai/agentspecs/force-publish: forcePublishAgentSpecV3
      POST /v3/console/ai/agentspecs/force-publish: forcePublishAgentSpecConsoleV3
    parameters: [agentSpec, version!, updateLatestLabel, ifVersion.label]
    returns: ok

  - routes:
      POST /v3/admin/ai/agentspecs/offline: takeAgentSpecOfflineV3
      POST /v3/console/ai/agentspecs/offline: takeAgentSpecOfflineConsoleV3
      POST /v3/admin/ai/agentspecs/online: putAgentSpecOnlineV3
      POST /v3/console/ai/agentspecs/online: putAgentSpecOnlineConsoleV3
    parameters: [agentSpec, onlineSwitch]
    returns: ok

  - routes:
      PUT /v3/admin/ai/agentspecs/labels: setAgentSpecLabelsV3
      PUT /v3/console/ai/agentspecs/labels: setAgentSpecLabelsConsoleV3
    parameters: [agentSpec, labels.versions!, ifVersion.unversioned]
    returns: ok

  - routes:
      PUT /v3/admin/ai/agentspecs/label: setAgentSpecLabelV3
      PUT /v3/console/ai/agentspecs/label: setAgentSpecLabelConsoleV3
    parameters: [agentSpec, label.changed!, version!, ifVersion.label]
    returns: {type: boolean, example: true}

  - routes:
      DELETE /v3/admin/ai/agentspecs/label: deleteAgentSpecLabelV3
      DELETE /v3/console/ai/agentspecs/label: deleteAgentSpecLabelConsoleV3
    parameters: [agentSpec, label.changed!, ifVersion.label]
    returns: {type: boolean, example: true}

  - routes:
      PUT /v3/admin/ai/agentspecs/biz-tags: setAgentSpecTagsV3
      PUT /v3/console/ai/agentspecs/biz-tags: setAgentSpecTagsConsoleV3
    parameters: [agentSpec, bizTags.stored, ifVersion.unversioned]
    returns: ok

  - routes:
      PUT /v3/admin/ai/agentspecs/scope: setAgentSpecScopeV3
      PUT /v3/console/ai/agentspecs/scope: setAgentSpecScopeConsoleV3
    parameters: [agentSpec, scope.public!, ifVersion.unversioned]
    returns: ok

  - routes:
      DELETE /v3/admin/ai/agentspecs/draft: deleteAgentSpecDraftV3
      DELETE /v3/console/ai/agentspecs/draft: deleteAgentSpecDraftConsoleV3
      DELETE /v3/admin/ai/agentspecs: deleteAgentSpecV3
      DELETE /v3/console/ai/agentspecs: deleteAgentSpecConsoleV3
    description: Refuses a request with a `version`.
    parameters: [agentSpec, version.refused, ifVersion.removed]
    returns: ok
