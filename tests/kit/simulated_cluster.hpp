#pragma once

#include <cstdlib>
#include <functional>
#include <iostream>
#include <map>
#include <memory>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

#include "actors/cluster/cluster_context.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/connections/connection_client.hpp"
#include "actors/node/remembered_services.hpp"
#include "tests/kit/deterministic.hpp"
#include "tests/kit/nacos_model.hpp"
#include "tests/kit/scripted_prober.hpp"
#include "tests/kit/simulated_network.hpp"

namespace nacre::test {

/// Several nodes in one deterministic actor system over a simulated network.
class simulated_cluster : public deterministic {
public:
  struct node {
    std::string address;
    /// Null while the node is down.
    node_context_ptr context;
    std::int64_t wall_offset_ms = 0;
    unsigned starts = 0;
    /// Without a prober, nothing is probed. Survives a crash.
    std::shared_ptr<scripted_prober> prober = {};
    /// Survives a crash.
    std::shared_ptr<memory_disk> disk = std::make_shared<memory_disk>();
    /// Survives a crash.
    std::optional<saved_time> time = {};
    remembered_services services = {};
    /// The last save of `services`. Survives a crash.
    std::optional<std::string> services_file = {};
    /// How its steady clock differs from the true time.
    std::int64_t steady_offset_us = 0;
    std::int64_t steady_rate_ppm = 0;
    /// Its actors, while the process is paused.
    std::vector<caf::actor> stalled = {};
    /// Its machine has died, so its peers don't see its connections close.
    bool is_silent = false;
    /// A firewall keeps `simulated_connection`s away from it.
    bool is_firewalled = false;
  };

  explicit simulated_cluster(std::uint64_t seed, std::size_t count = 3);
  ~simulated_cluster();

  /// @param members the member list of the node. If empty, it contains all nodes
  void start(std::size_t i, const std::vector<std::size_t>& members = {});
  /// Changes the member list of a running node.
  void list(std::size_t i, const std::vector<std::size_t>& members);
  /// Starts all nodes and waits until they are connected.
  void start_all();
  /// Stops the process without any goodbye.
  void crash(std::size_t i);
  /// Stops the node and informs its peers.
  void leave(std::size_t i);
  /// Gives a stopped node an empty data folder.
  void lose_disk(std::size_t i);
  /// Does to a stopped node's data what a backup and a restore on a new disk do.
  void restore_on_new_disk(std::size_t i);
  /// Pauses the process, as SIGSTOP does. Its connections stay open.
  void stall(std::size_t i);
  void resume(std::size_t i);
  bool up(std::size_t i) const { return nodes[i].context != nullptr; }
  bool ready(std::size_t i) const {
    return up(i) && (is_standalone || nodes[i].context->cluster->serves())
           && nodes[i].context->store.is_shown;
  }
  bool serves_configs(std::size_t i) const {
    return ready(i) && why_no_configs(*nodes[i].context) == obstacle::none;
  }

  /// Drops everything that `a` sends to `b`, until `net->heal()`.
  void cut_way(std::size_t a, std::size_t b) { net->cut(nodes[a].address, nodes[b].address); }
  void cut(std::size_t a, std::size_t b) {
    cut_way(a, b);
    cut_way(b, a);
  }
  /// Cuts a node off from all others.
  void isolate(std::size_t i);

  /// Advances the time of all nodes.
  void run(std::chrono::milliseconds span);

  /// Advances the time until `condition()`. @returns false if that takes longer than `patience`
  template <class Condition>
  bool run_until(Condition condition, std::chrono::milliseconds patience) {
    for (; !condition(); patience -= step_length) {
      if (patience <= 0ms)
        return false;
      run(step_length);
    }
    return true;
  }

  bool all_ready() const;

  static service_ref key(const std::string& name) {
    return make_service_ref({default_namespace, default_group, name});
  }

  /// The instances of a service in order: `ip+` for healthy ones, `ip-` for unhealthy ones.
  std::string shown(std::size_t i, const std::string& service) const;

  /// Whether `shown` equals `wanted` on every running node.
  bool all_show(const std::string& service, const std::string& wanted) const;

  /// Whether all nodes have the same records, by digest.
  bool agree() const;

  // --- clients ---

  pending_write register_instance(std::size_t i, const std::string& service, const std::string& ip,
                                  metadata_map metadata = {}, bool ephemeral = true);
  pending_write deregister(std::size_t i, const std::string& service, const std::string& ip,
                           bool ephemeral = true);
  /// @returns false if the client has to register again
  bool beat(std::size_t i, const std::string& service, const std::string& ip);

  /// The link of a client that acknowledges everything.
  struct test_link final : connection_link {
    explicit test_link(simulated_cluster& x) : cluster(x) {}
    bool send(server_request request) override;
    void close(std::string_view) override {}
    simulated_cluster& cluster;
    /// The connection of the client. Null after a crash of its node.
    std::weak_ptr<connection> of;
    std::size_t at = 0;
    /// For each service, the time and the sorted IPs of the last push.
    std::map<std::string, std::pair<std::int64_t, std::string>> pushed;
    /// Whether an older list was pushed, or a different one with the same time. Like the SDKs for
    /// Go and Python, the client ignores it.
    bool went_back = false;
  };

  struct client {
    std::size_t at = 0;
    connection_ptr connection;
    std::shared_ptr<test_link> link;
  };

  client connect(std::size_t i, std::string version = "Nacos-Go-Client:v2.3.5");
  void disconnect(client& x) { end_connection(x.connection, change_reason::connection_closed); }
  pending_write publish(client& x, const std::string& service, const std::string& ip);
  pending_write publish(client& x, const std::string& service, instance_list what);
  /// @param ip that the request names, if any
  pending_write withdraw(client& x, const std::string& service, const std::string& ip = {});
  pending_write subscribe(client& x, const std::string& service);

  std::vector<node> nodes;
  /// A Nacos cluster that all nodes can reach. Null if there is none.
  std::shared_ptr<nacos_model> nacos;
  std::shared_ptr<simulated_network> net;
  options node_options;
  /// Where `connect` comes from. Instances with other addresses count as behind a proxy.
  std::string peer_ip = "10.9.9.9";
  /// The only node runs without a cluster.
  bool is_standalone = false;
  /// Whether each start of a node gets a random election timeout.
  bool mixes_election_timeouts = false;
  /// How the first node's member list spells the address of the second one. By default, as that
  /// node spells it itself.
  std::map<std::pair<std::size_t, std::size_t>, std::string> spelled;

  /// Called before the actors of a node start.
  std::function<void(std::size_t)> prepare_node;
  /// Called after each step of `run`.
  std::function<void()> after_step;

  static constexpr auto step_length = std::chrono::milliseconds(50);

protected:
  std::size_t pick(std::size_t below) { return rng() % below; }
  bool chance(unsigned percent) { return pick(100) < percent; }

  /// Prints an event of the simulation if `$TRACE` is set.
  template <class... Parts>
  void note(const Parts&... parts) {
    if (!trace_)
      return;
    std::ostringstream line;
    line << now_ms() << ' ';
    (line << ... << parts);
    std::cerr << line.str() << '\n';
  }

private:
  std::vector<std::string> addresses(std::size_t by, const std::vector<std::size_t>& members) const;

  void join_cluster(std::size_t i, const std::vector<std::string>& members);
  steady_time steady_of(std::size_t i);
  void save_for_restarts();

  std::uint64_t connections_ = 0;
  const bool trace_ = std::getenv("TRACE") != nullptr;
};

} // namespace nacre::test
