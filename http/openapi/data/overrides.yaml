# What operators set for instances.
parameters:
  limit: {type: integer, default: 1000, description: "How many overrides to return, at most 10000."}
  target: [service.changed, everywhere, namespaceId.scope, instance!, cluster]
  service.changed: {type: string, description: "The service, as `name` or `group@@name`. Needed without `everywhere`."}
  instance: {type: string, example: "10.0.0.1:8080", description: "`ip:port`, or an address for all of its ports."}
  cluster: {type: string, description: Only instances of this cluster.}
  weight: {type: number, description: "The new weight, from 0 to 10000."}
  metadata: {type: string, description: "The metadata to set, as a JSON object of strings."}
  reason: {type: string, description: "A note for other operators, of at most 256 bytes."}
  for: {type: string, description: "Ends the override after this time, such as `15m` or `7d`. At most `366d`."}
  until: {type: integer, format: int64, description: "Instead of `for`: the end, in milliseconds since 1970."}
  groupName.scope:
    type: string
    description: The group. Omitting it means `DEFAULT_GROUP` with `service`, and all groups with `everywhere`.
  everywhere: {type: boolean, default: false, description: Changes all services that have the instance.}
  enabled: {type: boolean, description: "False takes the instance offline, and true brings it back."}
  preview: {type: boolean, default: false, description: Only reports what would change.}

schemas:
  OverrideList:
    type: object
    properties:
      overrides: {type: array, items: {$ref: ListedOverride}}
      found: {type: integer, description: The total of all pages.}
      nodes: {$ref: NodeAnswers}
  ListedOverride:
    type: object
    description: Times are in milliseconds since 1970.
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
        description: When it expires because its instance is missing. Null if the instance may exist.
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
  OverriddenService:
    type: object
    properties:
      namespaceId: {type: string}
      service: {type: string, description: As `group@@name`.}
      instances: {type: array, items: {type: string}, description: "The changed instances, as `ip:port:cluster`."}
      availableBefore:
        type: integer
        description: The usable instances or, if there are none, those that consumers call nevertheless.
      availableAfter: {type: integer}
      usableAfter: {type: integer}
      protectThreshold: {type: number}
      reachesProtection: {type: boolean, description: Whether consumers also get unhealthy instances afterwards.}
      subscribers: {type: integer, description: Only those of this node.}
      keepsOverride: {type: boolean, description: False if the call only removes overrides.}
      staysOffline: {type: boolean, description: An earlier override keeps an instance offline.}
      removedEnd: {type: integer, format: int64, description: The end of an earlier override that no longer applies.}
      setAt: {type: integer, format: int64, description: "Only in a preview: when these overrides were last set, or 0."}
      undo:
        type: array
        description: Missing in a preview, after a removal, and after a change of metadata.
        items: {$ref: OverrideUndo}
  OverrideUndo:
    type: object
    description: >-
      The parameters that restore the previous state. It has only `instance` and `cluster` if there was no override.
    properties:
      namespaceId: {type: string, description: Only in a request.}
      service: {type: string, description: "Only in a request, as `group@@name`."}
      instance: {type: string}
      cluster: {type: string}
      enabled: {type: boolean}
      weight: {type: number}
      reason: {type: string}
      until: {type: integer, format: int64}

operations:
  - routes:
      GET /nacre/admin/overrides: listOverrides
    parameters: [service.only, offset, limit, groupName, namespaceId.scope]
    returns: {$ref: OverrideList}
  - routes:
      PUT /nacre/admin/overrides: setOverrides
    description: Needs at least one of `enabled`, `weight` and `metadata`.
    parameters: [target, enabled, weight, metadata, reason, for, preview, groupName.scope, until]
    returns: {$ref: OverrideReport}
  - routes:
      DELETE /nacre/admin/overrides: removeOverrides
    parameters: [target, preview, groupName.scope]
    returns: {$ref: OverrideReport}
  - routes:
      POST /nacre/admin/overrides/undo: undoOverrides
    description: >-
      The parameters are those of the change. The body has the entries of its `undo` lists, each with its service.
    parameters: [service.changed, everywhere, namespaceId.scope, preview, groupName.scope]
    body:
      application/json:
        schema: {type: array, maxItems: 5000, items: {$ref: OverrideUndo}}
        example: [{namespaceId: public, service: DEFAULT_GROUP@@shop, instance: "10.0.0.1:8080", cluster: DEFAULT}]
    returns: {type: object, properties: {changed: {type: integer, description: The steps that had an effect.}}}
