# The result of explainInstances.
schemas:
  Explanation:
    type: object
    description: Times are in milliseconds since 1970, and services are written as `group@@name`.
    properties:
      instances: {type: array, items: {$ref: ExplainedInstance}}
      found: {type: integer, description: "All matching instances, of which the list has at most 1000."}
      services: {type: array, items: {$ref: ExplainedService}}
      hint:
        type: string
        description: Where to look for refused registrations. Only with authentication, and without instances.
      unloadedSites: {type: array, items: {type: string}, description: Followed sites whose lists are missing.}
      history: {type: array, items: {$ref: ExplainedEvent}, description: The events of all nodes.}
      missingNodes:
        type: array
        description: The nodes whose history is missing.
        items: {type: object, properties: {node: {type: string}, why: {type: string}}}
      nodes: {$ref: NodeAnswers}
    example:
      {instances: [{namespaceId: public, service: DEFAULT_GROUP@@shop, instance: "10.0.3.14:8080:DEFAULT",
       ephemeral: true, client: "10.0.3.14:8080#true", node: "10.0.0.2:8848", state: offline,
       why: "set by nacos@10.0.0.1: new disk", reported: {healthy: true, enabled: true, weight: 1.0, metadata: {}},
       override: {enabled: false, weight: 1.0, metadata: {}, setBy: nacos@10.0.0.1, setAt: 1799427776725,
       reason: new disk, until: 1799434976722, parts: [{part: offline, version: "46c12b28fcdd", setBy: nacos@10.0.0.1,
       setAt: 1799427776725, reason: new disk, until: 1799434976722}]}, consumers: null, dns: null, xds: null}],
       found: 1, services: [{namespaceId: public, service: DEFAULT_GROUP@@shop, protectThreshold: 0.0, ephemeral: true,
       metadata: {}, dns: null, xds: null}], unloadedSites: [], history: [{at: 1799427776631, namespaceId: public,
       service: DEFAULT_GROUP@@shop, what: registered, why: request, client: "10.0.3.14:8080#true",
       instances: ["10.0.3.14:8080"], by: nacos@10.0.0.1}], missingNodes: []}
  ExplainedEvent:
    type: object
    properties:
      at: {type: integer, format: int64}
      namespaceId: {type: string}
      service: {type: string}
      what: {type: string}
      why: {type: string, description: The `reason` of a `ServiceEvent`.}
      client: {type: string}
      instances: {type: array, items: {type: string}}
      by: {type: string}

  ExplainedInstance:
    type: object
    properties:
      namespaceId: {type: string}
      service: {type: string}
      instance: {type: string, description: "As `ip:port:cluster`."}
      ephemeral: {type: boolean}
      client: {type: string}
      version: {type: string, description: Only of a persistent instance. A change sends it as `ifVersion`.}
      node: {type: string, description: The node that decides whether the client is alive. Empty without a cluster.}
      state: {type: string, description: "`available`, `unweighted` (its weight is 0), `unhealthy` or `offline`."}
      why: {type: string}
      reported: {$ref: InstanceValues}
      override:
        type: object
        nullable: true
        description: What an operator has set, as in `listOverrides`.
        properties:
          enabled: {type: boolean}
          weight: {type: number}
          metadata: {$ref: NamingMetadata}
          setBy: {type: string}
          setAt: {type: integer, format: int64}
          reason: {type: string}
          until: {type: integer, format: int64, nullable: true}
          parts: {type: array, items: {$ref: OverridePart}}
      consumers: {$ref: InstanceValues}
      dns: {$ref: InstanceDiscovery}
      xds: {$ref: InstanceDiscovery}
  InstanceValues:
    type: object
    nullable: true
    description: What the client has reported, or what consumers get. Null if consumers don't get the instance.
    properties:
      healthy: {type: boolean}
      enabled: {type: boolean}
      weight: {type: number}
      metadata: {$ref: NamingMetadata}
  InstanceDiscovery:
    type: object
    nullable: true
    description: Null if the protocol is disabled.
    properties:
      problem: {type: string, nullable: true, description: Why answers lack the instance.}

  ExplainedService:
    type: object
    properties:
      namespaceId: {type: string}
      service: {type: string}
      protectThreshold: {type: number}
      ephemeral: {type: boolean}
      metadata: {$ref: NamingMetadata}
      dns: {$ref: ServiceDiscovery}
      xds: {$ref: ServiceDiscovery}
      sites: {$ref: ServiceSites}
  ServiceDiscovery:
    type: object
    nullable: true
    description: Null if the protocol is disabled.
    properties:
      name: {type: string, nullable: true, description: The host name of the service.}
      problem: {type: string, nullable: true, description: Why it has none.}
      takenBy: {type: string, description: The service that has the same host name.}
      ambiguousNames: {type: array, items: {type: string}}
      istio: {$ref: IstioDiscovery}
  IstioDiscovery:
    type: object
    description: Only for xDS.
    properties:
      name: {type: string, nullable: true}
      problem: {type: string, nullable: true}
