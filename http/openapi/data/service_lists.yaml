# Lists of services and of their subscribers.
parameters:
  pageSize.names: {type: integer, default: 20, description: "The number of names per page, at most 500."}
  pageSize.subscribers: {type: integer, default: 1000, description: The number of subscribers per page.}
  expr: {type: string, description: A part of `group@@name`. `.*` matches any text.}
  serviceNameParam: {type: string, description: A part of the service's name. `.*` matches any text.}
  groupNameParam: {type: string, description: A part of the group. `.*` matches any text.}
  withInstances: {type: boolean, default: false, description: Returns the instances instead of their numbers.}
  hasIpCount: {type: boolean, default: false, description: Leaves out empty services. Ignored with `withInstances`.}
  ignoreEmptyService:
    type: boolean
    default: false
    description: Leaves out empty services. Ignored with `withInstances`.
  aggregation: {type: boolean, default: true, description: Includes the subscribers of the other nodes.}

schemas:
  ServiceNamesV1:
    type: object
    required: [count, doms]
    properties:
      count: {type: integer, description: The total of all pages.}
      doms: {type: array, items: {type: string}}
    example: {count: 1, doms: [shop]}
  ServiceNamesV2:
    type: object
    required: [count, services]
    properties:
      count: {type: integer, description: The total of all pages.}
      services: {type: array, items: {type: string}}
    example: {count: 1, services: [shop]}
  ServiceNamesByNamespace:
    type: object
    required: [count, services]
    properties:
      META-INF/services: {type: object, additionalProperties: {type: array, items: {type: string}}}
      services: {type: object, additionalProperties: {type: array, items: {type: string}}}
      count: {type: integer}
    example: {META-INF/services: {public: [DEFAULT_GROUP@@shop]}, services: {public: [DEFAULT_GROUP@@shop]}, count: 1}
  ListedService:
    type: object
    description: Has the fields up to `triggerFlag`, or with `withInstances` those of `Service`.
    required: [groupName]
    properties:
      name: {type: string}
      groupName: {type: string}
      clusterCount: {type: integer}
      ipCount: {type: integer, description: The number of instances.}
      healthyInstanceCount: {type: integer}
      triggerFlag: {type: string, description: "`true` if the protect threshold is reached."}
      namespaceId: {type: string}
      serviceName: {type: string}
      clusterMap: {type: object, additionalProperties: {$ref: ServiceCluster}}
      metadata: {$ref: NamingMetadata}
      protectThreshold: {type: number}
      selector: {$ref: ServiceSelector}
      ephemeral: {type: boolean}
  ServicePageV1:
    type: object
    required: [count, serviceList]
    properties:
      count: {type: integer, description: The total of all pages.}
      serviceList: {type: array, items: {$ref: ListedService}}
  ServiceCatalogV1:
    description: An array with `withInstances`, and otherwise an object.
    anyOf: [{$ref: ServicePageV1}, {type: array, items: {$ref: ServiceWithInstancesV1}}]
    example:
      count: 1
      serviceList:
        - {name: shop, groupName: DEFAULT_GROUP, clusterCount: 1, ipCount: 1, healthyInstanceCount: 1,
           triggerFlag: "false"}
  ServicePage:
    type: object
    required: [totalCount, pageItems]
    properties:
      totalCount: {type: integer}
      pageNumber: {type: integer}
      pagesAvailable: {type: integer}
      pageItems: {type: array, items: {$ref: ListedService}}
    example:
      totalCount: 1
      pageNumber: 1
      pagesAvailable: 1
      pageItems:
        - {name: shop, groupName: DEFAULT_GROUP, clusterCount: 1, ipCount: 1, healthyInstanceCount: 1,
           triggerFlag: "false"}

operations:
  - routes:
      GET /v1/ns/service/list: listServiceNamesV1
    parameters: [requiredServicePage, groupName, namespaceId]
    returns: {$ref: ServiceNamesV1}
  - routes:
      GET /v2/ns/service/list: listServiceNamesV2
    parameters: [pageNo, pageSize.names, groupName, namespaceId]
    returns: {$ref: ServiceNamesV2}
  - routes:
      GET /v1/ns/service/names: searchServiceNamesV1
    parameters: [expr, namespaceId.only]
    returns: {$ref: ServiceNamesByNamespace}
  - routes:
      GET /v1/ns/catalog/services: listServicesV1
    parameters: [requiredServicePage, namespaceId, serviceNameParam, groupNameParam, withInstances, hasIpCount]
    returns: {$ref: ServiceCatalogV1}
  - routes:
      GET /v3/admin/ns/service/list: listServicesV3
      GET /v3/console/ns/service/list: listServicesConsoleV3
    parameters: [pageNo, pageSize, namespaceId, serviceNameParam, groupNameParam, withInstances, ignoreEmptyService]
    returns: {$ref: ServicePage}

  - routes:
      GET /v1/ns/service/subscribers: listSubscribersV1
    description: For administrators, a part of the name is enough. `incomplete` lists nodes whose rows may be missing.
    parameters: [serviceV1, pageNo, pageSize.subscribers, aggregation]
    returns: {type: object}
  - routes:
      GET /v3/admin/ns/service/subscribers: listSubscribersV3
      GET /v3/console/ns/service/subscribers: listSubscribersConsoleV3
    description: The field `incomplete` lists nodes whose rows may be missing.
    parameters: [serviceV2, pageNo, pageSize, aggregation]
    returns: {type: object}
