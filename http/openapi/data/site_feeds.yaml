# What other sites read.
parameters:
  match: {type: array, items: {type: string}, description: "Patterns of services, each as `namespace>>group>>name`."}
  cursor: {type: string, description: "The cursor of the previous answer. Without it, the feed starts over."}
  namespace: {type: array, items: {type: string}, description: The IDs of the namespaces.}
  store: {type: string, description: The ID of the data of the site that asks.}
  group:
    type: array
    items: {type: string}
    description: "Each as `namespace/group/digest`, and for a move also `/store`. Only groups that differ are listed."
  dataId: {type: array, items: {type: string}, description: The names of the configurations.}
  change: {type: integer, format: int64, description: The number of a change whose hash the answer should have.}
  skipMissing:
    type: boolean
    default: false
    description: "Marks contents that the node lacks, instead of stopping at them."

schemas:
  ServiceFeed:
    type: object
    properties:
      services: {type: array, items: {$ref: FeedService}}
      store: {type: string, description: The ID of this site's data.}
      evacuated: {type: boolean, description: Whether this site is evacuated.}
      needsLogin: {type: boolean, description: Whether this site requires a login.}
      justStarted: {type: boolean, description: The node may still lack instances.}
      fresh:
        type: boolean
        description: The feed starts over. After its last page, drop the lists that it has not named.
      more: {type: boolean, description: Whether another page follows.}
      cursor: {type: string, description: Send it with the next request.}
    example:
      {services: [{namespace: public, group: DEFAULT_GROUP, name: shop, instances: [{ip: "10.0.3.15", port: 8080,
       weight: 5.0, metadata: {a: b}}]}], store: "16016567039900013645", evacuated: false, needsLogin: true,
       justStarted: false, fresh: true, more: false, cursor: "1450799891666133036-10-10"}
  SiteLists:
    type: object
    description: If `loaded` is false, the other fields are absent.
    properties:
      loaded: {type: boolean, description: Whether this node has loaded the lists of the site.}
      services: {type: array, items: {$ref: FeedService}}
      ageMs: {type: integer, format: int64, description: The age of the copy.}
      stale: {type: boolean}
      evacuated: {type: boolean, description: Whether the site reports that it is evacuated.}
      fresh: {type: boolean, description: Whether this is the first page.}
      more: {type: boolean, description: Whether another page follows.}
      cursor: {type: string, description: Send it with the next request.}
      nodes: {$ref: NodeAnswers}
    example:
      {services: [{namespace: public, group: DEFAULT_GROUP, name: billing, instances: [{ip: "10.1.3.1", port: 8080,
       metadata: {nacre.site: east}}]}], loaded: true, ageMs: 221, stale: false, evacuated: false, fresh: true,
       more: false, cursor: "{\"namespace\":\"public\",\"group\":\"DEFAULT_GROUP\",\"name\":\"shop\",\"instances\":[]}"}
  FeedService:
    type: object
    properties:
      namespace: {type: string}
      group: {type: string}
      name: {type: string}
      instances:
        type: array
        description: Its usable instances.
        items:
          type: object
          properties:
            ip: {type: string}
            port: {type: integer}
            weight: {type: number, description: Absent if it is 1.}
            cluster: {type: string, description: Absent if it is `DEFAULT`.}
            ephemeral: {type: boolean, description: Absent if it is true.}
            id: {type: string, description: Absent if it has the default form.}
            metadata: {$ref: NamingMetadata}
      tooMany: {type: integer, description: "Only if the list is too long: its length. `instances` is then empty."}
  StandbyFeed:
    type: object
    properties:
      store: {type: string, description: The ID of this site's data.}
      needsLogin: {type: boolean, description: "If it is false, `token`, `tokenSeconds` and `users` are absent."}
      follows:
        type: object
        description: How this site follows the one that asks. Absent if it doesn't, or has never reached it.
        properties:
          name: {type: string}
          networks: {type: string}
          patterns: {type: array, items: {type: string}}
      token: {type: string, description: "An expired token, with which the other site checks that it has the same key."}
      tokenSeconds: {type: integer, format: int64, description: The lifetime of tokens.}
      users:
        type: array
        description: Those with permissions in the namespaces.
        items:
          type: object
          properties:
            name: {type: string}
            permissions: {type: array, items: {$ref: AccessPermission}}
      namespaces:
        type: array
        items:
          type: object
          properties:
            id: {type: string}
            readsAllGroups: {type: boolean, description: Whether the caller may read all its groups.}
            needsReview: {type: boolean}
            groups: {type: array, items: {$ref: FeedGroupName}}
      complete: {type: boolean, description: "False if users or groups were left out, because the answer is too large."}
    example:
      {store: "16016567039900013645", needsLogin: true, token: eyJhbGciOiJIUzI1NiJ9.e30.c2ln, tokenSeconds: 18000,
       users: [{name: nacos, permissions: [{resource: "public:*:*", action: rw}]}], namespaces: [{id: public,
       readsAllGroups: true, needsReview: false, groups: [{name: DEFAULT_GROUP, isHome: true}]}], complete: true}
  FeedGroupName:
    type: object
    properties:
      name: {type: string}
      isHome: {type: boolean}
  ConfigFeed:
    type: object
    properties:
      store: {type: string, description: The ID of this site's data.}
      lastChange: {type: string, description: The number of the last change of a configuration.}
      groups:
        type: array
        items: {$ref: FeedGroup}
        description: In the order of the request. Ask again for those that a long answer lacks.
    example:
      {store: "16016567039900013645", lastChange: "7", groups: [{isHome: true,
       configs: {app.yaml: "64ffebf7bf0dd4a2ea09441207963897", old.yaml: "8c4b2ac1058d69fa0d82b7db72d60567"}}]}
  FeedGroup:
    type: object
    properties:
      problem: {type: string, description: Replaces the other fields if the caller may not read the group.}
      isHome: {type: boolean}
      configs:
        type: object
        additionalProperties: {type: string}
        description: The hash of each data ID, or for `*` the names of the groups. Absent if the digests are equal.
      tookOverFromYou:
        type: string
        enum: [group, namespace]
        description: What has been moved here from the site whose `store` the request names. Absent if nothing has.
      move:
        type: object
        description: Only if the request names a `store`.
        properties:
          recordsMoves: {type: boolean}
          isLeaving: {type: boolean, description: "This site has named another home, and has not begun to copy yet."}
          namesYou: {type: boolean, description: This site has named the one that asks as the home.}
          hasCopiedYou: {type: boolean, description: "This site copies the one that asks, or did so earlier."}
          homeSince: {type: string, description: The number of the change at which this site became the home.}
          md5s:
            type: object
            additionalProperties: {type: string}
            description: The MD5 of each data ID. Only from a home whose group differs.
          startedWith:
            type: object
            additionalProperties: {type: string}
            description: The hashes at the time of `homeSince`. Only with `md5s`.
  ConfigVersionFeed:
    type: object
    properties:
      versions:
        type: array
        description: In the order of the request. Ask again for those that the answer lacks.
        items:
          type: object
          properties:
            dataId: {type: string}
            isMissing:
              type: boolean
              description: Only with `skipMissing`, if the node lacks the content. The other fields are then absent.
            exists: {type: boolean, description: "If it is false, the following fields are absent."}
            hash: {type: string, description: "Covers the content, the encrypted key and the details."}
            change: {type: string, description: The number of the change that has stored the content.}
            contentBase64: {type: string}
            encryptedDataKey: {type: string}
            user: {type: string}
            details: {type: object, additionalProperties: {type: string}}
      store: {type: string, description: The ID of this site's data.}
      lastChange: {type: string, description: The number of the last change of a configuration.}
      changeHash: {type: string, description: Identifies the requested `change`. Absent if the history lacks it.}
      isHome: {type: boolean}
    example:
      {versions: [{dataId: app.yaml, exists: true, hash: "64ffebf7bf0dd4a2ea09441207963897",
       contentBase64: dGltZW91dDogMXM=, encryptedDataKey: "", user: nacos, details: {type: yaml}}],
       store: "16016567039900013645", lastChange: "7", isHome: true}

operations:
  - routes:
      GET /nacre/sites/services: getServiceFeed
    parameters: [match, cursor]
    returns: {$ref: ServiceFeed}
  - routes:
      GET /nacre/sites/standby: getStandbyFeed
    parameters: [namespace, store]
    returns: {$ref: StandbyFeed}
  - routes:
      GET /nacre/sites/configs: getConfigFeed
    parameters: [group, consistency]
    returns: {$ref: ConfigFeed}
  - routes:
      GET /nacre/sites/configs/versions: getConfigVersionFeed
    parameters: [namespaceId, groupName, dataId, change, skipMissing, consistency]
    returns: {$ref: ConfigVersionFeed}
