#pragma once

#include <expected>
#include <optional>
#include <string>
#include <vector>

#include "actors/ai/release_plan.hpp"

/// The registry of MCP servers (Nacos `ai.service.McpServerOperationService`). Any thread.
namespace nacre::ai {

/// How to find a server. One of `name` and `id` is enough.
struct mcp_name {
  std::string namespace_id;
  std::string name;
  std::string id = {};
};

struct mcp_query {
  mcp_name server;
  /// Empty for the latest. After a rollback, SDKs get the one that runs instead.
  std::string version = {};
  /// HTTP clients expect all fields, and gRPC clients none that is null.
  bool with_nulls = false;
  /// SDKs that follow one version only notice changes if it is not marked as the latest.
  bool for_sdk = false;
  patience waits = patience::disk;
};

/// The details of a version as JSON, or why there are none.
std::expected<std::string, error> describe_mcp_server(node_context& node, const mcp_query& x);

/// The name of the server with this id. Empty if there is none. May wait for the disk.
std::string name_of_mcp_server(node_context& node, const std::string& namespace_id,
                               const std::string& id);

/// Refuses a service of an application unless the author has a permission for it. The services that
/// the registry creates for the server need none.
error check_service_of_mcp_server(const node_context& node, const author& by,
                                  const std::string& name, const service_ref& service,
                                  access_action action);

/// A version to store. All texts are JSON objects, empty if they are missing.
struct mcp_release {
  enum class kind : std::uint8_t {
    /// Creates a server or adds a version.
    release,
    /// Creates a server.
    create,
    /// Replaces a version or adds one.
    update
  };

  kind what = kind::release;
  mcp_name server;
  /// `serverSpecification`
  std::string specification;
  std::string tools = {};
  std::string resources = {};
  /// `endpointSpecification`
  std::string endpoint = {};
  /// Whether a new version becomes the latest. By default it does, unless `is_latest` is false.
  std::optional<bool> becomes_latest = {};
  author by = {};
  /// If it is not empty, an update fails unless `md5_of_mcp_server` is still this.
  std::string expected_md5 = {};
};

/// Changes with the list of versions, and with each part of the latest one. Empty if there is no
/// such server.
std::string md5_of_mcp_server(node_context& node, const mcp_name& server);

void store_mcp_server(const node_context_ptr& node, mcp_release x, release_done done);

/// Removes one version, or the whole server if `version` is empty.
/// @param expected_md5 as in `mcp_release`
void remove_mcp_server(const node_context_ptr& node, const mcp_name& server,
                       const std::string& version, const author& by, release_done done,
                       const std::string& expected_md5 = {});

/// The services where the addresses of a server are registered, one for each version.
/// @param version empty for all
std::expected<std::vector<service_ref>, error>
services_of_mcp_server(node_context& node, const mcp_name& server, const std::string& version);

/// The latest version of a server. Empty if there is no such server.
std::string latest_mcp_version(node_context& node, const mcp_name& server);

std::expected<page, error> list_mcp_servers(node_context& node, const page_query& x);

} // namespace nacre::ai
