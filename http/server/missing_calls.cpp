#include "http/server/missing_calls.hpp"

#include "protocol/text/json_writer.hpp"

namespace nacre {

namespace {

struct missing_call {
  /// Below `/v3`. Includes all paths below it.
  std::string_view prefix;
  std::string_view reason;
};

constexpr std::string_view no_prompts = "nacre has no prompts";
constexpr std::string_view no_skills = "nacre has no skills";
constexpr std::string_view no_agent_specs = "nacre has no AgentSpecs";
constexpr std::string_view no_plugins = "nacre has no plug-ins";
constexpr std::string_view no_ai_call =
  "nacre has no such call on this port. Its AI registry has MCP servers and A2A agents";

/// The first matching row applies.
constexpr missing_call missing_calls[] = {
  {"/client/ai/prompt", no_prompts},
  {"/admin/ai/prompt", no_prompts},
  {"/console/ai/prompt", no_prompts},
  {"/client/ai/skills", no_skills},
  {"/admin/ai/skills", no_skills},
  {"/console/ai/skills", no_skills},
  {"/client/ai/agentspecs", no_agent_specs},
  {"/admin/ai/agentspecs", no_agent_specs},
  {"/console/ai/agentspecs", no_agent_specs},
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
    // Some clients only show `message`, others only `data`.
    json_writer out;
    out.begin_object().field("code", static_cast<int>(result_code::server_error));
    auto x = json_reply(out.field("message", reason).field("data", reason).end_object().take());
    x.status = 501;
    return x;
  }
  return std::nullopt;
}

} // namespace nacre
