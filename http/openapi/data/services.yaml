# Calls about one service and its clusters. Their schemas are in service_schemas.yaml.
parameters:
  protectThreshold:
    type: number
    default: 0
    description: From 0 to 1. If at most this share of the instances is healthy, all are shown as healthy.
  protectThreshold.given:
    type: number
    example: 0.5
    description: From 0 to 1. If at most this share of the instances is healthy, all are shown as healthy.
  metadata: {type: string, description: "Its metadata, as a JSON object of strings or as `a=1,b=2`."}
  selector: {type: string, description: "A JSON object with the `type` `none`, or `label` and an `expression`."}
  ephemeral: {type: boolean, default: false, description: Whether the service is for ephemeral instances.}

  clusterSettings: [clusterName!, checkPort!, useInstancePort4Check!, healthChecker!, metadata]
  clusterName: {type: string, example: DEFAULT, description: The cluster.}
  checkPort: {type: integer, example: 80, description: The port that health checks connect to.}
  useInstancePort4Check: {type: boolean, example: true, description: Checks each instance's own port instead.}
  healthChecker:
    type: string
    example: '{"type":"NONE"}'
    description: How persistent instances are checked, as JSON with the schema `HealthChecker`.

operations:
  - routes:
      POST /v1/ns/service: createServiceV1
    description: >-
      You don't need this call to register instances. The new service is persistent, and refuses ephemeral instances.
    parameters: [serviceV1, protectThreshold, metadata, selector, ifVersion]
    returns: ok
  - routes:
      POST /v2/ns/service: createServiceV2
      POST /v3/admin/ns/service: createServiceV3
      POST /v3/console/ns/service: createServiceConsoleV3
    description: >-
      You don't need this call to register instances. Without `ephemeral=true`, the new service is persistent, and
      refuses ephemeral instances.
    parameters: [serviceV2, protectThreshold, metadata, selector, ephemeral, ifVersion]
    returns: ok
  - routes:
      PUT /v1/ns/service: updateServiceV1
    description: Omitted settings are reset, including the metadata.
    parameters: [serviceV1, protectThreshold.given!, metadata, selector, ifVersion]
    returns: ok
  - routes:
      PUT /v2/ns/service: updateServiceV2
      PUT /v3/admin/ns/service: updateServiceV3
      PUT /v3/console/ns/service: updateServiceConsoleV3
    description: Omitted settings are reset, including the metadata.
    parameters: [serviceV2, protectThreshold, metadata, selector, ifVersion]
    returns: ok
  - routes:
      DELETE /v1/ns/service: deleteServiceV1
    description: The service must have no instances.
    parameters: [serviceV1, ifVersion]
    returns: ok
  - routes:
      DELETE /v2/ns/service: deleteServiceV2
      DELETE /v3/admin/ns/service: deleteServiceV3
      DELETE /v3/console/ns/service: deleteServiceConsoleV3
    description: The service must have no instances.
    parameters: [serviceV2, ifVersion]
    returns: ok
  - routes:
      PUT /v1/ns/cluster: updateServiceClusterV1
    parameters: [serviceV1, clusterSettings, ifVersion]
    returns: ok
  - routes:
      PUT /v3/admin/ns/cluster: updateServiceClusterV3
      PUT /v3/console/ns/service/cluster: updateServiceClusterConsoleV3
    parameters: [serviceV2, clusterSettings, ifVersion]
    returns: ok

  - routes:
      GET /v1/ns/service: getServiceV1
    parameters: [serviceV1]
    returns: {$ref: ServiceV1}
  - routes:
      GET /v1/ns/catalog/service: getCatalogServiceV1
    parameters: [serviceV1]
    returns: {$ref: CatalogService}
  - routes:
      GET /v2/ns/service: getServiceV2
      GET /v3/admin/ns/service: getServiceV3
      GET /v3/console/ns/service: getServiceConsoleV3
    parameters: [serviceV2, withVersion]
    returns: {$ref: Service}
  - routes:
      GET /v1/ns/service/selector/types: listSelectorTypesV1
    envelope: RestResult
    returns: {type: array, items: {type: string}}
    example: [none, label]
  - routes:
      GET /v3/admin/ns/service/selector/types: listSelectorTypesV3
      GET /v3/console/ns/service/selector/types: listSelectorTypesConsoleV3
    returns: {type: array, items: {type: string}}
    example: [none, label]
