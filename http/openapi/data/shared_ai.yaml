# What prompts, skills and AgentSpecs have in common.
parameters:
  pageSize.ai: {type: integer, default: 100, description: "The number of items per page, up to 500."}
  aiPage: [pageNo, pageSize.ai]
  version.served: {type: string, description: "An online version. Without it, `label` selects one."}
  label.served: {type: string, description: "Selects the version with this label. Without it, the latest."}
  md5.served: {type: string, description: "The MD5 of an earlier answer. If it still applies, the status is 304."}
  servedVersion: [version.served, label.served]
  version.submitted: {type: string, description: "The version of the draft. Any other version is refused."}
  ifVersion.submitted:
    type: string
    description: >-
      The `digest` that `GET …/version` has returned with the draft. If the draft or the latest version has changed
      since, the status is 409. A namespace with a review requires it.
  digest.submitted: {type: string, description: Another name for `ifVersion`.}
  submission: [version.submitted, updateLatestLabel, ifVersion.submitted, digest.submitted]
  ifVersion.removed:
    type: string
    description: >-
      For a draft, its `digest`. For the whole resource, its latest version, or `none`. With another value, nothing
      changes, and the status is 409.
  version.refused: {type: string, hidden: true, description: "Refused, because the call deletes all versions."}
  version.switched: {type: string, description: "The version to change. Without it, the call sets `enable`."}
  scope.switched:
    type: string
    description: "With the kind (`prompt`, `skill` or `agentspec`), the call sets `enable` and ignores `version`."
  replacement:
    type: string
    description: Only for `offline`. An online version that gets all labels of `version`, including `latest`.
  onlineSwitch: [version.switched, scope.switched, replacement, ifVersion.label]
  updateLatestLabel: {type: boolean, default: true, description: Moves the label `latest` to this version.}
  labels.versions:
    type: string
    example: "{}"
    description: >-
      A JSON object with up to 50 labels and their versions, as in `{"stable":"1.0.0"}`. No label can point to a
      draft. The label `latest` only changes if the object has it.
  label.changed: {type: string, example: stable, description: The name of the label.}
  ifVersion.label:
    type: string
    description: >-
      The version that the label (by default `latest`) must point to, or `none`. Otherwise, nothing changes, and the
      status is 409.
  bizTags.stored: {type: string, description: "Tags, as a JSON array or separated by commas."}
  commitMsg: {type: string, description: What has changed in this version.}

  # Only skills and AgentSpecs.
  search.partial: {type: string, default: blur, description: "With `accurate`, the whole name must match."}
  bizTag: {type: string, description: Only those whose tags contain this text.}
  scope.listed: {type: string, description: "With `PRIVATE`, the page is empty, because all are public."}
  owner: {type: string, description: "With any value, the page is empty, because nacre has no owners."}
  overwrite.draft:
    type: boolean
    default: false
    description: "Replaces the files of an existing draft, which keeps its version. Otherwise, that gets 409."
  online.upload:
    type: boolean
    default: false
    description: Puts the version online as the latest in the same step, and returns its number. A draft stays unchanged.
  scope.public:
    type: string
    example: PUBLIC
    description: Only `PUBLIC` is accepted. Permissions decide who may read.
