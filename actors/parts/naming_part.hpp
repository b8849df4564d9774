#pragma once

#include <atomic>
#include <vector>

#include "actors/base/gauge.hpp"
#include "actors/base/refusal_counter.hpp"
#include "actors/base/snowflake.hpp"
#include "actors/directory.hpp"
#include "actors/interfaces.hpp"
#include "actors/runtime/cell.hpp"
#include "actors/tables/change_ranking.hpp"
#include "actors/tables/history.hpp"
#include "actors/tables/lease.hpp"
#include "actors/tables/metadata_store.hpp"
#include "actors/tables/query_rounds.hpp"
#include "actors/tables/repetition_filter.hpp"
#include "actors/tables/trace_ring.hpp"

namespace nacre {

/// Services and instances, and what operators set for them.
struct naming_part {
  explicit naming_part(std::size_t shards_count) : shards(shards_count) {}

  /// Whether a service has had an instance since it was last deleted. Checks both its view and its
  /// history, because either may have expired.
  bool had_instances(const service_key_view& service) const {
    auto view = directory.find(service);
    return (view && view->has_lost_instances) || history.had_instances(service);
  }

  nacre::directory directory;
  lease_table leases;
  metadata_store metadata;
  history_book history;
  trace_ring trace;
  change_ranking changes;
  query_rounds queries;
  snowflake_ids instance_ids;
  /// Finds out which refusals are logged already.
  repetition_filter refused_registrations{milliseconds(600'000)};

  cell<service_registry_actor> registry;
  std::vector<cell<client_shard_actor>> shards;
  cell<override_keeper_actor> override_keeper;
  cell<health_check_actor> health_check;

  gauge instances;
  gauge unhealthy_instances;
  /// Clients of all services: a client of two services counts twice.
  gauge publications;
  /// The publications among them that belong to gRPC connections.
  gauge connection_publications;
  /// Ephemeral publications that are not listed, because their service is persistent.
  gauge hidden_publications;
  /// Clients in the shards: ip:port clients, and gRPC clients of other nodes.
  gauge clients;
  /// Clients with persistent instances, which send no heartbeats.
  gauge persistent_clients;
  /// Persistent instances that are unhealthy, on all nodes.
  std::atomic<std::size_t> unhealthy_persistent{0};
  /// Persistent instances that this node can't check, because their host names don't resolve.
  struct unresolved_instances {
    std::size_t count = 0;
    /// Address and service of the first one.
    std::string example;
  };
  cell<unresolved_instances> unresolved;
  /// When another node last reached targets that fail here. `never` once this node reaches them.
  std::atomic<steady_time> checks_refuted_at{never};
  /// Health checks of persistent instances, by their type.
  std::atomic<std::uint64_t> tcp_checks{0};
  std::atomic<std::uint64_t> http_checks{0};
  std::atomic<std::uint64_t> mysql_checks{0};
  /// Number of the last attempt of a restarted `client_shard` to recover its clients.
  std::atomic<std::uint64_t> last_attempt{0};

  struct {
    refusal_counter services;
    refusal_counter instances;
    refusal_counter namespaces;
    refusal_counter stored_bytes;
  } refused;
};

} // namespace nacre
