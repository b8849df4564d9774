# Bridges to Nacos.
parameters:
  name: {type: string, example: nacos, description: The name of the bridge.}
  name.new: {type: string, default: nacos, description: "Its name: up to 32 letters, digits and hyphens."}
  servers:
    type: string
    example: "http://nacos.example:8848"
    description: The URLs of up to 32 Nacos nodes, separated by commas.
  username: {type: string, description: The user with which the bridge logs in to Nacos.}
  username.admin: {type: string, default: nacos, description: An administrator of Nacos.}
  password: {type: string, format: password, description: The password of that user.}
  settings: [name.new, servers!, username, password, caFile, certificateFile, keyFile]
  paused: {type: boolean, example: true, description: False resumes the bridge.}
  configurations: {type: boolean, default: false, description: Removes the missing configurations too.}
  outdated:
    type: string
    example: d41d8cd98f00b204e9800998ecf8427e
    description: The MD5 of the version that the other one should replace.
  dryRun: {type: boolean, default: false, description: Only shows what would change.}
  removalsId: {type: string, description: The value from a dry run. It confirms the removals that were shown.}
  removalsId.unused: {type: string, hidden: true, description: Has no effect in this call.}
  complete: {type: boolean, default: false, description: Changes nothing unless everything can be read from Nacos.}

operations:
  - routes:
      GET /nacre/admin/bridges: listBridges
  - routes:
      POST /nacre/admin/bridges: setBridge
    description: >-
      If this node needs no login, a bridge with a `username` is refused with 409 if the clients of Nacos need one,
      and with 503 if Nacos doesn't answer. The option `nacre.auth.allow-open-bridges` accepts both.
    parameters: [settings]
  - routes:
      PUT /nacre/admin/bridges: pauseBridge
    parameters: [name!, paused!]
  - routes:
      DELETE /nacre/admin/bridges: removeBridge
    parameters: [name!]
  - routes:
      POST /nacre/admin/bridges/check: checkBridge
    parameters: [settings, removalsId.unused]
  - routes:
      POST /nacre/admin/bridges/removals: acceptBridgeRemovals
    parameters: [name!, configurations, node]
  - routes:
      POST /nacre/admin/bridges/configurations: resolveBridgeConflict
    parameters: [name!, namespaceId, groupName, dataId!, outdated!]
  - routes:
      GET /nacre/admin/bridges/clients: listBridgeClients
    parameters: [name!, removalsId.unused]
  - routes:
      POST /nacre/admin/bridges/users: copyBridgeUsers
    parameters: [name!, username.admin, password, dryRun, removalsId]
  - routes:
      POST /nacre/admin/bridges/ai: copyBridgeAiResources
    parameters: [name!, username.admin, password, removalsId.unused]
  - routes:
      POST /nacre/admin/bridges/instances: takeOverBridgeInstances
    parameters: [name!, complete, node, removalsId.unused]
  - routes:
      POST /nacre/admin/bridges/comparison: compareBridgeSides
    parameters: [name!, node]
