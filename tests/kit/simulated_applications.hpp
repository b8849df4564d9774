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

/// The gRPC connection of an SDK.
class simulated_connection {
public:
  /// Gets the `serviceInfo` of each push.
  using on_push = std::function<void(const json_value&)>;

  explicit simulated_connection(simulated_cluster& cluster, on_push pushed = {})
    : cluster_(cluster), pushed_(std::move(pushed)) {}
  ~simulated_connection() { close(); }
  simulated_connection(const simulated_connection&) = delete;
  simulated_connection& operator=(const simulated_connection&) = delete;

  /// @returns true once for each new connection, when the SDK repeats its requests
  bool step();
  /// Connects immediately, to another node than before if there is one. @returns whether it has
  bool open();
  void close();

  /// Null unless requests reach a node.
  node_context* node() const;
  const connection_ptr& current() const { return connection_; }

private:
  struct link;

  simulated_cluster& cluster_;
  on_push pushed_;
  std::shared_ptr<link> link_;
  connection_ptr connection_;
  std::size_t at_ = 0;
  unsigned run_ = 0;
  std::int64_t opens_ms_ = 0;
  std::optional<std::int64_t> repeats_ms_;
};

/// Registers one address in all services, over gRPC or with heartbeats.
class simulated_provider {
public:
  simulated_provider(simulated_cluster& cluster, std::string address,
                     std::vector<std::string> services, bool uses_grpc);

  void step();
  /// Registers immediately, at another node than before.
  void start();
  void stop(bool deregisters);
  /// Deregisters, and doesn't register until `start`.
  void deregister();

  const std::string ip;

private:
  void send_registrations();
  void send_heartbeats();

  simulated_cluster& cluster_;
  const std::vector<std::string> services_;
  std::optional<simulated_connection> grpc_;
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

  simulated_subscriber(simulated_cluster& cluster, std::vector<std::string> services, on_loss lost);

  void step();

  /// By service.
  std::map<std::string, list> lists;

private:
  /// Takes the list that the node would put into a response.
  void ask(const std::string& service);
  void take(const json_value& info, bool is_push);

  simulated_cluster& cluster_;
  const std::vector<std::string> services_;
  on_loss lost_;
  simulated_connection grpc_;
  std::int64_t queries_ms_ = 0;
};

} // namespace nacre::test
