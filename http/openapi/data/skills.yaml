# Skills.
parameters:
  name: {type: string, example: pdf-tools, description: The name of the skill.}
  skillName: {type: string, example: pdf-tools, description: The name of the skill.}
  skill: [skillName!, namespaceId]
  skillName.filter: {type: string, description: Only skills whose name contains this text.}
  version: {type: string, example: 1.0.0, description: The version.}
  query: {type: string, description: Only skills whose name or description contains this text.}
  tagsAll: {type: string, description: "Only skills with this tag. Repeat it for up to 32 tags."}
  file: {type: string, format: binary, description: "A ZIP archive with `SKILL.md`, at its top or in one folder."}
  targetVersion: {type: string, description: "The version, if the archive names none that is valid and unused."}
  dryRun: {type: boolean, default: false, description: Only counts them.}

operations:
  - routes:
      GET /v3/client/ai/skills: downloadSkillClientV3
    description: >-
      The headers `X-Nacos-Skill-Md5` and `X-Nacos-Skill-Resolved-Version` identify the version. An unknown label
      gets 404.
    parameters: [name!, namespaceId, servedVersion, md5.served]
    responses:
      "200":
        description: A ZIP archive with all files in a folder that has the name of the skill.
        content:
          application/zip: {schema: {type: string, format: binary}}
      "304": {description: The client already has this version.}

  - routes:
      GET /v3/client/ai/skills/search: searchSkillsClientV3
    parameters: [namespaceId, query, tagsAll, aiPage]
    returns: {type: object}

  - routes:
      GET /v3/admin/ai/skills/version/download: downloadSkillVersionV3
      GET /v3/console/ai/skills/version/download: downloadSkillVersionConsoleV3
    parameters: [skill, version!]
    responses:
      "200":
        description: A ZIP archive with all files in a folder that has the name of the skill.
        content:
          application/zip: {schema: {type: string, format: binary}}

  - routes:
      GET /v3/admin/ai/skills/list: listSkillsV3
      GET /v3/console/ai/skills/list: listSkillsConsoleV3
    parameters: [namespaceId, skillName.filter, search.partial, bizTag, scope.listed, owner, aiPage]
    returns: {type: object}

  - routes:
      GET /v3/admin/ai/skills: getSkillV3
      GET /v3/console/ai/skills: getSkillConsoleV3
    parameters: [skill]
    returns: {type: object}

  - routes:
      GET /v3/admin/ai/skills/version: getSkillVersionV3
      GET /v3/console/ai/skills/version: getSkillVersionConsoleV3
    parameters: [skill, version!]
    returns: {type: object}

  - routes:
      POST /v3/admin/ai/skills/upload: uploadSkillV3
      POST /v3/console/ai/skills/upload: uploadSkillConsoleV3
    parameters: [file!, namespaceId, overwrite.draft, online.upload, targetVersion, commitMsg, ifVersion.unversioned]
    returns: {type: string, description: The name in the archive.}

  - routes:
      POST /v3/admin/ai/skills/submit: submitSkillV3
      POST /v3/console/ai/skills/submit: submitSkillConsoleV3
    description: Clients get the version at once. Nothing is scanned.
    parameters: [skill, submission]
    returns: {type: string, description: The version that is now online.}

  - routes:
      POST /v3/admin/ai/skills/publish: publishSkillV3
      POST /v3/console/ai/skills/publish: publishSkillConsoleV3
      POST /v3/admin/ai/skills/force-publish: forcePublishSkillV3
      POST /v3/console/ai/skills/force-publish: forcePublishSkillConsoleV3
    parameters: [skill, version!, updateLatestLabel, ifVersion.label]
    returns: ok

  - routes:
      POST /v3/admin/ai/skills/offline: takeSkillOfflineV3
      POST /v3/console/ai/skills/offline: takeSkillOfflineConsoleV3
      POST /v3/admin/ai/skills/online: putSkillOnlineV3
      POST /v3/console/ai/skills/online: putSkillOnlineConsoleV3
    parameters: [skill, onlineSwitch]
    returns: ok

  - routes:
      PUT /v3/admin/ai/skills/labels: setSkillLabelsV3
      PUT /v3/console/ai/skills/labels: setSkillLabelsConsoleV3
    parameters: [skill, labels.versions!, ifVersion.unversioned]
    returns: ok

  - routes:
      PUT /v3/admin/ai/skills/label: setSkillLabelV3
      PUT /v3/console/ai/skills/label: setSkillLabelConsoleV3
    parameters: [skill, label.changed!, version!, ifVersion.label]
    returns: {type: boolean, example: true}

  - routes:
      DELETE /v3/admin/ai/skills/label: deleteSkillLabelV3
      DELETE /v3/console/ai/skills/label: deleteSkillLabelConsoleV3
    parameters: [skill, label.changed!, ifVersion.label]
    returns: {type: boolean, example: true}

  - routes:
      PUT /v3/admin/ai/skills/biz-tags: setSkillTagsV3
      PUT /v3/console/ai/skills/biz-tags: setSkillTagsConsoleV3
    parameters: [skill, bizTags.stored, ifVersion.unversioned]
    returns: ok

  - routes:
      PUT /v3/admin/ai/skills/scope: setSkillScopeV3
      PUT /v3/console/ai/skills/scope: setSkillScopeConsoleV3
    parameters: [skill, scope.public!, ifVersion.unversioned]
    returns: ok

  - routes:
      DELETE /v3/admin/ai/skills/draft: deleteSkillDraftV3
      DELETE /v3/console/ai/skills/draft: deleteSkillDraftConsoleV3
      DELETE /v3/admin/ai/skills: deleteSkillV3
      DELETE /v3/console/ai/skills: deleteSkillConsoleV3
    description: Refuses a request with a `version`.
    parameters: [skill, version.refused, ifVersion.removed]
    returns: ok

  - routes:
      DELETE /nacre/admin/ai/leftovers: deleteAiLeftovers
    description: Covers all namespaces, and changes nothing in Nacos.
    parameters: [dryRun]
    returns: {type: object, properties: {configurations: {type: integer}}, example: {configurations: 110}}
