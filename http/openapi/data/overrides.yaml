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

operations:
  - routes:
      GET /nacre/admin/overrides: listOverrides
    parameters: [service.only, offset, limit]
    unlisted: [groupName, namespaceId.scope]
    returns: {type: object}
  - routes:
      PUT /nacre/admin/overrides: setOverrides
    description: Needs at least one of `enabled`, `weight` and `metadata`.
    parameters: [target, enabled, weight, metadata, reason, for, preview]
    unlisted: [groupName.scope, until]
    listedAs: service or everywhere, namespaceId, instance, cluster, enabled, weight, metadata, reason, for, preview
    returns: {type: object}
  - routes:
      DELETE /nacre/admin/overrides: removeOverrides
    parameters: [target, preview]
    unlisted: [groupName.scope]
    listedAs: service or everywhere, namespaceId, instance, cluster, preview
    returns: {type: object}
