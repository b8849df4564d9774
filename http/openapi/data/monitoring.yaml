# Charts, limits and Prometheus.
parameters:
  namespaceId: {type: string, in: path, example: public, description: The ID of the namespace.}
  service: {type: string, in: path, example: shop, description: "The name of the service, in any group."}

schemas:
  PrometheusTarget:
    type: object
    properties:
      targets: {type: array, items: {type: string}}
      labels: {type: object, additionalProperties: {type: string}}
    example: {targets: ["10.0.0.1:8080"], labels: {__meta_nacos_service: shop}}

operations:
  - routes:
      GET /nacre/admin/charts: getCharts
  - routes:
      GET /nacre/admin/limits: listLimits
  - routes:
      GET /actuator/prometheus: getPrometheusMetrics
    returns: text
  - routes:
      GET /prometheus: listPrometheusTargets
    returns: {type: array, items: {$ref: PrometheusTarget}}
  - routes:
      GET /prometheus/namespaceId/{namespaceId}: listPrometheusTargetsOfNamespace
    parameters: [namespaceId!]
    returns: {type: array, items: {$ref: PrometheusTarget}}
  - routes:
      GET /prometheus/namespaceId/{namespaceId}/service/{service}: listPrometheusTargetsOfService
    parameters: [namespaceId!, service!]
    returns: {type: array, items: {$ref: PrometheusTarget}}
