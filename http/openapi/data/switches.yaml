# Switches and metrics of services.
parameters:
  entry: {type: string, example: pushEnabled, description: The name of the switch.}
  value: {type: string, example: "true", description: Its new value.}
  debug: {type: boolean, default: false, description: "Changes only this node, until a switch changes on all nodes."}
  onlyStatus: {type: boolean, default: true, description: Leaves out the numbers.}
  detail: {type: boolean, default: false, description: Adds the average and the longest time of a push.}
  reset: {type: boolean, default: false, description: Clears the counters after reading them.}

operations:
  - routes:
      GET /v1/ns/operator/switches: getSwitchesV1
      GET /v1/ns/ops/switches: getOpsSwitchesV1
      GET /v2/ns/operator/switches: getSwitchesV2
      GET /v2/ns/ops/switches: getOpsSwitchesV2
      GET /v3/admin/ns/ops/switches: getSwitchesV3
    returns: {type: object}
  - routes:
      PUT /v1/ns/operator/switches: setSwitchV1
      PUT /v1/ns/ops/switches: setOpsSwitchV1
      PUT /v2/ns/operator/switches: setSwitchV2
      PUT /v2/ns/ops/switches: setOpsSwitchV2
      PUT /v3/admin/ns/ops/switches: setSwitchV3
    parameters: [entry!, value!, debug, ifVersion.unversioned]
    returns: ok
  - routes:
      GET /v1/ns/operator/metrics: getNamingMetricsV1
      GET /v1/ns/ops/metrics: getOpsNamingMetricsV1
      GET /v2/ns/operator/metrics: getNamingMetricsV2
      GET /v2/ns/ops/metrics: getOpsNamingMetricsV2
      GET /v3/admin/ns/ops/metrics: getNamingMetricsV3
    parameters: [onlyStatus]
    returns: {type: object}
    example: {status: UP}
  - routes:
      GET /v1/ns/operator/push/state: getPushStateV1
      GET /v1/ns/ops/push/state: getOpsPushStateV1
    parameters: [detail, reset]
    returns: {type: object}
  - routes:
      GET /v1/ns/operator/distro/client: getResponsibleNodeV1
      GET /v1/ns/ops/distro/client: getOpsResponsibleNodeV1
      GET /v3/admin/ns/client/distro: getResponsibleNodeV3
    parameters: [ip!, port!]
    returns: {type: object}
