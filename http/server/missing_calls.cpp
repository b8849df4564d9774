#include "http/server/missing_calls.hpp"

namespace nacre {

namespace {

struct missing_call {
  /// Below `/v3`. Includes all paths below it.
  std::string_view prefix;
  std::string_view reason;
};

constexpr std::string_view only_uploads =
  "nacre has no such call on this port. It takes skills and AgentSpecs as uploads of one ZIP "
  "archive each";
constexpr std::string_view no_plugins = "nacre has no plug-ins";
constexpr std::string_view no_ai_call =
  "nacre has no such call on this port. Its AI registry has MCP servers, A2A agents, prompts, "
  "skills and AgentSpecs, without pipelines, imports, grants or a hub";

/// The first matching row applies.
constexpr missing_call missing_calls[] = {
  {"/admin/ai/skills", only_uploads},
  {"/console/ai/skills", only_uploads},
  {"/admin/ai/agentspecs", only_uploads},
  {"/console/ai/agentspecs", only_uploads},
  {"/client/ai/mcp", "nacre has no MCP calls for SDKs over HTTP. Set nacosAiTransportMode to grpc"},
  {"/client/ai/agents", "nacre has no agents over RAD. Use the calls for A2A agents over gRPC"},
  {"/client/ai", no_ai_call},
  {"/admin/ai", no_ai_call},
  {"/console/ai", no_ai_call},
  {"/admin/core/plugin", no_plugins},
  {"/console/plugin", no_plugins},
};

} // namespace

std::optional<reply> answer_missing_call(std::string_view path) {
  if (!path.starts_with("/v3/"))
    return std::nullopt;
  path.remove_prefix(3);
  for (auto& [prefix, reason] : missing_calls) {
    if (!path.starts_with(prefix) || (path.size() > prefix.size() && path[prefix.size()] != '/'))
      continue;
    return explained_error(501, result_code::server_error, reason);
  }
  return std::nullopt;
}

std::optional<reply> answer_missing_method(std::string_view path) {
  bool is_known = path.ends_with("/ai/skills/draft") || path.ends_with("/ai/agentspecs/draft");
  return is_known ? answer_missing_call(path) : std::nullopt;
}

} // namespace nacre
