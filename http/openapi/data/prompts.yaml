# Prompts.
parameters:
  promptKey: {type: string, example: support, description: The name of the prompt.}
  prompt: [promptKey!, namespaceId]
  promptKey.filter: {type: string, description: Only prompts with this name.}
  search: {type: string, default: accurate, description: "With `blur`, a part of the name is enough."}
  bizTags.filter: {type: string, description: Only prompts whose tags contain this text.}
  version: {type: string, example: 1.0.0, description: "The version, as `x.y.z`."}
  targetVersion:
    type: string
    description: "The version, as `x.y.z`. Without it, the highest one with the next patch number, or 0.0.1."
  template: {type: string, example: "You answer questions about {{product}}.", description: The text of the prompt.}
  variables:
    type: string
    description: "A JSON array of objects with `name`, `defaultValue` and `description`."
  basedOnVersion: {type: string, description: "Not supported: without `template`, it gets 501."}
  content: [template!, variables, commitMsg]
  description: {type: string, description: What the prompt is for.}
  about: [description, bizTags.stored]

operations:
  - routes:
      GET /v3/client/ai/prompt: getPromptClientV3
    description: An unknown label selects the latest version.
    parameters: [prompt, servedVersion, md5.served]
    returns: {type: object}
    responses:
      "304": {description: The client already has this version.}

  - routes:
      GET /v3/admin/ai/prompt/list: listPromptsV3
      GET /v3/console/ai/prompt/list: listPromptsConsoleV3
    parameters: [namespaceId, promptKey.filter, search, bizTags.filter, aiPage]
    returns: {type: object}

  - routes:
      GET /v3/admin/ai/prompt/governance: getPromptGovernanceV3
      GET /v3/console/ai/prompt/governance: getPromptGovernanceConsoleV3
      GET /v3/admin/ai/prompt/metadata: getPromptMetadataV3
      GET /v3/console/ai/prompt/metadata: getPromptMetadataConsoleV3
    parameters: [prompt]
    returns: {type: object}

  - routes:
      GET /v3/admin/ai/prompt/versions: listPromptVersionsV3
      GET /v3/console/ai/prompt/versions: listPromptVersionsConsoleV3
    parameters: [prompt, aiPage]
    returns: {type: object}

  - routes:
      GET /v3/admin/ai/prompt/version: getPromptVersionV3
      GET /v3/console/ai/prompt/version: getPromptVersionConsoleV3
    parameters: [prompt, version!]
    returns: {type: object}

  - routes:
      GET /v3/admin/ai/prompt/detail: getPromptDetailV3
      GET /v3/console/ai/prompt/detail: getPromptDetailConsoleV3
    parameters: [prompt, servedVersion]
    returns: {type: object}

  - routes:
      POST /v3/admin/ai/prompt: addPromptVersionV3
      POST /v3/console/ai/prompt: addPromptVersionConsoleV3
    parameters: [prompt, version!, content, about, ifVersion.label]
    returns: {type: boolean, example: true}

  - routes:
      POST /v3/admin/ai/prompt/draft: createPromptDraftV3
      POST /v3/console/ai/prompt/draft: createPromptDraftConsoleV3
    description: A prompt has at most one draft. A second one gets 409.
    parameters: [prompt, targetVersion, content, basedOnVersion, about, ifVersion.label]
    returns: {type: string, description: The version of the draft.}

  - routes:
      PUT /v3/admin/ai/prompt/draft: updatePromptDraftV3
      PUT /v3/console/ai/prompt/draft: updatePromptDraftConsoleV3
    parameters: [prompt, content, ifVersion.unversioned]
    returns: ok

  - routes:
      POST /v3/admin/ai/prompt/submit: submitPromptV3
      POST /v3/console/ai/prompt/submit: submitPromptConsoleV3
    description: Clients get the version at once. Nothing is scanned.
    parameters: [prompt, submission]
    returns: {type: string, description: The version that is now online.}

  - routes:
      POST /v3/admin/ai/prompt/publish: publishPromptV3
      POST /v3/console/ai/prompt/publish: publishPromptConsoleV3
      POST /v3/admin/ai/prompt/force-publish: forcePublishPromptV3
      POST /v3/console/ai/prompt/force-publish: forcePublishPromptConsoleV3
    parameters: [prompt, version!, updateLatestLabel, ifVersion.label]
    returns: ok

  - routes:
      POST /v3/admin/ai/prompt/offline: takePromptOfflineV3
      POST /v3/console/ai/prompt/offline: takePromptOfflineConsoleV3
      POST /v3/admin/ai/prompt/online: putPromptOnlineV3
      POST /v3/console/ai/prompt/online: putPromptOnlineConsoleV3
    parameters: [prompt, onlineSwitch]
    returns: ok

  - routes:
      PUT /v3/admin/ai/prompt/labels: setPromptLabelsV3
      PUT /v3/console/ai/prompt/labels: setPromptLabelsConsoleV3
    parameters: [prompt, labels.versions!, ifVersion.unversioned]
    returns: ok

  - routes:
      PUT /v3/admin/ai/prompt/biz-tags: setPromptTagsV3
      PUT /v3/console/ai/prompt/biz-tags: setPromptTagsConsoleV3
    parameters: [prompt, bizTags.stored, ifVersion.unversioned]
    returns: ok

  - routes:
      PUT /v3/admin/ai/prompt/label: setPromptLabelV3
      PUT /v3/console/ai/prompt/label: setPromptLabelConsoleV3
    parameters: [prompt, label.changed!, version!, ifVersion.label]
    returns: {type: boolean, example: true}

  - routes:
      DELETE /v3/admin/ai/prompt/label: deletePromptLabelV3
      DELETE /v3/console/ai/prompt/label: deletePromptLabelConsoleV3
    parameters: [prompt, label.changed!, ifVersion.label]
    returns: {type: boolean, example: true}

  - routes:
      PUT /v3/admin/ai/prompt/description: setPromptDescriptionV3
      PUT /v3/console/ai/prompt/description: setPromptDescriptionConsoleV3
    parameters: [prompt, description, ifVersion.unversioned]
    returns: ok

  - routes:
      PUT /v3/admin/ai/prompt/metadata: setPromptMetadataV3
      PUT /v3/console/ai/prompt/metadata: setPromptMetadataConsoleV3
    parameters: [prompt, about, ifVersion.unversioned]
    returns: {type: boolean, example: true}

  - routes:
      DELETE /v3/admin/ai/prompt/draft: deletePromptDraftV3
      DELETE /v3/console/ai/prompt/draft: deletePromptDraftConsoleV3
    parameters: [prompt, ifVersion.removed]
    returns: ok

  - routes:
      DELETE /v3/admin/ai/prompt: deletePromptV3
      DELETE /v3/console/ai/prompt: deletePromptConsoleV3
    description: Refuses a request with a `version`.
    parameters: [prompt, version.refused, ifVersion.removed]
    returns: {type: boolean, example: true}
