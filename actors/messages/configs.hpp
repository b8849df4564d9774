#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/base/ticket.hpp"
#include "actors/runtime/local_message.hpp"
#include "protocol/configs/config_entry.hpp"
#include "protocol/configs/missing_config.hpp"
#include "protocol/time.hpp"

/// Messages to the `config_listeners`.
namespace nacre {

struct connection;

/// A configuration and the version that a client has.
struct config_and_version {
  config_key key;
  /// The namespace as the client writes it.
  std::string tenant;
  /// Empty if the client has none.
  std::string md5;
  /// Whether the client sees a gray version. Only set for long polls, by `config_listeners`.
  bool sees_gray = false;
};

/// A gRPC client starts or stops to listen. Completes `answer` with a JSON list of those
/// configurations of which it should see another version.
struct listen_to_configs {
  std::shared_ptr<connection> client;
  bool starts = true;
  /// The client's tag, which selects gray versions.
  std::string tag;
  std::vector<config_and_version> configs;
  ticket_ptr answer;
};

/// A client listens over HTTP (long polling). Completes `answer` when it should see another version
/// of any of the configurations, with the changed ones in the format of long polling. The text is
/// empty if nothing has changed within `patience`.
struct poll_configs {
  std::string ip;
  std::string tag;
  std::vector<config_and_version> configs;
  milliseconds patience{0};
  ticket_ptr answer;
  /// Its share of the budget for requests.
  std::shared_ptr<const void> memory = nullptr;
};

/// Ends all long polls as if their time had passed. Clients then poll again, maybe another node.
struct release_polls {};

/// The node has caught up for the first time, so it can notify listeners of differences.
struct became_current {};

/// Queries return a new version.
struct config_data_changed {
  static constexpr const char* event = "LocalDataChangeEvent";
  config_key key;
  /// The version is the same, but queries for it may have failed until now.
  bool was_missing = false;
};

/// A gRPC client acknowledged a request of this node, maybe a notification.
struct config_push_answered {
  std::shared_ptr<connection> client;
  std::uint64_t request_id = 0;
};

/// The connection of a listening client has closed.
struct listening_client_gone {
  std::shared_ptr<connection> client;
};

/// Completes `answer` with a JSON object: the md5 that each client has, by its address. If `ip` is
/// set, those of this client, by `dataId+group+tenant`.
struct list_config_listeners {
  config_key key;
  std::string ip;
  ticket_ptr answer;
  /// Selects the configurations of the client.
  std::function<bool(const config_key&)> may_read = [](const config_key&) { return true; };
};

/// Completes `answer` with the JSON of one configuration and everyone who listens to it.
struct describe_config {
  config_key key;
  ticket_ptr answer;
};

/// Completes `answer` with a JSON object: how many clients listen in a namespace, and to some
/// configurations. The numbers are null for those that the caller may not read.
struct count_config_listeners {
  std::optional<std::string> namespace_id;
  std::vector<std::optional<config_key>> configs;
  ticket_ptr answer;
};

/// Completes `answer` with a JSON object: the configurations that the clients at an address listen
/// to.
struct list_listened_configs {
  std::string ip;
  /// The gRPC clients at this address.
  std::vector<std::shared_ptr<connection>> clients;
  std::function<bool(const config_key&)> may_read;
  ticket_ptr answer;
};

/// Adds the configurations that clients listen to, but that don't exist, to `found`. Then completes
/// `answer`.
struct list_awaited_configs {
  std::shared_ptr<std::vector<missing_config>> found;
  /// Empty for all. In other namespaces, configurations may be left out if `has_any` is true.
  std::vector<std::string> namespaces;
  std::function<bool(const config_key&)> may_read;
  ticket_ptr answer;
};

} // namespace nacre
