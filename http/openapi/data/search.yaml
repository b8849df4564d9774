# The search, the latest changes, and explanations.
parameters:
  text: {type: string, example: shop, description: "A part of a name or an address. Exact matches come first."}
  limit.matches: {type: integer, default: 10, description: "How many matches to return, from 1 to 100."}
  limit.changes: {type: integer, default: 20, description: "How many changes to return, at most 500."}
  address: {type: string, description: "Only changes that came from this IP address, or concern its instances."}
  instance: {type: string, description: "`ip:port`, or an address for all of its ports."}

operations:
  - routes:
      GET /nacre/admin/search: searchNames
    parameters: [text!, namespaceId.only, limit.matches]
    returns: {type: object}
    example: {found: [{kind: service, namespaceId: public, groupName: DEFAULT_GROUP, name: shop, instances: 1}]}
  - routes:
      GET /nacre/admin/changes: listLatestChanges
    parameters: [limit.changes, address, namespaceId.only]
    returns: {type: object}
  - routes:
      GET /nacre/admin/why: explainInstances
    description: Needs `service`, `instance` or both.
    parameters: [service.only, instance, groupName, namespaceId.scope]
    returns: {$ref: Explanation}
