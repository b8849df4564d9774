# The review of configurations, and their drafts.
parameters:
  exemptUsers: {type: string, description: "Up to 100 users who publish without a review, separated by commas."}
  exemptGroups:
    type: string
    description: "Up to 100 groups of configurations that need no review, separated by commas."
  state: {type: string, enum: [open, all], default: open, description: Whether closed drafts are listed too.}
  action:
    type: string
    enum: [publish, rollout, remove]
    default: publish
    description: What happens after the approval.
  content: {type: string, description: "The proposed text. Required, except for a removal."}
  publishAt:
    type: integer
    format: int64
    description: "When to publish, in milliseconds since 1970 and within 366 days. 0 means on approval."
  publishIn: {type: string, description: "When to publish, as a duration such as `45m`. Overrides `publishAt`."}
  betaIps:
    type: string
    description: "Proposes a beta version for the clients at these addresses, separated by commas."
  grayName: {type: string, description: "The gray version to remove, with `action=remove`."}
  beta: {type: boolean, description: A removal refuses it. Use `grayName=beta`.}
  id: {type: integer, format: int64, example: 1, description: The number of the draft.}
  digest: {type: string, description: The `digest` that `compareDraft` returned. Required unless `ifVersion` has it.}
  reason: {type: string, description: "Why the draft is rejected, in up to 256 characters."}

schemas:
  ReviewChange:
    type: object
    required: [done]
    properties:
      done: {type: boolean}
      warnings: {type: array, items: {type: string}, description: Only if exempt names have no effect.}
    example: {done: true, warnings: [there is no user ci]}

operations:
  - routes:
      GET /nacre/admin/review: listReviews
    returns: {$ref: ReviewList}

  - routes:
      PUT /nacre/admin/review: enableReview
    description: Replaces both lists of exemptions. The status is 409 if authentication is off.
    parameters: [namespaceId, exemptUsers, exemptGroups, ifVersion]
    returns: {$ref: ReviewChange}

  - routes:
      DELETE /nacre/admin/review: disableReview
    parameters: [namespaceId, ifVersion]
    returns: {$ref: ReviewChange}

  - routes:
      GET /nacre/admin/drafts: listDrafts
    parameters: [state, configScope, group.forGroupName, tenant.noConfig]
    returns: {$ref: DraftList}

  - routes:
      POST /nacre/admin/drafts: submitDraft
    description: >-
      Details that the draft omits stay unchanged. A new gray version doesn't inherit those of the formal one. The
      status is 400 if the draft changes nothing, if the namespace has no review, or if `betaIps` is only a header or is
      part of a removal. It is 409 if `ifVersion` or `casMd5` is wrong, or if authentication is off.
    parameters: [configKeyAdmin, action, content, message.config, publishAt, publishIn, type.config, betaIps,
                 tag.configWrite, grayName, casMd5.config, force.config, configDetails, configAliases, beta,
                 grayRuleExp.refused, grayMatchRuleExp.refused, ifVersion]
    returns: {$ref: Draft}

  - routes:
      GET /nacre/admin/drafts/comparison: compareDraft
    description: >-
      The caller must be allowed to read the configuration.
    parameters: [id!]
    returns: {$ref: DraftComparison}

  - routes:
      POST /nacre/admin/drafts/approve: approveDraft
    description: >-
      Without a time, the one in the draft applies. The caller must be allowed to write the configuration, and must not
      be the author. The status is 404 for an unknown draft, and 409 for an outdated or closed draft or a wrong digest.
    parameters: [id!, digest, ifVersion, publishAt, publishIn]
    returns: {$ref: Draft}

  - routes:
      POST /nacre/admin/drafts/reject: rejectDraft
    description: The caller must be allowed to write the configuration, and must not be the author.
    parameters: [id!, reason, ifVersion.unversioned]
    returns: {$ref: Draft}

  - routes:
      POST /nacre/admin/drafts/withdraw: withdrawDraft
    parameters: [id!, ifVersion.unversioned]
    returns: {$ref: Draft}
