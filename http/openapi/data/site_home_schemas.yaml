# The homes of groups.
schemas:
  HomePreview:
    type: object
    description: The top level repeats the fields of the first requested group.
    properties:
      groups: {type: array, items: {$ref: HomeComparison}}
      staying:
        type: array
        description: The groups that don't move with their namespace.
        items:
          type: object
          properties:
            groupName: {type: string}
            home: {type: string}
      groupName: {type: string}
      site: {type: string}
      home: {type: string}
      exists: {type: boolean}
      needsOwnRequest: {type: boolean}
      problem: {type: string}
      store: {type: string}
      digest: {type: string}
      isHome: {type: boolean}
      configurations: {type: integer}
      keepsChanges: {type: boolean}
      seenAt: {type: string}
      isReady: {type: boolean}
      endsLastMove: {type: boolean}
      refusal: {type: string}
      onlyThere: {$ref: ListedDataIds}
      different: {$ref: ListedDataIds}
      onlyHere: {$ref: ListedDataIds}
      lost: {$ref: ListedDataIds}
      nodes: {$ref: NodeAnswers}
    example:
      {groups: [{groupName: shared, site: east, home: here, exists: true, needsOwnRequest: true,
       store: "1957066381937059045", digest: d41d8cd98f00b204e9800998ecf8427e, isHome: true, configurations: 1,
       keepsChanges: false, seenAt: "0", isReady: false, endsLastMove: false, refusal: "", onlyThere: {count: 1,
       dataIds: [common.yaml]}, different: {count: 0, dataIds: []}, onlyHere: {count: 0, dataIds: []}, lost: {count: 0,
       dataIds: []}}], staying: []}
  HomeComparison:
    type: object
    description: The fields from `store` on are absent if `site` is `here`, or if there is a `problem`.
    properties:
      groupName: {type: string}
      site: {type: string, description: The site that the group was compared with.}
      home: {type: string, description: "The present home: a followed site, or `here`."}
      exists: {type: boolean, description: Whether either site knows the group.}
      needsOwnRequest: {type: boolean, description: Whether the move needs a call of `setHome` for this group.}
      problem: {type: string, description: Only if the other site can't be read.}
      store: {type: string, description: "The ID of the other site's data, for `setHome`."}
      digest: {type: string, description: For `setHome`.}
      isHome: {type: boolean, description: Whether the other site accepts changes of the group.}
      configurations: {type: integer, description: The configurations at the other site.}
      keepsChanges:
        type: boolean
        description: For `setHome`. False means that the other site's group replaces this one.
      seenAt: {type: string, description: For `setHome`.}
      isReady: {type: boolean, description: False while a copy is pending.}
      endsLastMove:
        type: boolean
        description: The other site has named this one as the home, and has not begun to copy yet.
      refusal: {type: string, description: "Why the move is not safe, or empty."}
      onlyThere: {$ref: ListedDataIds}
      different: {$ref: ListedDataIds}
      onlyHere: {$ref: ListedDataIds}
      lost: {$ref: ListedDataIds}
  ListedDataIds:
    type: object
    description: >-
      Configurations that only one site has, or that differ. `lost` are those with changes that only this site has.
      It is empty if `keepsChanges` is false.
    properties:
      count: {type: integer}
      dataIds: {type: array, items: {type: string}, description: The first 100.}
