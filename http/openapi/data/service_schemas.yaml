# A service and its clusters, as each version of the API shows them.
schemas:
  Service:
    type: object
    required: [serviceName, groupName, clusterMap]
    properties:
      namespace: {type: string, description: Only in v2.}
      namespaceId: {type: string, description: Only in v3.}
      serviceName: {type: string}
      groupName: {type: string}
      clusterMap: {type: object, additionalProperties: {$ref: ServiceCluster}}
      metadata: {$ref: NamingMetadata}
      protectThreshold: {type: number}
      selector: {$ref: ServiceSelector}
      ephemeral: {type: boolean}
      version: {type: string, description: Only with `withVersion`. `none` if no settings are stored.}
    example:
      serviceName: shop
      groupName: DEFAULT_GROUP
      clusterMap: {DEFAULT: {clusterName: DEFAULT, healthChecker: {type: TCP}, metadata: {}, hosts: null}}
      metadata: {}
      protectThreshold: 0
      selector: {type: none, contextType: NONE}
      ephemeral: true
  ServiceCluster:
    type: object
    properties:
      clusterName: {type: string}
      healthChecker: {$ref: HealthChecker}
      healthyCheckPort: {type: integer, description: Only in v3.}
      useInstancePortForCheck: {type: boolean, description: Only in v3.}
      metadata: {$ref: NamingMetadata}
      hosts: {type: array, nullable: true, items: {$ref: Instance}, description: Only with `withInstances`.}
  ServiceSelector:
    type: object
    required: [type]
    properties:
      type: {type: string, description: "`none` or `label`."}
      labels: {type: array, items: {type: string}}
      expression: {type: string}
      contextType: {type: string}
  HealthChecker:
    type: object
    required: [type]
    properties:
      type: {type: string, description: "`TCP`, `HTTP`, `MYSQL` or `NONE`."}
      path: {type: string, description: For HTTP.}
      headers: {type: string, description: "For HTTP: more request headers, as in `X-Check:1|Accept:*/*`."}
      expectedResponseCode: {type: integer, description: For HTTP.}
      user: {type: string, description: For MySQL.}
      pwd: {type: string, description: For MySQL. Responses mask it. Sending the mask back keeps the stored one.}
      cmd: {type: string, description: For MySQL.}

  ServiceV1:
    type: object
    required: [name, groupName]
    properties:
      namespaceId: {type: string, description: Not in the catalog.}
      groupName: {type: string}
      name: {type: string}
      protectThreshold: {type: number}
      metadata: {$ref: NamingMetadata}
      selector: {$ref: ServiceSelector}
      clusters: {type: array, items: {$ref: ServiceClusterV1}, description: Not in the catalog.}
    example:
      namespaceId: public
      groupName: DEFAULT_GROUP
      name: shop
      protectThreshold: 0
      metadata: {}
      selector: {type: none, contextType: NONE}
      clusters: [{name: DEFAULT, healthChecker: {type: TCP}, metadata: {}}]
  ServiceClusterV1:
    type: object
    description: Only the catalog has the optional fields.
    required: [name, healthChecker, metadata]
    properties:
      serviceName: {type: string}
      name: {type: string}
      healthChecker: {$ref: HealthChecker}
      defaultPort: {type: integer}
      defaultCheckPort: {type: integer}
      useIPPort4Check: {type: boolean}
      metadata: {$ref: NamingMetadata}
  CatalogService:
    type: object
    required: [service, clusters]
    properties:
      service: {$ref: ServiceV1}
      clusters: {type: array, items: {$ref: ServiceClusterV1}}
    example:
      service: {name: shop, groupName: DEFAULT_GROUP, protectThreshold: 0, metadata: {}}
      clusters: [{name: DEFAULT, healthChecker: {type: TCP}, defaultCheckPort: 80, useIPPort4Check: true, metadata: {}}]

  ServiceWithInstancesV1:
    type: object
    properties:
      namespace: {description: Always null.}
      serviceName: {type: string}
      groupName: {type: string}
      clusterMap: {type: object, additionalProperties: {$ref: ClusterWithInstancesV1}}
      metadata: {$ref: NamingMetadata}
      protectThreshold: {type: number}
      selector: {description: Always null.}
      ephemeral: {description: Always null.}
  ClusterWithInstancesV1:
    type: object
    properties:
      clusterName: {description: Always null.}
      healthChecker: {description: Always null.}
      metadata: {description: Always null.}
      hosts: {type: array, items: {$ref: CatalogInstanceV1}}
  CatalogInstanceV1:
    type: object
    properties:
      valid: {type: boolean, description: Whether it is healthy.}
      metadata: {$ref: NamingMetadata}
      port: {type: integer}
      ip: {type: string}
      weight: {type: number}
      enabled: {type: boolean}
