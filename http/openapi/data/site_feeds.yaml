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
  skipMissing:
    type: boolean
    default: false
    description: "Marks contents that the node lacks, instead of stopping at them."

operations:
  - routes:
      GET /nacre/sites/services: getServiceFeed
    parameters: [match, cursor]
  - routes:
      GET /nacre/sites/standby: getStandbyFeed
    parameters: [namespace, store]
  - routes:
      GET /nacre/sites/configs: getConfigFeed
    parameters: [group, consistency]
  - routes:
      GET /nacre/sites/configs/versions: getConfigVersionFeed
    parameters: [namespaceId, groupName, dataId, skipMissing, consistency]
