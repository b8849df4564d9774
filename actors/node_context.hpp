#pragma once

#include <algorithm>
#include <atomic>
#include <functional>
#include <memory>
#include <optional>

#include "actors/base/node_clock.hpp"
#include "actors/parts/access_part.hpp"
#include "actors/parts/bridge_part.hpp"
#include "actors/parts/config_part.hpp"
#include "actors/parts/connection_part.hpp"
#include "actors/parts/discovery_part.hpp"
#include "actors/parts/memory_part.hpp"
#include "actors/parts/naming_part.hpp"
#include "actors/parts/push_part.hpp"
#include "actors/parts/site_part.hpp"
#include "actors/parts/store_part.hpp"
#include "actors/parts/warm_up_part.hpp"
#include "actors/parts/work_part.hpp"
#include "actors/runtime/runtime_context.hpp"
#include "config/options.hpp"
#include "protocol/model/ignored_members.hpp"
#include "protocol/model/naming_rules.hpp"

namespace nacre {

class audit_log;
struct cluster_context;

/// Shared by all actors of one node: options, clock, tables and each other's handles. There are no
/// globals, so a whole cluster fits into one process.
struct node_context {
  /// @param machine the source of the time; tests pass their own
  node_context(nacre::options opts, std::size_t shards_count, clock_source machine = {});

  const nacre::options options;
  const param_check checks;
  node_clock clock;
  runtime_context runtime;

  /// The `lastRefTime` for a list created now: the common time. Clients move between nodes, and
  /// ignore lists that seem older.
  wall_time next_ref_time() const;

  /// The lowest `lastRefTime` for a caller whose last list may be from another node. Read it before
  /// the list, so that the next change has a later time.
  wall_time least_ref_time() const { return cluster ? next_ref_time() : wall_time(); }

  /// The first start of the root actor. Restarts of that actor don't change it.
  std::atomic<steady_time> started{never};

  /// The next multiple of `interval` since the start. Regular timers use it, so that they wake
  /// their threads together.
  steady_time next_tick(steady_time after, milliseconds interval) const {
    return after + interval - (after - started.load()) % interval;
  }

  /// The process has not opened all its ports and files yet.
  std::atomic<bool> is_starting{false};

  /// The node is shutting down. From now on, closed connections and missing heartbeats remove no
  /// instances, because the clients are alive and move to other nodes.
  std::atomic<bool> stopping{false};

  /// Since when an operator takes the node out of service, otherwise `never`. It still answers all
  /// requests, but is not ready for load balancers, and its gRPC clients move to other nodes.
  std::atomic<steady_time> draining_since{never};
  bool is_draining() const { return draining_since.load() != never; }
  /// The operator wants this even if no other node can take the clients.
  std::atomic<bool> draining_is_forced{false};

  // One part for each feature: tables that any thread may read, actors and counters. Each table
  // says who writes it. A supervisor replaces the handle of an actor that it restarts. The actors
  // of services, connections and peers are in `directory`, `connection_table` and `peer_directory`.
  naming_part naming;
  config_part configs;
  access_part access;
  store_part store;
  push_part push;
  connection_part connections;
  memory_part memory;
  work_part work;
  bridge_part bridges;
  discovery_part discovery;
  site_part sites;
  warm_up_part warm_up;

  /// This node's own address; empty in tests.
  std::string own_ip;
  /// Null in tests without a network. Then nothing is probed.
  std::shared_ptr<nacre::prober> prober;
  /// Null in tests without a data folder. Then nothing is recorded.
  std::shared_ptr<audit_log> audit;
  /// Null in a standalone node.
  std::shared_ptr<cluster_context> cluster;
  /// Empty unless the node runs alone although members are configured.
  cell<std::optional<ignored_members>> ignores_members;
  /// Whether the data folder had data of Nacos at the start. Set before the ports open.
  bool has_nacos_folder = false;
  /// Nacos has written to it after the first import.
  bool has_newer_copies = false;
  /// A random number that identifies this run of the process, so that writes of an earlier run can
  /// be told apart.
  std::uint64_t run_id = 0;
  /// Whether actors that wait for the disk have their own threads. False in virtual time.
  bool has_threads_for_disk = false;

  std::size_t shard_of(const client_id& client) const {
    return client.hash() % naming.shards.size();
  }
  client_shard_actor shard(const client_id& client) const {
    return naming.shards[shard_of(client)].get();
  }
};

using node_context_ptr = std::shared_ptr<node_context>;

/// Asks all nodes to agree on a change of replicated data. Any thread.
void send_change(const node_context& context, propose change);

/// Why a configuration can't be changed directly: its group is a mirror, or it needs a review.
/// @param by as for `reviews::refusal_of`
std::optional<std::string> refusal_of(const node_context& context, const configs::change& x,
                                      std::string_view by);

/// Counts and logs a request that was refused at a limit. @returns the error for the client
outcome limit_reached(const node_context& context, refusal_counter& refused, std::string why);

/// Counts and logs a request that was refused because there are too many services. @returns the
/// error for the client
outcome services_limit_reached(node_context& context);

/// Returns true once the time for a syntax check that starts now is over. Must not outlive the
/// node.
std::function<bool()> syntax_time_limit(const node_context& context);

} // namespace nacre
