#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "actors/interfaces.hpp"
#include "actors/runtime/cell.hpp"
#include "actors/tables/caller_table.hpp"
#include "actors/tables/client_versions.hpp"
#include "actors/tables/connection_login.hpp"
#include "protocol/configs/config_entry.hpp"
#include "protocol/model/watch_pattern.hpp"
#include "protocol/nacos/message_body.hpp"

namespace nacre {

/// A request from this node to a client (Nacos `ServerRequest`).
struct server_request {
  std::string_view type;
  /// JSON.
  message_body body;
};

/// Sends messages to the client of one gRPC connection. Implemented in `grpc/`. Thread-safe, never
/// blocks.
class connection_link {
public:
  virtual ~connection_link() = default;

  /// @returns false if too many bytes are still unsent. The connection's actor gets `link_drained`
  /// when it can send again
  virtual bool send(server_request request) = 0;

  /// Closes the connection and sends the reason to the client, which then opens a new one.
  virtual void close(std::string_view why) = 0;
};

/// Describes a connection when it opens: what its client and its socket report.
struct connection_info {
  /// Unique among all nodes: `<ms>_<ip>_<port>`.
  std::string id;
  /// As reported by the client, otherwise the address of the socket.
  std::string client_ip;
  /// `ip:port` of the socket's peer.
  std::string remote_address;
  std::string remote_ip;
  std::string client_version;
  std::string app;
  std::string tenant;
  metadata_map labels;
  /// Wall clock.
  wall_time connected_at{};
  bool uses_tls = false;
};

/// The publications and subscriptions of a connection. Used only by its actor. If the actor fails,
/// the restarted one continues with the same rows.
struct connection_rows {
  template <class T>
  using by_service = std::unordered_map<service_ref, T, service_ref_hash, service_ref_equal>;

  by_service<publication_ptr> publications;
  by_service<subscriber_ptr> subscriptions;
  struct watch {
    watch_pattern pattern;
    /// The keys that were reported to the client.
    std::set<std::string> told;
    /// More keys match than may be reported.
    bool overflows = false;
  };
  std::map<watch_id, watch> watches;
};

/// A configuration that a client listens to.
struct listened_config {
  /// The namespace as the client writes it, since some clients compare the text.
  std::string tenant;
  /// The version that the client has according to its last listen request.
  std::string md5;
  /// The version that the client knows of: it was notified, or has it.
  std::string told_md5;
  /// The last notification. 0 if the client has sent a listen request since then.
  std::uint64_t push_id = 0;
  unsigned tries = 0;
  bool acknowledged = false;
  /// Whether the client should see a gray version.
  bool sees_gray = false;
};

/// One gRPC connection. Shared by its link, its actor and the admin API.
struct connection {
  connection(connection_info x, std::shared_ptr<connection_link> connected, steady_time now)
    : info(std::move(x)), link(std::move(connected)), active(now) {}

  list_caller as_caller() const { return {true, info.client_version}; }

  /// Whether its client has another connection, or is about to. It may not have closed this one
  /// yet.
  bool is_left() const { return moved || asked_to_move.load() != never; }

  const connection_info info;
  const std::shared_ptr<connection_link> link;
  /// When the client last sent something. Set from any thread.
  std::atomic<steady_time> active;
  /// Set before `client_disconnected` is sent, as a restarted actor may miss that message.
  std::atomic<bool> ended{false};
  /// When the client was last asked to move to another node, or `never`.
  std::atomic<steady_time> asked_to_move{never};
  /// The client has moved to another node. This connection has closed, but its instances stay until
  /// the client registers them there. Set by `connection_table::set_moved`.
  std::atomic<bool> moved{false};
  /// The client is among the `handed_over_clients`. Set before the connection is in the table.
  bool has_returned = false;
  /// Whether `fuzzy_watch` notifies it of new and removed services and configurations.
  std::atomic<bool> watches{false};
  cell<connection_client_actor> actor;
  connection_login login;
  connected_caller caller;
  /// Whether `may_push` has ever refused it a push.
  std::atomic<bool> missed_pushes{false};
  connection_rows rows;

  /// Whether it has asked for configurations while this node served none.
  std::atomic<bool> was_refused_configs{false};
  /// Whether it listens to configurations.
  std::atomic<bool> listens{false};
  // Used only by `config_listeners`. A restarted one continues with it.
  std::map<config_key, listened_config> configs;
  std::string config_tag;

  /// Where the `connection_table` counts its version.
  std::size_t version_place = 0;
};

using connection_ptr = std::shared_ptr<connection>;

/// How many clients are connected.
struct connected_clients {
  client_versions versions;
  /// Clients for services, and for configurations. An application has one of each.
  std::size_t naming = 0;
  std::size_t config = 0;
};

/// All gRPC connections of a node by id. Thread-safe.
class connection_table {
public:
  enum class admission : std::uint8_t { admitted, too_many, too_many_of_address, no_memory };

  /// Adds `x` unless there are already `max` connections, or `max_per_ip` from its address.
  admission add(const connection_ptr& x, std::size_t max, std::size_t max_per_ip);

  /// Null if there is none. Also finds moved connections.
  connection_ptr find(std::string_view id) const;

  void remove(std::string_view id);

  /// The connection has closed, but stays here until it is removed. It no longer counts.
  void set_moved(connection& x);

  /// A copy, sorted by id.
  std::vector<connection_ptr> all() const;

  /// As `all`, but includes moved connections.
  std::vector<connection_ptr> with_moved() const;

  bool has_moved() const { return moved_ != 0; }

  template <class F>
  void for_each(F f) const {
    for (auto& x : all())
      f(x);
  }

  std::size_t size() const;

  /// Takes the same time for any number of connections.
  connected_clients clients() const;

private:
  // The callers of `stop_counting` and `module_counter` have locked the table.
  void stop_counting(const connection& x);
  /// The counter of the module that opened the connection. Null if it has none.
  std::size_t* module_counter(const connection& x);
  std::vector<connection_ptr> copy(bool with_moved) const;

  mutable std::mutex lock_;
  connected_clients clients_;
  std::map<std::string, connection_ptr, std::less<>> by_id_;
  /// Without moved connections.
  std::map<std::string, std::size_t> per_ip_;
  /// Number of moved connections in `by_id_`.
  std::atomic<std::size_t> moved_{0};
};

} // namespace nacre
