#pragma once

#include <algorithm>
#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/node_context.hpp"
#include "protocol/ai/error.hpp"
#include "protocol/ai/field_types.hpp"
#include "protocol/ai/version_order.hpp"
#include "protocol/text/json_reader.hpp"

/// What the registries of MCP servers and agents have in common. Their data are configurations with
/// the names and contents of Nacos, because gateways and frameworks read them directly. Any thread.
namespace nacre::ai {

/// Who asks for a change.
struct author {
  std::string user;
  std::string ip;
  /// For histories.
  std::string text;
  /// For `access_table::find`. Empty if the author may do everything.
  std::string identity = {};
  /// If set, `check_permission` calls it with each permission that it checks.
  std::function<void(const access_request&)> observe = {};
  /// For reviews. Nothing without a login.
  std::optional<access_view::user> person = {};
};

/// Refuses what the author may not do besides changing the server or agent that the request names.
error check_permission(const node_context& node, const author& by, const access_request& x);

/// Answers repeat parts of a release for each address, and pages contain many releases.
inline constexpr std::size_t repeated_bytes_max = 16 * 1024 * 1024;

/// Thrown when an answer would exceed `repeated_bytes_max`.
struct too_large {};
/// @param what such as "the addresses of this server"
error too_large_error(std::string_view what, std::string_view remedy);

/// Whether a read may wait for the disk, or parse a long content. Otherwise it throws
/// `not_in_memory`.
enum class patience : std::uint8_t { none, disk };

/// The JSON object in a configuration.
struct stored_object {
  explicit stored_object(std::shared_ptr<const std::string> content)
    : text(std::move(content)), document(*text, json_numbers::exact) {}

  json_value root() const { return document.root(); }

  const std::shared_ptr<const std::string> text;
  const json_document document;
};
using stored_object_ptr = std::unique_ptr<const stored_object>;

/// Null if the configuration doesn't exist, or is no JSON object. @throws missing_content
stored_object_ptr read_object(node_context& node, const config_key& key,
                              patience how = patience::disk);
stored_object_ptr read_object(node_context& node, const config_entry& entry, patience how);

/// The object as SDKs can read it, whatever has stored it. @param x may be null
stored_object_ptr for_sdks(stored_object_ptr x, std::string_view type);

/// The name in the content of a list of versions. Lists from Nacos' archives and data folders lack
/// the details that have it otherwise. Empty if there is no valid one. @throws missing_content
std::string name_in_content(node_context& node, const config_entry& list,
                            patience how = patience::disk);

/// The entries of a list of versions. Each version counts once, because each costs a read, and any
/// writer can publish such a list.
std::vector<json_value> listed_versions(const json_value& list);

/// The configurations of one group.
std::vector<config_entry_ptr> entries_of(const node_context& node, const std::string& namespace_id,
                                         std::string_view group);

/// A page of servers or agents, sorted by name.
struct page {
  /// JSON of each one.
  std::vector<std::string> items;
  std::size_t total = 0;
};

struct page_query {
  std::string namespace_id;
  /// Empty for all.
  std::string name;
  /// Whether `name` is only a part of the names.
  bool is_part = false;
  std::size_t offset = 0;
  std::size_t limit = 0;
};

/// @param name_of reads the name from the details of a list of versions
/// @param item_of returns the JSON for a list of versions, which has the fields of `type`
std::expected<page, error> read_page(node_context& node, const page_query& x,
                                     std::string_view group, std::string_view type,
                                     std::string_view (*name_of)(const config_entry&),
                                     const std::function<std::string(const json_value&)>& item_of);

/// The name of the service with the addresses of a version. No two releases have the same one.
std::string service_name_of(std::string_view name, std::string_view version);

/// An id that follows from a name, in the form of a UUID.
std::string id_for(std::string_view namespace_id, std::string_view name);

/// @param all records with a `version`, at least one
template <class Record>
std::string highest_version(const std::vector<Record>& all) {
  return std::ranges::max_element(
           all, [](auto& a, auto& b) { return is_lower_version(a.version, b.version); })
    ->version;
}

/// Now, or this long ago, as `2026-12-01T08:00:00Z`. Such texts are sorted by time.
std::string time_text(const node_context& node, milliseconds ago = {});

/// The instances that can be called, in a fixed order: clients take every difference for a change.
std::vector<instance> usable_instances(const node_context& node, const service_key_view& service);

} // namespace nacre::ai
