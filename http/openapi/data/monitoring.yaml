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
  Charts:
    type: object
    properties:
      stepMs: {type: integer, format: int64, description: The time between two values.}
      endsAt: {type: integer, format: int64, description: The time of the last value.}
      series:
        type: array
        description: The last ten minutes.
        items:
          type: object
          properties:
            name:
              type: string
              description: >-
                `requests` and `failed-requests`: HTTP and gRPC requests per second, and the server errors among them.
                `slow-requests`: the p99 latency in ms, without long polls. `push`: the p99 time until a push is
                acknowledged, in ms. `changes`: changes per second that nodes exchange. `cpu`: percent of the available
                CPUs. `memory`: resident bytes. `grpc-clients`, `http-connections` and `instances`: counts.
            values:
              type: array
              items: {type: number, nullable: true}
              description: Oldest first. Unknown values are null.
      requests:
        type: array
        description: The most frequent requests of the last minute.
        items:
          type: object
          properties:
            name: {type: string}
            perSecond: {type: number}
            slowestMs: {type: number, description: Covers the current and the previous minute.}
      nodes: {$ref: NodeAnswers}
    example:
      {stepMs: 5000, endsAt: 1799427800000, series: [{name: requests, values: [2.197, 2.446]}],
       requests: [{name: GET /nacre/sites/services, perSecond: 1.804, slowestMs: 0.533}]}
  LimitList:
    type: object
    properties:
      limits: {type: array, items: {$ref: LimitUsage}}
      descriptorsScarce: {type: boolean, description: "File descriptors have run out, so new HTTP connections wait."}
      grpcPort:
        type: object
        description: Counts since the node's start.
        properties:
          accepted: {type: integer, format: int64, description: Accepted connections.}
          floods:
            type: integer
            format: int64
            description: Connections that were closed because they sent too many frames.
          broken:
            type: integer
            format: int64
            description: Connections that were closed because they sent invalid HTTP/2.
          late:
            type: integer
            format: int64
            description: Connections that were closed because they didn't start HTTP/2 in time.
          idle:
            type: integer
            format: int64
            description: Connections that were closed because they made no call for too long.
          stalled:
            type: integer
            format: int64
            description: Connections that were closed because the client didn't read.
          partialRefused:
            type: integer
            format: int64
            description: Calls that failed because incomplete messages used too much memory.
          answersUnasked:
            type: integer
            format: int64
            description: Ignored responses of clients that had received no request.
      threadsHeld:
        type: integer
        format: int64
        description: Requests and messages that have blocked a thread for 20 ms or more.
      threadsHeldLately:
        type: array
        description: The latest of them.
        items:
          type: object
          properties:
            at: {type: integer, format: int64, description: Milliseconds since 1970.}
            by: {type: string, description: The request or message. Empty unless the caller may read all namespaces.}
            ms: {type: integer, format: int64}
      nodes: {$ref: NodeAnswers}
    example:
      {limits: [{name: bytes of memory, key: nacre.limits.memory-bytes, max: 18954350592, use: 38285312, peak: 38285312,
       refused: 0}], descriptorsScarce: false, grpcPort: {accepted: 1, floods: 0, broken: 0, late: 0, idle: 0,
       stalled: 0, partialRefused: 0, answersUnasked: 0}, threadsHeld: 0, threadsHeldLately: []}
  LimitUsage:
    type: object
    properties:
      name: {type: string}
      key: {type: string, description: "The option that sets the limit, or empty."}
      max: {type: integer, format: int64, description: "0 means that there is no limit."}
      use: {type: integer, format: int64}
      peak: {type: integer, format: int64, description: "The highest use, if the node records it."}
      refused: {type: integer, format: int64, description: "The number of rejections, if the node counts them."}
      dropsOldest:
        type: boolean
        description: Only if the node makes room by itself, so that reaching the limit is harmless.
      largest:
        type: object
        description: The largest consumer, if it is known and the caller may see it.
        properties:
          who: {type: string, description: A service or an address.}
          use: {type: integer, format: int64}

operations:
  - routes:
      GET /nacre/admin/charts: getCharts
    returns: {$ref: Charts}
  - routes:
      GET /nacre/admin/limits: listLimits
    returns: {$ref: LimitList}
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
