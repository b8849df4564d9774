#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "protocol/text/json_reader.hpp"
#include "tests/kit/simulated_cluster.hpp"

/// Applications that behave like those with real SDKs: they find another node when theirs fails,
/// and repeat their registrations and subscriptions there. Call `step` after each step of the
/// cluster.
namespace nacre::test {

/// How an application reaches the nodes over gRPC.
struct sdk_setup {
  /// Go retries the target of a move for ever. Without a target, it waits until its connection
  /// closes. Java falls back to its other addresses, but needs up to 3 s to register again.
  bool is_go = false;
  bool uses_proxy = false;
};

/// The gRPC connection of an SDK.
class simulated_connection {
public:
  /// Gets the `serviceInfo` of each push.
  using on_push = std::function<void(const json_value&)>;

  simulated_connection(simulated_cluster& cluster, std::string ip, sdk_setup setup,
                       on_push pushed = {})
    : cluster_(cluster), ip_(std::move(ip)), setup_(setup), pushed_(std::move(pushed)) {}
  ~simulated_connection() { close(); }
  simulated_connection(const simulated_connection&) = delete;
  simulated_connection& operator=(const simulated_connection&) = delete;

  /// @returns true once for each new connection, when the SDK repeats its requests
  bool step();
  /// Connects immediately, to another node than before if there is one. @returns whether it has
  bool open();
  void close();
  /// Its proxy stops, if it has one. @returns whether it has
  bool lose_proxy(std::int64_t back_ms);

  /// Null unless requests reach a node.
  node_context* node() const;
  const connection_ptr& current() const { return connection_; }
  /// Whether it has a new connection, and has not repeated its requests yet.
  bool is_new() const { return repeats_ms_ && node(); }
  /// Whether it only tries a node that it will never reach.
  bool is_stranded() const {
    return setup_.is_go && sent_to_ && cluster_.nodes[*sent_to_].is_firewalled;
  }

private:
  struct link;

  std::optional<std::size_t> next_node();
  std::string peer_ip() const { return setup_.uses_proxy ? "10.9.9.9" : ip_; }

  simulated_cluster& cluster_;
  const std::string ip_;
  const sdk_setup setup_;
  on_push pushed_;
  std::shared_ptr<link> link_;
  connection_ptr connection_;
  std::size_t at_ = 0;
  std::optional<std::size_t> sent_to_;
  unsigned run_ = 0;
  std::int64_t opens_ms_ = 0;
  std::int64_t proxy_back_ms_ = 0;
  std::optional<std::int64_t> repeats_ms_;
};

/// Registers one address in all services, over gRPC or with heartbeats.
class simulated_provider {
public:
  /// @param setup nothing for heartbeats
  simulated_provider(simulated_cluster& cluster, std::string address,
                     std::vector<std::string> services, std::optional<sdk_setup> setup);

  void step();
  /// Registers immediately, at another node than before.
  void start();
  void stop(bool deregisters);
  /// Deregisters, and doesn't register until `start`.
  void deregister();

  const std::string ip;
  std::optional<simulated_connection> grpc;
  /// When it last sent its registrations.
  std::int64_t registered_ms = 0;
  /// When a node acknowledged its deregistrations, unless it has started again.
  std::optional<std::int64_t> deregistered_ms;

private:
  void send_registrations();
  void send_heartbeats();

  simulated_cluster& cluster_;
  const std::vector<std::string> services_;
  bool registers_ = true;
  std::size_t at_ = 0;
  std::int64_t beats_ms_ = 0;
};

/// Subscribes to all services, and also queries them now and then.
class simulated_subscriber {
public:
  struct list {
    std::int64_t time = 0;
    /// The sorted addresses of the usable instances.
    std::vector<std::string> usable = {};
  };
  /// Called when a list without usable instances replaces one that has some.
  using on_loss = std::function<void(const std::string& service, bool is_push)>;

  simulated_subscriber(simulated_cluster& cluster, std::vector<std::string> services,
                       sdk_setup setup, on_loss lost);

  void step();

  /// By service.
  std::map<std::string, list> lists;
  simulated_connection grpc;

private:
  /// Takes the list that the node would put into a response.
  void ask(const std::string& service);
  void take(const json_value& info, bool is_push);

  simulated_cluster& cluster_;
  const std::vector<std::string> services_;
  on_loss lost_;
  std::int64_t queries_ms_ = 0;
};

} // namespace nacre::test
