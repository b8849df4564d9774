# Reviews and drafts.
schemas:
  ReviewList:
    type: object
    properties:
      namespaces:
        type: array
        description: Those that require a review, and in which the caller has a permission.
        items:
          type: object
          properties:
            namespaceId: {type: string}
            version: {type: string, description: For `ifVersion`.}
            exemptUsers:
              type: array
              items: {type: string}
              description: Only administrators see other users than themselves.
            exemptGroups: {type: array, items: {type: string}}
      nodes: {$ref: NodeAnswers}
    example: {namespaces: [{namespaceId: prod, version: "225737f22335", exemptUsers: [ci], exemptGroups: [logs]}]}
  DraftList:
    type: object
    properties:
      drafts: {type: array, items: {$ref: Draft}, description: Newest first.}
      nodes: {$ref: NodeAnswers}
    example:
      {drafts: [{id: 5, state: pending, dataId: app.yaml, groupName: DEFAULT_GROUP, namespaceId: prod, action: remove,
       gray: "", author: alice, own: false, message: longer timeout, submittedAt: 1799427776797,
       changedAt: 1799427776797, outdated: false, publishAt: null, approvedBy: null, closedBy: null, reason: null}]}
  Draft:
    type: object
    properties:
      id: {type: integer, format: int64}
      state:
        type: string
        description: "`pending`, `scheduled`, `published`, `rejected`, `withdrawn` or `failed`. The first two are open."
      namespaceId: {type: string}
      groupName: {type: string}
      dataId: {type: string}
      action: {type: string, description: "`publish` or `remove`."}
      gray: {type: string, description: "The gray version that it changes, `(rollout)` for a rollout, or empty."}
      author: {type: string}
      own: {type: boolean, description: Whether the caller is the author.}
      message: {type: string}
      submittedAt: {type: integer, format: int64, description: Milliseconds since 1970.}
      changedAt: {type: integer, format: int64, description: Milliseconds since 1970.}
      outdated: {type: boolean, description: "The draft is open, and its base version has changed."}
      publishAt: {type: integer, format: int64, nullable: true, description: Null if the approval publishes it.}
      approvedBy: {type: string, nullable: true}
      closedBy: {type: string, nullable: true}
      reason: {type: string, nullable: true, description: Why it was rejected or has failed.}
    example:
      {id: 1, state: pending, dataId: app.yaml, groupName: DEFAULT_GROUP, namespaceId: prod, action: publish, gray: "",
       author: alice, own: true, message: longer timeout, submittedAt: 1799427776765, changedAt: 1799427776765,
       outdated: false, publishAt: null, approvedBy: null, closedBy: null, reason: null}
  DraftComparison:
    type: object
    description: The fields of a `Draft`, and what an approver needs to see.
    properties:
      id: {type: integer, format: int64}
      state: {type: string}
      namespaceId: {type: string}
      groupName: {type: string}
      dataId: {type: string}
      action: {type: string}
      gray: {type: string}
      author: {type: string}
      own: {type: boolean}
      message: {type: string}
      submittedAt: {type: integer, format: int64}
      changedAt: {type: integer, format: int64}
      outdated: {type: boolean}
      publishAt: {type: integer, format: int64, nullable: true}
      approvedBy: {type: string, nullable: true}
      closedBy: {type: string, nullable: true}
      reason: {type: string, nullable: true}
      digest: {type: string, description: Send it with the approval.}
      baseChanged: {type: boolean, description: "Like `outdated`, but also for closed drafts."}
      current: {$ref: DraftVersion}
      formal: {$ref: DraftVersion}
      proposed: {$ref: DraftVersion}
      check:
        type: object
        nullable: true
        description: As in `checkConfig`. Null unless the draft is open and has a content.
        properties:
          format: {type: string, nullable: true}
          byType: {type: boolean}
          checked: {type: boolean}
          broken: {type: boolean}
          line: {type: integer, nullable: true}
          column: {type: integer, nullable: true}
          reason: {type: string, nullable: true}
          refuses: {type: boolean}
          message: {type: string, nullable: true}
      nodes: {$ref: NodeAnswers}
    example:
      {id: 1, state: pending, dataId: app.yaml, groupName: DEFAULT_GROUP, namespaceId: prod, action: publish, gray: "",
       author: alice, own: false, message: longer timeout, submittedAt: 1799427776765, changedAt: 1799427776765,
       outdated: false, publishAt: null, approvedBy: null, closedBy: null, reason: null,
       digest: "41213452d3629ee6f741c9f49bfd7560", baseChanged: false, current: {content: "timeout: 2s",
       md5: "48aba017ad150205e5be8a58977a70bb", clients: "", encryptedDataKey: "", details: {type: yaml}},
       proposed: {content: "timeout: 3s", clients: "", encryptedDataKey: "", details: {type: yaml}},
       check: {format: yaml, byType: false, checked: true, broken: false, line: null, column: null, reason: null,
       refuses: false, message: null}}
  DraftVersion:
    type: object
    nullable: true
    description: >-
      `current` is the version that the draft replaces, or null. For the removal of a configuration that has only gray
      versions, it is the oldest. If it is a gray version, `formal` is the version for all clients. `proposed` is null
      for a removal, and once the draft is published.
    properties:
      content: {type: string}
      md5: {type: string, description: Absent in `proposed`.}
      clients: {type: string, description: "The addresses or the tag of a gray version, or empty."}
      encryptedDataKey: {type: string}
      details: {type: object, additionalProperties: {type: string}, description: Such as `type` and `desc`.}
