# MCP servers and A2A agents.
parameters:
  search: {type: string, default: accurate, description: "With `blur`, a part of the name is enough."}
  pageSize: {type: integer, default: 100, description: "The number of items per page, up to 500."}
  version: {type: string, description: "The version to show. Without it, the latest."}
  version.removed: {type: string, description: "The version to delete. Without it, all."}
  mcpName: {type: string, description: The name of the server. Either it or `mcpId` is required.}
  mcpName.filter: {type: string, description: Only servers with this name.}
  mcpName.fallback: {type: string, description: "The name of the server, if its specification has none."}
  mcpId: {type: string, description: The ID of the server.}
  namespaceId.mcp:
    type: string
    description: "The ID of the namespace. Without it, that in the specification, or `public`."
  serverSpecification:
    type: string
    example: '{"name":"weather","protocol":"stdio","version":"1.0.0"}'
    description: "The server, as a JSON object."
  toolSpecification: {type: string, description: A JSON object with the list `tools`.}
  resourceSpecification: {type: string, description: "The resources of the server, as a JSON object."}
  endpointSpecification:
    type: string
    description: "Where a remote server runs, as a JSON object with `type` and `data`."
  release: [serverSpecification!, toolSpecification, resourceSpecification, endpointSpecification, namespaceId.mcp,
            mcpName.fallback, mcpId]
  latest: {type: boolean, default: true, description: Makes this version the latest.}
  casMd5:
    type: string
    in: header
    description: Changes the server only if a read of it would still return this header.
  ifVersion: {type: string, description: "Like `casMd5`, with the conflict of other calls with `ifVersion`."}
  agentName: {type: string, example: planner, description: The name of the agent.}
  agentName.filter: {type: string, description: Only agents with this name.}
  agentName.fallback: {type: string, description: "Selects the permission to check, if the card has no name."}
  agentCard:
    type: string
    example: '{"name":"planner","version":"1.0.0","protocolVersion":"0.3.0","preferredTransport":"JSONRPC",
      "url":"http://10.0.0.1:8080"}'
    description: "The card of the agent, as a JSON object."
  registrationType:
    type: string
    description: "`URL` for the address in the card, or `SERVICE` for those of registered endpoints."
  setAsLatest: {type: boolean, default: false, description: Makes this version the latest.}

operations:
  - routes:
      GET /v3/admin/ai/mcp/list: listMcpServersV3
      GET /v3/console/ai/mcp/list: listMcpServersConsoleV3
    parameters: [namespaceId, mcpName.filter, search, pageNo, pageSize]
    returns: {type: object}

  - routes:
      GET /v3/admin/ai/mcp: getMcpServerV3
      GET /v3/console/ai/mcp: getMcpServerConsoleV3
    parameters: [namespaceId, mcpName, mcpId, version]
    returns: {type: object}

  - routes:
      POST /v3/admin/ai/mcp: createMcpServerV3
      POST /v3/console/ai/mcp: createMcpServerConsoleV3
    parameters: [release, ifVersion.unversioned]
    returns: {type: string, description: The ID of the server.}

  - routes:
      PUT /v3/admin/ai/mcp: updateMcpServerV3
      PUT /v3/console/ai/mcp: updateMcpServerConsoleV3
    parameters: [release, latest, casMd5, ifVersion]
    returns: ok

  - routes:
      DELETE /v3/admin/ai/mcp: deleteMcpServerV3
      DELETE /v3/console/ai/mcp: deleteMcpServerConsoleV3
    parameters: [namespaceId, mcpName, mcpId, version.removed, ifVersion]
    returns: ok

  - routes:
      GET /v3/client/ai/capabilities: getAiCapabilitiesClientV3
    returns: {type: object}

  - routes:
      GET /v3/admin/ai/a2a/list: listAgentsV3
      GET /v3/console/ai/a2a/list: listAgentsConsoleV3
    parameters: [namespaceId, agentName.filter, search, pageNo, pageSize]
    returns: {type: object}

  - routes:
      GET /v3/admin/ai/a2a/version/list: listAgentVersionsV3
      GET /v3/console/ai/a2a/version/list: listAgentVersionsConsoleV3
    parameters: [agentName!, namespaceId]
    returns: {type: array, items: {type: object}}

  - routes:
      GET /v3/admin/ai/a2a: getAgentV3
      GET /v3/console/ai/a2a: getAgentConsoleV3
    parameters: [agentName!, namespaceId, version, registrationType]
    returns: {type: object}

  - routes:
      POST /v3/admin/ai/a2a: createAgentV3
      POST /v3/console/ai/a2a: createAgentConsoleV3
      PUT /v3/admin/ai/a2a: updateAgentV3
      PUT /v3/console/ai/a2a: updateAgentConsoleV3
    parameters: [agentCard!, namespaceId, registrationType, setAsLatest, agentName.fallback, ifVersion.unversioned]
    returns: ok

  - routes:
      DELETE /v3/admin/ai/a2a: deleteAgentV3
      DELETE /v3/console/ai/a2a: deleteAgentConsoleV3
    parameters: [agentName!, namespaceId, version.removed, ifVersion.unversioned]
    returns: ok
