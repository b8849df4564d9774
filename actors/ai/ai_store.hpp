#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "actors/node_context.hpp"
#include "protocol/text/json_reader.hpp"

/// What the registries of MCP servers and agents have in common. Their data are configurations with
/// the names and contents of Nacos, because gateways and frameworks read them directly. Any thread.
namespace nacre::ai {

/// Why a request is refused, in Nacos' words and numbers. No error if the status is 0.
struct error {
  int status = 0;
  int code = 0;
  std::string text = {};

  explicit operator bool() const { return status != 0; }
};

// Nacos' codes.
inline constexpr int missing_parameter = 10000;
inline constexpr int access_denied = 10001;
inline constexpr int invalid_parameter = 20002;
inline constexpr int is_missing = 20004;
inline constexpr int exists = 20005;
inline constexpr int server_error = 30000;

/// Who asks for a change.
struct author {
  std::string user;
  std::string ip;
  /// For histories.
  std::string text;
  /// For `access_table::find`. Empty if the author may do everything.
  std::string identity = {};
};

/// Refuses what the author may not do besides changing the server or agent that the request names.
error check_permission(const node_context& node, const author& by, const access_request& x);

/// Whether a release failed because another one changed the list of versions first.
inline bool is_conflict(const error& x) { return x.status == 409; }
/// Applications release their versions when they start, often several at the same time.
inline constexpr int release_attempts_max = 20;

/// A scalar as text. Empty if there is none.
inline std::string text_of(const json_value& x) { return x.scalar_text().value_or(""); }

/// Whether a read may wait for the disk. Otherwise it throws `not_in_memory`.
enum class patience : std::uint8_t { none, disk };
struct not_in_memory {};

/// The JSON object in a configuration.
struct stored_object {
  stored_object(std::shared_ptr<const std::string> content, std::string content_md5)
    : text(std::move(content)), md5(std::move(content_md5)), document(*text) {}

  json_value root() const { return document.root(); }

  const std::shared_ptr<const std::string> text;
  const std::string md5;
  const json_document document;
};
using stored_object_ptr = std::unique_ptr<const stored_object>;

/// Null if the configuration doesn't exist, if this node doesn't have its content yet, or if that
/// is no JSON object.
stored_object_ptr read_object(node_context& node, const config_key& key,
                              patience how = patience::disk);

/// The configurations of one group.
std::vector<config_entry_ptr> entries_of(const node_context& node, const std::string& namespace_id,
                                         std::string_view group);

/// A change that publishes JSON. @param tags as Nacos sets them
configs::change publish_json(config_key key, std::string json, const std::string& app,
                             std::string tags, const author& by);

/// Why one of the changes would be refused. Call this before anything else is changed.
error check_changes(const node_context& node, const std::vector<configs::change>& changes,
                    const author& by);

/// Carries out changes one after another, and stops at the first that fails. Readers start with
/// the last one, so they never find a part without the others.
/// @param done is called once, on any thread
void change_in_order(const node_context_ptr& node, std::vector<configs::change> changes,
                     const author& by, std::function<void(const error&)> done);

/// An id that follows from a name, in the form of a UUID.
std::string id_for(std::string_view namespace_id, std::string_view name);

/// Whether a version such as `1.9.0` is lower than `1.10.0`.
bool is_lower_version(std::string_view a, std::string_view b);

/// Now, as `2026-12-01T08:00:00Z`.
std::string time_text(const node_context& node);

/// The instances that can be called, in a fixed order: clients take every difference for a change.
std::vector<instance> usable_instances(const node_context& node, const service_key_view& service);

} // namespace nacre::ai
