# What operators set for instances.
parameters:
  limit: {type: integer, default: 1000, description: "How many overrides to return, at most 10000."}
  target: [service.changed, everywhere, namespaceId.scope, instance!, cluster]
  service.changed: {type: string, description: "The service, as `name` or `group@@name`. Needed without `everywhere`."}
  instance: {type: string, example: "10.0.0.1:8080", description: "`ip:port`, or an address for all of its ports."}
  cluster: {type: string, description: Only instances of this cluster.}
  weight: {type: number, description: "The new weight, from 0 to 10000. The registered one removes this part."}
  metadata: {type: string, description: "Replaces the metadata part, as a JSON object of strings. `{}` removes it."}
  reason: {type: string, description: "A note of at most 256 bytes. Each reason has its own offline entry."}
  reason.entry: {type: string, description: "With `part=offline`: the reason of the entry."}
  part:
    type: string
    enum: [offline, online, weight, metadata]
    description: Removes only this part, unless the request has a value for it.
  release.ignored: {type: boolean, hidden: true, description: Has no effect here.}
  release:
    type: boolean
    default: false
    description: "With `enabled=false` and an end: all parts that are not newer end with this entry."
  for: {type: string, description: "Ends the changed parts after this time, such as `15m` or `7d`. At most `366d`."}
  until: {type: integer, format: int64, description: "Instead of `for`: the end, in milliseconds since 1970."}
  groupName.scope:
    type: string
    description: The group. Omitting it means `DEFAULT_GROUP` with `service`, and all groups with `everywhere`.
  everywhere: {type: boolean, default: false, description: Changes all services that have the instance.}
  enabled:
    type: boolean
    description: >-
      False sets the offline entry of this reason. True ends all entries, and adds the part `online` if the client has
      disabled itself.
  preview: {type: boolean, default: false, description: Only reports what would change. It needs no majority.}

schemas:
  OverrideList:
    type: object
    properties:
      overrides: {type: array, items: {$ref: ListedOverride}}
      found: {type: integer, description: The total of all pages.}
      nodes: {$ref: NodeAnswers}
    example:
      {overrides: [{namespaceId: public, service: DEFAULT_GROUP@@shop, instance: "10.0.3.14:8080:DEFAULT",
       enabled: false, weight: 1.0, metadata: {}, setBy: nacos@10.0.0.1, setAt: 1799427776725, reason: new disk,
       until: 1799434976722, parts: [{part: offline, version: "46c12b28fcdd", setBy: nacos@10.0.0.1,
       setAt: 1799427776725, reason: new disk, until: 1799434976722}], holdsUntil: null}], found: 1}
  ListedOverride:
    type: object
    description: >-
      Times are in milliseconds since 1970. The other fields summarize `parts`. Reason and end are those of the offline
      entry that lasts longest, or else of the newest part.
    properties:
      namespaceId: {type: string}
      service: {type: string, description: As `group@@name`.}
      instance: {type: string, description: "As `ip:port:cluster`."}
      enabled: {type: boolean}
      weight: {type: number}
      metadata: {$ref: NamingMetadata}
      setBy: {type: string}
      setAt: {type: integer, format: int64}
      reason: {type: string}
      until: {type: integer, format: int64, nullable: true, description: Null if it has no end.}
      holdsUntil:
        type: integer
        format: int64
        nullable: true
        description: >-
          When an override without an end expires because its instance is missing. Null if the instance may exist. The
          countdown starts over whenever the node can't be sure that the instance is gone: while it waits for clients
          after its start, or while a member is silent.
      parts: {type: array, items: {$ref: OverridePart}}
  OverridePart:
    type: object
    description: Times are in milliseconds since 1970.
    required: [part, reason, until, setBy, setAt, version]
    properties:
      part:
        type: string
        description: >-
          `offline`, `weight`, `metadata`, or `online`, which overrules a client that has disabled itself. An `offline`
          part wins over it.
      weight: {type: number}
      metadata: {$ref: NamingMetadata}
      reason: {type: string}
      until:
        type: integer
        format: int64
        nullable: true
        description: >-
          Null if it has no end. A part with an end survives restarts of the instance, and expires on all nodes at that
          time.
      setBy: {type: string}
      setAt: {type: integer, format: int64}
      release: {type: boolean, description: All parts that are not newer end with this one.}
      version: {type: string, description: For `ifVersion`.}
  OverrideReport:
    type: object
    required: [preview, until, services]
    properties:
      preview: {type: boolean}
      until: {type: integer, format: int64, nullable: true, description: "The end, in milliseconds since 1970."}
      lastsMs: {type: integer, format: int64, description: Only with `for`.}
      services:
        type: array
        description: Omits services in which everything is already as requested.
        items: {$ref: OverriddenService}
    example:
      {preview: false, until: 1799434976722, lastsMs: 7200000, services: [{namespaceId: public,
       service: DEFAULT_GROUP@@shop, instances: ["10.0.3.14:8080:DEFAULT"], availableBefore: 2, availableAfter: 1,
       usableAfter: 1, protectThreshold: 0.0, reachesProtection: false, subscribers: 0, keepsOverride: true,
       undo: [{instance: "10.0.3.14:8080", cluster: DEFAULT, part: offline, reason: new disk,
       ifVersion: "46c12b28fcdd"}]}]}
  OverriddenService:
    type: object
    properties:
      namespaceId: {type: string}
      service: {type: string, description: As `group@@name`.}
      instances: {type: array, items: {type: string}, description: "The changed instances, as `ip:port:cluster`."}
      availableBefore:
        type: integer
        description: >-
          The usable instances. If there are none, it counts the unhealthy ones that the protection threshold shows as
          healthy.
      availableAfter:
        type: integer
        description: The same afterwards. Unhealthy instances count only if none was usable before.
      usableAfter:
        type: integer
        description: >-
          The usable instances afterwards, including those of sites that are not stale. If the change takes instances
          out of service, this field and `availableAfter` leave out the gRPC clients of a silent node.
      protectThreshold: {type: number}
      reachesProtection: {type: boolean, description: Whether consumers also get unhealthy instances afterwards.}
      subscribers: {type: integer, description: Only those of this node.}
      keepsOverride: {type: boolean, description: False if the call only removes overrides.}
      staysOffline: {type: boolean, description: An earlier override keeps an instance offline.}
      removedEnd: {type: integer, format: int64, description: The end of a replaced part that no longer applies.}
      setAt: {type: integer, format: int64, description: "Only in a preview: when these overrides were last set, or 0."}
      undo:
        type: array
        description: One step for each changed part. Missing in a preview.
        items: {$ref: OverrideUndo}
  OverrideUndo:
    type: object
    description: The parameters that restore one part. It has the part's earlier values if the part existed.
    properties:
      namespaceId: {type: string, description: Only in a request.}
      service: {type: string, description: "Only in a request, as `group@@name`."}
      instance: {type: string}
      cluster: {type: string}
      part: {type: string}
      enabled: {type: boolean}
      weight: {type: number}
      metadata: {type: string, description: A JSON object of strings.}
      reason: {type: string}
      until: {type: integer, format: int64}
      release: {type: boolean}
      ifVersion: {type: string, description: "The version of the part after the change, or `none`."}

operations:
  - routes:
      GET /nacre/admin/overrides: listOverrides
    parameters: [service.only, offset, limit, groupName, namespaceId.scope]
    returns: {$ref: OverrideList}
  - routes:
      PUT /nacre/admin/overrides: setOverrides
    description: >-
      Needs at least one of `enabled`, `weight` and `metadata`. Each changes only its own part, which gets the `reason`
      and the end of the request. The caller must be allowed to write all services that the request covers. With
      `ifVersion`, a part that somebody has added since is a conflict only if the change would replace it. If the
      instance is not registered and its override has an end, that override stays unchanged, unless the request has
      `for` or `enabled=true`.
    parameters: [target, enabled, weight, metadata, reason, for, preview, groupName.scope, until, release, ifVersion,
                 part]
    returns: {$ref: OverrideReport}
  - routes:
      DELETE /nacre/admin/overrides: removeOverrides
    description: >-
      With `part` and a value for it, this call sets that value, as `PUT` does. So an entry of `undo` works with both.
    parameters: [target, preview, groupName.scope, part, reason.entry, ifVersion, enabled, weight, metadata, for, until,
                 release]
    returns: {$ref: OverrideReport}
  - routes:
      POST /nacre/admin/overrides/undo: undoOverrides
    description: >-
      The parameters are those of the change. The body has the entries of its `undo` lists, each with its service.
      If one of their parts has changed since, the status is 409, and nothing changes.
    parameters: [service.changed, everywhere, namespaceId.scope, preview, groupName.scope, release.ignored,
                 ifVersion.unversioned]
    body:
      application/json:
        schema: {type: array, maxItems: 5000, items: {$ref: OverrideUndo}}
        example: [{namespaceId: public, service: DEFAULT_GROUP@@shop, instance: "10.0.0.1:8080", cluster: DEFAULT}]
    returns: {type: object, properties: {changed: {type: integer, description: The steps that had an effect.}}}
    example: {changed: 1}
