# The result of explainInstances.
schemas:
  Explanation:
    type: object
    description: Times are in milliseconds since 1970, and services are written as `group@@name`.
    properties:
      instances: {type: array, items: {$ref: ExplainedInstance}}
      found: {type: integer, description: "All matching instances, of which the list has at most 1000."}
      services: {type: array, items: {$ref: ExplainedService}}
      hint: {type: string, description: Where else to look if there is no instance.}
      unloadedSites: {type: array, items: {type: string}, description: Followed sites whose lists are missing.}
      history: {type: array, items: {$ref: ExplainedEvent}}
      missingNodes:
        type: array
        description: The nodes whose history is missing.
        items: {type: object, properties: {node: {type: string}, why: {type: string}}}
      nodes: {$ref: NodeAnswers}
  ExplainedEvent:
    type: object
    properties:
      at: {type: integer, format: int64}
      namespaceId: {type: string}
      service: {type: string}
      what: {type: string}
      why: {type: string}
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
      state: {type: string, description: "`available`, `unweighted`, `unhealthy` or `offline`."}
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
      sites: {type: object, description: "What other sites have of it, as in `listSitesOfService`."}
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
