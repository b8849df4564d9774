# The health of the cluster.
schemas:
  Status:
    type: object
    properties:
      healthy: {type: boolean, description: False if a problem is an error.}
      problems: {type: array, items: {$ref: StatusProblem}}
      ready: {type: boolean, description: Whether this node serves clients.}
      self: {type: string, description: The address of this node.}
      mode: {type: string, description: "`standalone` or `cluster`."}
      version: {type: string}
      commit: {type: string}
      leader: {type: string, description: Empty if there is none.}
      members: {type: array, items: {$ref: StatusMember}}
      services: {type: integer, format: int64}
      instances: {type: integer, format: int64}
      unhealthyPersistentInstances: {type: integer, format: int64}
      openRollouts: {type: integer, format: int64}
      grpcConnections: {type: integer, format: int64, description: Of this node.}
      httpConnections: {type: integer, format: int64, description: Of this node.}
      warmUp:
        type: object
        description: Only while the node waits for clients after its start.
        properties:
          remainingMs: {type: integer, format: int64}
      disk:
        type: object
        properties:
          fails: {type: boolean}
          freeBytes: {type: integer, format: int64}
          totalBytes: {type: integer, format: int64}
      closeLimits: {type: array, items: {$ref: CloseLimit}, description: Limits of which at least 80% is used.}
      auth: {$ref: StatusAuth}
      expiringCertificates: {type: array, items: {$ref: ExpiringCertificate}}
      nodes: {$ref: NodeAnswers}
    example:
      healthy: true
      problems: []
      ready: true
      self: "10.0.0.1:8848"
      mode: standalone
      version: "0.3.0"
      commit: 533626352f48
      leader: "10.0.0.1:8848"
      members: [{address: "10.0.0.1:8848", state: UP, leader: true, version: "0.3.0", commit: 533626352f48}]
      services: 1
      instances: 1
      unhealthyPersistentInstances: 0
      openRollouts: 0
      grpcConnections: 0
      httpConnections: 1
      disk: {fails: false, freeBytes: 54752247808, totalBytes: 270553174016}
      closeLimits: []
      auth:
        enabled: false
        admin.enabled: false
        console.enabled: false
        loginRequired: {client: false, admin: false, console: false}
        tokenKeys: []
        hasConfiguredKey: false
      expiringCertificates: []
  StatusProblem:
    type: object
    properties:
      name: {type: string, description: "A stable code, such as `member-down`."}
      severity: {type: string, description: "`error` or `warning`."}
      node: {type: string}
      what: {type: string}
      remedy: {type: string}
  StatusMember:
    type: object
    properties:
      address: {type: string}
      state: {type: string, description: As in `ClusterMember`.}
      leader: {type: boolean}
      version: {type: string}
      commit: {type: string}
      connected: {type: boolean, description: Only for other nodes.}
      lagMs: {type: integer, format: int64, description: How long changes for it have been waiting.}
      differingForMs:
        type: integer
        format: int64
        description: How long its instances have differed from this node's.
  StatusAuth:
    type: object
    properties:
      enabled: {type: boolean}
      admin.enabled: {type: boolean}
      console.enabled: {type: boolean}
      loginRequired: {type: object, additionalProperties: {type: boolean}, description: By API.}
      tokenKeys: {type: array, items: {type: string}, description: Fingerprints of the keys for tokens.}
      hasConfiguredKey: {type: boolean, description: Whether an option sets the key for tokens.}
  CloseLimit:
    type: object
    properties:
      name: {type: string}
      key: {type: string, description: The option that sets it.}
      use: {type: integer, format: int64}
      max: {type: integer, format: int64}
  ExpiringCertificate:
    type: object
    properties:
      port: {type: string, description: The name of the port.}
      expiresAt: {type: integer, format: int64}

operations:
  - routes:
      GET /nacre/admin/status: getStatus
    description: Waits up to 5 s for other nodes. With `node`, it returns only that node's view.
    returns: {$ref: Status}
