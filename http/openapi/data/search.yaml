# The search, the latest changes, and explanations.
parameters:
  text: {type: string, example: shop, description: "A part of a name or an address. Exact matches come first."}
  limit.matches: {type: integer, default: 10, description: "How many matches to return, from 1 to 100."}
  limit.changes: {type: integer, default: 20, description: "How many changes to return, at most 500."}
  address: {type: string, description: "Only changes that came from this IP address, or concern its instances."}
  instance: {type: string, description: "`ip:port`, or an address for all of its ports."}

schemas:
  SearchMatches:
    type: object
    properties:
      found:
        type: array
        items: {$ref: SearchMatch}
        description: Exact matches come first, and then names that start with the text.
      nodes: {$ref: NodeAnswers}
    example: {found: [{kind: service, namespaceId: public, groupName: DEFAULT_GROUP, name: shop, instances: 4}]}
  SearchMatch:
    type: object
    properties:
      kind: {type: string, description: "`service`, `configuration`, `address` or `namespace`."}
      namespaceId: {type: string, description: Absent for an address.}
      groupName: {type: string, description: Of a service or configuration.}
      name: {type: string, description: Of a service or namespace.}
      instances: {type: integer, description: The instances of a service.}
      dataId: {type: string, description: Of a configuration.}
      type: {type: string, description: The format of a configuration.}
      address: {type: string, description: The IP address or host name of instances or gRPC clients.}
      services: {type: integer, description: The services that have an instance at this address.}
      removed: {type: boolean, description: Only for an address that only the node's history still has.}
  LatestChanges:
    type: object
    properties:
      changes: {type: array, items: {$ref: LatestChange}, description: Newest first.}
      nodes: {$ref: NodeAnswers}
    example:
      {changes: [{at: 1799427780898, by: alice@10.0.0.7, kind: configuration, what: created, namespaceId: public,
       groupName: shared, name: common.yaml, change: 7, gray: ""}]}
  LatestChange:
    type: object
    properties:
      at: {type: integer, format: int64, description: Milliseconds since 1970.}
      by: {type: string, description: "The user and the address, such as `alice@10.0.0.7`, or only the address."}
      kind: {type: string, description: "`service` or `configuration`."}
      what:
        type: string
        description: >-
          For an instance: `offline`, `online`, `weight` or `metadata`. For a service: `created`, `deleted` or
          `settings`. For a configuration: `created`, `published` or `removed`.
      namespaceId: {type: string}
      groupName: {type: string}
      name: {type: string, description: "The name of the service, or the data ID."}
      instance: {type: string, description: "As `ip:port`, if an instance has changed."}
      reason:
        type: string
        description: The note of an override that still applies, or of a change of an AI resource.
      until: {type: integer, format: int64, description: The end of an override that still applies.}
      change: {type: integer, format: int64, description: The number in the history of the configuration.}
      gray: {type: string, description: "The name of the gray version of a configuration, or empty."}
      approvedBy: {type: string, description: Only if a draft was approved.}

operations:
  - routes:
      GET /nacre/admin/search: searchNames
    description: >-
      If `text` has a dot or a colon, or matches no name, the call also searches the addresses of instances and gRPC
      clients. It includes services and addresses that only the node's history still has.
    parameters: [text!, namespaceId.only, limit.matches]
    returns: {$ref: SearchMatches}
  - routes:
      GET /nacre/admin/changes: listLatestChanges
    description: Covers the last 1,000 changes of services and the last 1,000 changes of configurations.
    parameters: [limit.changes, address, namespaceId.only]
    returns: {$ref: LatestChanges}
  - routes:
      GET /nacre/admin/why: explainInstances
    description: >-
      Needs `service`, `instance` or both. The status is 404 if no node knows or remembers the service or instance.
    parameters: [service.only, instance, groupName, namespaceId.scope]
    returns: {$ref: Explanation}
