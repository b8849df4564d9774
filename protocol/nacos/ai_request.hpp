#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "protocol/nacos/parsed_body.hpp"

/// Parses gRPC requests about MCP servers and agents (Nacos `api.ai.remote.request`). Pure, any
/// thread.
namespace nacre {

/// Names a server or an agent, so that permissions can be checked.
struct ai_request {
  std::string namespace_id;
  std::string name;
};

/// QueryMcpServerRequest, QueryAgentCardRequest.
struct ai_query_request : ai_request {
  /// Empty for the latest.
  std::string version;
  std::string registration_type;
};

/// QueryPromptRequest.
struct prompt_request : ai_request {
  std::string version;
  std::string label;
  /// That of the version that the client has.
  std::string md5;
};

/// ReleaseMcpServerRequest. All texts are JSON, empty if they are missing.
struct mcp_release_request : ai_request {
  std::string server;
  std::string tools;
  std::string resources;
  std::string endpoint;
};

/// ReleaseAgentCardRequest.
struct agent_release_request : ai_request {
  /// JSON
  std::string card;
  std::string registration_type;
  bool becomes_latest = false;
};

/// An address of an MCP server or an agent.
struct ai_endpoint {
  std::string address;
  std::int32_t port = 0;
  std::string version;
  // Only of agents.
  std::string transport;
  std::string path;
  std::string protocol;
  std::string query;
  std::string protocol_version;
  std::string tenant;
  bool supports_tls = false;
};

/// McpServerEndpointRequest, AgentEndpointRequest, BatchAgentEndpointRequest.
struct ai_endpoint_request : ai_request {
  /// `registerEndpoint`, `deregisterEndpoint`, or empty for a batch.
  std::string type;
  std::vector<ai_endpoint> endpoints;
};

// Each throws `unreadable_request` if a field has the wrong type.
ai_query_request parse_mcp_query_request(const parsed_body& body);
mcp_release_request parse_mcp_release_request(const exact_body& body);
ai_endpoint_request parse_mcp_endpoint_request(const parsed_body& body);
ai_query_request parse_agent_query_request(const parsed_body& body);
prompt_request parse_prompt_request(const parsed_body& body);
agent_release_request parse_agent_release_request(const exact_body& body);
ai_endpoint_request parse_agent_endpoint_request(const parsed_body& body);

} // namespace nacre
