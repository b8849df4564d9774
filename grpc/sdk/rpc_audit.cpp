#include "grpc/sdk/rpc_audit.hpp"

#include <optional>

#include "actors/access/audit_text.hpp"

namespace nacre {

namespace {

std::string describe(const rpc_call& call, const std::string& action,
                     const parameter_source& find) {
  auto& from = call.client->info;
  audited_caller who{.user = call.user, .address = from.remote_ip};
  if (from.client_ip != from.remote_ip)
    who.forwarded_for = from.client_ip;
  return audit_text(who, loggable(action, 128), find);
}

std::string describe(const rpc_call& call, const instance_request& x) {
  return describe(call, call.type + ' ' + x.type,
                  [&](std::string_view name) -> std::optional<std::string> {
                    if (name == "namespaceId")
                      return x.namespace_id;
                    if (name == "groupName")
                      return x.group;
                    if (name == "serviceName")
                      return x.service_name;
                    if (x.instance && name == "ip")
                      return x.instance->ip;
                    if (x.instance && name == "port")
                      return std::to_string(x.instance->port);
                    return std::nullopt;
                  });
}

std::string describe(const rpc_call& call, const config_request& x) {
  return describe(call, call.type, [&](std::string_view name) -> std::optional<std::string> {
    if (name == "namespaceId")
      return x.key().namespace_id;
    if (name == "groupName")
      return x.group;
    if (name == "dataId")
      return x.data_id;
    if (x.is_forced && name == "force")
      return "true";
    return std::nullopt;
  });
}

audited_call audited_release(const rpc_call& call, const ai_request& x, std::string_view field,
                             const std::string& json) {
  auto& log = call.context().audit;
  if (!log)
    return {};
  auto find = [&](std::string_view name) -> std::optional<std::string> {
    if (name == "namespaceId")
      return x.namespace_id;
    return name == field ? std::optional(json) : std::nullopt;
  };
  return {log, audited::everything, describe(call, call.type, find)};
}

bool is_change(const rpc_call& call) { return call.type != "ConfigQueryRequest"; }

} // namespace

audited_call audited_request(const rpc_call& call, const instance_request& x) {
  auto& log = call.context().audit;
  if (!log || call.type != "PersistentInstanceRequest")
    return {};
  return {log, audited::everything, describe(call, x)};
}

audited_call audited_request(const rpc_call& call, const config_request& x) {
  auto& log = call.context().audit;
  if (!log || !is_change(call))
    return {};
  return {log, audited::everything, describe(call, x)};
}

audited_call audited_request(const rpc_call& call, const mcp_release_request& x) {
  return audited_release(call, x, "serverSpecification", x.server);
}

audited_call audited_request(const rpc_call& call, const agent_release_request& x) {
  return audited_release(call, x, "agentCard", x.card);
}

void audit_unread_refusal(const rpc_call& call, const access_rule& rule, std::string_view why) {
  if (auto& log = call.context().audit; log && rule.action == access_action::write)
    log->add(describe(call, call.type, [](std::string_view) { return std::nullopt; }),
             audit_result::refused, why);
}

void audit_refusal(const rpc_call& call, const config_request& x, std::string_view why) {
  if (auto& log = call.context().audit; log && is_change(call))
    log->add(describe(call, x), audit_result::refused, why);
}

void audit_refusal(const rpc_call& call, const instance_request& x, std::string_view why) {
  if (auto& log = call.context().audit)
    log->add(describe(call, x), audit_result::refused, why);
}

} // namespace nacre
