# Parameters and schemas that several topics about services use.
parameters:
  serviceV1: [serviceName.grouped!, groupName, namespaceId]
  serviceV2: [serviceName!, groupName, namespaceId]
  serviceWithGroup: [serviceName.full!, namespaceId]
  serviceName.full: {type: string, example: DEFAULT_GROUP@@shop, description: "The service, as `group@@name`."}
  service.only: {type: string, description: "Only this service, as `name` or `group@@name`."}
  namespaceId.only: {type: string, description: "Only this namespace. Without it, all of them."}
  namespaceId.scope:
    type: string
    description: The ID of the namespace. Omitting it means `public` with `service`, and otherwise all namespaces.
  clusterName.instance: {type: string, default: DEFAULT, description: The cluster of the instance.}
  healthyOnly.instances: {type: boolean, default: false, description: Leaves out unhealthy instances.}
  requiredServicePage: [pageNo.services!, pageSize.services!]
  pageNo.services: {type: integer, example: 1, description: "The page, counted from 1."}
  pageSize.services: {type: integer, example: 100, description: The number of items per page.}

schemas:
  NamingMetadata: {type: object, additionalProperties: {type: string}}
