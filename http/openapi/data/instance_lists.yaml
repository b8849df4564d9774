# Calls that read instances.
parameters:
  clusters: {type: string, description: "Only these clusters, separated by commas."}
  clusterName.any: {type: string, description: "Only these clusters, separated by commas."}
  clusterName.one: {type: string, example: DEFAULT, description: The cluster.}
  clientIP: {type: string, description: The address at which an SDK receives changes by UDP.}
  udpPort: {type: integer, description: The port at which an SDK receives changes by UDP.}
  ip.push: {type: string, description: The address at which an SDK receives changes by UDP.}
  port.push: {type: integer, description: The port at which an SDK receives changes by UDP.}
  udpPort.starting: {type: integer, description: "With 0, a node that is warming up returns the list it has so far."}
  app: {type: string, description: "The caller's application, for the list of subscribers."}
  enabledOnly: {type: boolean, default: false, description: Leaves out instances that are offline.}
  key: {type: string, example: DEFAULT_GROUP@@shop, description: "The service, as `[namespace##]group@@name`."}
  key.path:
    type: string
    in: path
    example: DEFAULT_GROUP@@shop
    description: The service, as `[namespace##]group@@name`.

schemas:
  Instance:
    type: object
    required: [ip, port, weight, healthy, enabled, ephemeral, clusterName, serviceName, metadata]
    properties:
      instanceId: {type: string}
      ip: {type: string}
      port: {type: integer}
      weight: {type: number, description: "Its share of the calls. The string `NaN` if it was registered so."}
      healthy: {type: boolean}
      enabled: {type: boolean, description: Whether consumers get it.}
      ephemeral: {type: boolean, description: Whether it needs heartbeats or a connection to stay registered.}
      clusterName: {type: string}
      serviceName: {type: string, description: "As `group@@name`."}
      metadata: {$ref: NamingMetadata}
      instanceHeartBeatInterval: {type: integer, format: int64, description: Milliseconds between heartbeats.}
      instanceHeartBeatTimeOut: {type: integer, format: int64, description: Milliseconds until silence is unhealthy.}
      ipDeleteTimeout: {type: integer, format: int64, description: Milliseconds until silence removes it.}
      instanceIdGenerator: {type: string}
    example:
      {ip: 10.0.0.1, port: 8080, weight: 1, healthy: true, enabled: true, ephemeral: true, clusterName: DEFAULT,
       serviceName: DEFAULT_GROUP@@shop, metadata: {zone: a}}
  InstanceDetails:
    type: object
    required: [ip, port]
    properties:
      service: {type: string, description: Only in v1.}
      serviceName: {type: string, description: Only in v2.}
      ip: {type: string}
      port: {type: integer}
      clusterName: {type: string}
      weight: {type: number}
      healthy: {type: boolean}
      instanceId: {type: string, nullable: true}
      metadata: {$ref: NamingMetadata}
    example: {ip: 10.0.0.1, port: 8080, clusterName: DEFAULT, weight: 1, healthy: true, metadata: {zone: a}}
  InstanceList:
    type: object
    required: [name, hosts]
    properties:
      name: {type: string, description: "The service, as `group@@name`."}
      groupName: {type: string}
      clusters: {type: string}
      cacheMillis: {type: integer, format: int64, description: How long to wait before asking again.}
      hosts: {type: array, items: {$ref: Instance}}
      lastRefTime: {type: integer, format: int64, description: "The time of the list, in milliseconds since 1970."}
      checksum: {type: string}
      allIPs: {type: boolean}
      reachProtectionThreshold: {type: boolean, description: So few are healthy that all are shown as healthy.}
      valid: {type: boolean}
    example:
      name: DEFAULT_GROUP@@shop
      groupName: DEFAULT_GROUP
      clusters: ""
      cacheMillis: 10000
      hosts:
        - {ip: 10.0.0.1, port: 8080, weight: 1, healthy: true, enabled: true, ephemeral: true, clusterName: DEFAULT,
           serviceName: DEFAULT_GROUP@@shop, metadata: {zone: a}}
      lastRefTime: 1798842857000
      checksum: ""
      allIPs: false
      reachProtectionThreshold: false
      valid: true
  InstancePageV1:
    type: object
    required: [list, count]
    properties:
      list: {type: array, items: {$ref: Instance}}
      count: {type: integer, description: The total of all pages.}
    example:
      list:
        - {ip: 10.0.0.1, port: 8080, weight: 1, healthy: true, enabled: true, ephemeral: true, clusterName: DEFAULT,
           serviceName: DEFAULT_GROUP@@shop, metadata: {zone: a}}
      count: 1
  InstancePageV2:
    type: object
    required: [count]
    properties:
      instances: {type: array, items: {$ref: Instance}, description: Missing if the page is empty.}
      count: {type: integer, description: The total of all pages.}
    example:
      instances:
        - {ip: 10.0.0.1, port: 8080, weight: 1, healthy: true, enabled: true, ephemeral: true, clusterName: DEFAULT,
           serviceName: DEFAULT_GROUP@@shop, metadata: {zone: a}}
      count: 1
  InstanceHealthList:
    type: object
    required: [ips]
    properties:
      ips: {type: array, items: {type: string}, description: "Each as `ip:port_healthy`."}
    example: {ips: ["10.0.0.1:8080_true"]}
  InstancePageV3:
    type: object
    required: [totalCount, pageItems]
    properties:
      totalCount: {type: integer}
      pageNumber: {type: integer}
      pagesAvailable: {type: integer}
      pageItems: {type: array, items: {$ref: Instance}}
    example:
      totalCount: 1
      pageNumber: 1
      pagesAvailable: 1
      pageItems:
        - {ip: 10.0.0.1, port: 8080, weight: 1, healthy: true, enabled: true, ephemeral: true, clusterName: DEFAULT,
           serviceName: DEFAULT_GROUP@@shop, metadata: {zone: a}}

operations:
  - routes:
      GET /v1/ns/instance: getInstanceV1
    parameters: [serviceV1, ip!, port!, clusterName.instance]
    returns: {$ref: InstanceDetails}
  - routes:
      GET /v2/ns/instance: getInstanceV2
    parameters: [serviceV2, ip!, port!, clusterName.instance]
    returns: {$ref: InstanceDetails}
  - routes:
      GET /v3/admin/ns/instance: getInstanceV3
    parameters: [serviceV2, ip!, port!, clusterName.instance]
    returns: {$ref: Instance}

  - routes:
      GET /v1/ns/instance/list: listInstancesV1
    parameters: [serviceV1, clusters, healthyOnly.instances, clientIP, udpPort, app]
    returns: {$ref: InstanceList}
  - routes:
      GET /v2/ns/instance/list: listInstancesV2
    parameters: [serviceV2, clusterName.any, healthyOnly.instances, ip.push, port.push, app, udpPort.starting]
    returns: {$ref: InstanceList}
  - routes:
      GET /v3/client/ns/instance/list: listInstancesClientV3
    description: The list includes unhealthy instances, and is empty for an unknown service.
    parameters: [serviceV2, clusterName.any, udpPort.starting]
    returns: {type: array, items: {$ref: Instance}}
    example:
      - {ip: 10.0.0.1, port: 8080, weight: 1, healthy: true, enabled: true, ephemeral: true, clusterName: DEFAULT,
         serviceName: DEFAULT_GROUP@@shop, metadata: {zone: a}}
  - routes:
      GET /v3/admin/ns/instance/list: listInstancesV3
    parameters: [serviceV2, clusterName.any, healthyOnly.instances]
    returns: {type: array, items: {$ref: Instance}}
    example:
      - {ip: 10.0.0.1, port: 8080, weight: 1, healthy: true, enabled: true, ephemeral: true, clusterName: DEFAULT,
         serviceName: DEFAULT_GROUP@@shop, metadata: {zone: a}}
  - routes:
      GET /v3/console/ns/instance/list: listInstancesConsoleV3
    parameters: [serviceV2, clusterName.any, healthyOnly.instances, pageNo, pageSize]
    returns: {$ref: InstancePageV3}
  - routes:
      GET /v1/ns/catalog/instances: listCatalogInstancesV1
    parameters: [serviceV1, clusterName.one!, requiredServicePage]
    returns: {$ref: InstancePageV1}
  - routes:
      GET /v2/ns/catalog/instances: listCatalogInstancesV2
    parameters: [serviceName.grouped!, namespaceId, requiredServicePage, enabledOnly, healthyOnly.instances]
    returns: {$ref: InstancePageV2}

  - routes:
      GET /v1/ns/instance/statuses: listInstanceHealthV1
    parameters: [key!]
    returns: {$ref: InstanceHealthList}
  - routes:
      GET /v2/ns/instance/statuses/{key}: listInstanceHealthV2
    parameters: [key.path!]
    envelope: none
    returns: {$ref: InstanceHealthList}
