#include "actors/access/audit_text.hpp"

#include <utility>
#include <vector>

#include "protocol/text/json_reader.hpp"
#include "protocol/text/json_writer.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::size_t value_bytes_max = 256;
/// For all values of an entry, as JSON.
constexpr std::size_t values_bytes_max = 4'096;

/// The parameters that the log contains. Metadata, descriptions and settings of health checks are
/// missing, because users store secrets there too.
constexpr std::string_view written[] = {
  // Services and instances
  "namespaceId", "groupName", "serviceName", "clusterName", "cluster", "ip", "port", "ephemeral",
  "weight", "enabled", "enable", "healthy", "valid", "protectThreshold", "checkPort",
  "useInstancePort4Check", "instances", "service", "instance", "everywhere", "for", "reason",
  "part", "release",
  // Configurations. Contents are missing too.
  "dataId", "group", "tenant", "tag", "grayName", "type", "ids", "policy", "addresses", "change",
  // MCP servers and agents
  "mcpName", "mcpId", "agentName", "version", "serverSpecification", "agentCard",
  // Prompts, skills and AgentSpecs
  "promptKey", "skillName", "agentSpecName", "targetVersion", "label", "labels", "scope",
  "replacement", "online",
  // Bridges. Their servers are missing, because a URL can contain a password.
  "paused", "complete", "waive", "dryRun", "includePrivate",
  // Reviews
  "author", "approvedBy", "publishAt", "exemptUsers", "exemptGroups",
  // Namespaces
  "namespace", "customNamespaceId", "namespaceName", "namespaceShowName",
  // Sites
  "name", "services", "networks", "dubbo", "order", "min", "home",
  // Users, roles and permissions
  "username", "role", "resource", "action", "addUsers", "removeUsers", "grant", "revoke",
  // Settings of the node and the cluster
  "entry", "value", "debug", "logName", "logLevel", "command", "member", "to", "connectionId",
  "redirectAddress", "count", "reset", "id", "loaderFactor", "force", "subject", "level", "node"};

/// The addresses in a JSON list of instances, which can contain metadata too.
std::string addresses_in(std::string_view instances) {
  std::string result;
  json_document document(instances);
  for (auto& x : document.root().elements()) {
    if (result.size() > value_bytes_max)
      break;
    result.append(result.empty() ? "" : ",")
      .append(x["ip"].as_text())
      .append(":")
      .append(x["port"].as_text());
  }
  return result;
}

/// `name version` of an MCP server or an agent, whose JSON can contain secrets.
std::string release_in(std::string_view json) {
  json_document document(json, json_numbers::exact);
  auto x = document.root();
  auto version = x["versionDetail"]["version"].scalar_text().value_or(x["version"].as_text());
  return x["name"].as_text() + ' ' + version;
}

std::string audited_value(std::string_view name, const std::string& value) {
  if (name == "serverSpecification" || name == "agentCard")
    return release_in(value);
  return name == "instances" ? addresses_in(value) : value;
}

std::size_t escaped_size(char c) {
  if (static_cast<unsigned char>(c) < ' ')
    return sizeof "\\u0000" - 1;
  return c == '"' || c == '\\' ? 2 : 1;
}

/// The beginning of a value that fits into its part of an entry.
std::string short_form(std::string_view value) {
  std::size_t size = 0;
  for (std::size_t bytes = 0; size < value.size(); ++size)
    if ((bytes += escaped_size(value[size])) > values_bytes_max / std::size(written))
      break;
  return shortened(value, size);
}

} // namespace

std::string audit_text(const audited_caller& who, std::string_view action,
                       const parameter_source& find) {
  audited_values values;
  for (auto name : written)
    if (auto value = find(name); value && !value->empty())
      values.emplace_back(name, audited_value(name, *value));
  return audit_text(who, action, std::move(values));
}

std::string audit_text(const audited_caller& who, std::string_view action, audited_values values) {
  std::size_t bytes = 0;
  for (auto& [name, value] : values) {
    value = shortened(value, value_bytes_max);
    for (char c : value)
      bytes += escaped_size(c);
  }
  json_writer out;
  out.begin_object();
  if (!who.user.empty())
    out.field("user", who.user);
  out.field("address", who.address);
  if (!who.forwarded_for.empty())
    out.field("forwardedFor", who.forwarded_for);
  out.field("action", action).key("parameters").begin_object();
  // All are shortened, because a caller could otherwise hide one parameter behind others.
  for (auto& [name, value] : values)
    out.field(name, bytes <= values_bytes_max ? value : short_form(value));
  out.end_object().end_object();
  auto text = out.view();
  return std::string(text.substr(1, text.size() - 2));
}

} // namespace nacre
