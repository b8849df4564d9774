#pragma once

#include <algorithm>
#include <expected>
#include <optional>
#include <string>
#include <vector>

#include "actors/ai/mcp_servers.hpp"
#include "protocol/text/json_writer.hpp"

/// The configurations that an MCP server is stored in. Any thread.
namespace nacre::ai {

inline constexpr std::string_view lists_group = "mcp-server-versions";
inline constexpr std::string_view servers_group = "mcp-server";
inline constexpr std::string_view tools_group = "mcp-tools";
inline constexpr std::string_view resources_group = "mcp-resources";
inline constexpr std::string_view endpoints_group = replicated::release_services_group;
inline constexpr const char* mark_tag = "nacos.internal.config=mcp";
inline constexpr std::string_view name_tag = "mcpServerName=";
/// Ids have a fixed length, so that no id and version give the dataId of another server.
inline constexpr std::size_t uuid_chars = 36;

/// The fields of a specification that describe a server, in Nacos' order.
inline constexpr std::string_view basic_fields[] = {
  "protocol", "frontProtocol", "description", "repository", "packages", "icons", "websiteUrl"};

struct version_record {
  std::string version;
  std::string released;
};

/// The list of a server's versions, as it is stored.
struct server_record {
  std::string space;
  std::string id;
  std::string name;
  std::string latest;
  std::vector<version_record> versions;

  bool has(const std::string& version) const {
    return std::ranges::any_of(versions, [&](auto& x) { return x.version == version; });
  }
};

config_key list_key(const std::string& space, const std::string& id);
config_key server_key(const std::string& space, const std::string& id, const std::string& version);
config_key tools_key(const std::string& space, const std::string& id, const std::string& version);
config_key resources_key(const std::string& space, const std::string& id,
                         const std::string& version);

/// The name of the server, from its list of versions. Empty if an import has dropped the tags.
std::string_view name_in_tags(const config_entry& x);

/// The version that queries get by default.
std::string latest_in(const json_value& list);

/// The key of a server's list of versions.
std::optional<config_key> find_list(node_context& node, const mcp_name& x,
                                    patience waits = patience::disk);
std::expected<server_record, error> find_server(node_context& node, const mcp_name& x,
                                                patience waits = patience::disk);
/// The same for a change, which fails if the list changes meanwhile.
std::expected<server_record, error> find_server(release_plan& plan, const mcp_name& x);
error no_version(const server_record& x, const std::string& version);

/// Adds the list of versions to the plan. It describes the latest version.
/// @param latest the stored JSON of that version
void publish_list(release_plan& plan, const server_record& x, const json_value& latest);

void write_versions(json_writer& out, const server_record& x);
/// Writes a field if it has a value, or if null values are wanted.
void write_field(json_writer& out, std::string_view name, const json_value& x, bool with_nulls);

/// Whether a field has this value, in any case.
bool has_type(const json_value& field, std::string_view type);

/// The protocol of an address whose release names none.
inline const char* usual_protocol(std::uint16_t port) { return port == 443 ? "https" : "http"; }

/// Null if `ref` names no service.
service_ref service_named(const std::string& space, const json_value& ref);
/// The service in which SDKs register: that of `remoteServerConfig`, or for ordinary APIs the first
/// one for gateways.
service_ref service_in(const std::string& space, const json_value& server);
/// All services whose addresses the details of a server can show.
std::vector<service_ref> services_in(const std::string& space, const json_value& server);

} // namespace nacre::ai
