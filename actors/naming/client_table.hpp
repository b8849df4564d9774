#pragma once

#include <algorithm>
#include <cstdint>
#include <unordered_map>
#include <vector>

#include "actors/naming/lease_checks.hpp"
#include "actors/runtime/clocks.hpp"
#include "actors/tables/publication.hpp"
#include "containers/pointer_set.hpp"

namespace nacre {

/// A lease that was not renewed in time, as found by `client_table::due`.
struct lapse {
  enum class kind : std::uint8_t {
    /// No heartbeat for `beat_timeout`.
    unhealthy,
    /// No heartbeat for `delete_timeout`.
    removed,
    /// A UDP subscriber stopped requesting lists.
    unsubscribed,
  };
  kind what;
  lease_ptr lease;
};

/// The current rules for checking leases. Leases of clients that another node is responsible for
/// are not checked.
struct lapse_rules {
  /// Nacos' switch `healthCheckEnabled`. If false, no instance becomes unhealthy or is removed.
  bool checks_enabled = true;
  /// `nacos.naming.expireInstance`
  bool expire_instance = true;
  milliseconds subscriber_timeout{30'000};
  /// All leases count as renewed at this time. Before it, the node could not take heartbeats.
  steady_time renewed_at_least{};
  /// When the connection to another node was restored. Clients may have sent their heartbeats to
  /// that node, so each gets another heartbeat interval from here.
  steady_time reunited = never;
  /// No lease with heartbeats lapses before this time, because this node suspected a local fault.
  steady_time lapsed_at_least = never;

  /// When the lease starts: all timeouts of `x` count from this time.
  steady_time term_starts(const lease& x) const {
    constexpr milliseconds relay{2'000};
    auto next_beat = reunited + x.beat_interval.load() + relay;
    auto held = x.has_beaten ? lapsed_at_least : never;
    return std::max({x.renewed.load(), x.term_starts.load(), renewed_at_least,
                     std::max(next_beat, held) - x.beat_timeout.load()});
  }
};

/// What the clients of one `client_shard` publish and subscribe to, and which of their leases were
/// not renewed in time. Uses no actor and no clock. Not thread-safe.
class client_table {
  struct client_hash {
    std::size_t operator()(const publication& x) const { return x.lease->client.hash(); }
  };

  struct same_client {
    static const client_id& of(const client_id& x) { return x; }
    static const client_id& of(const publication& x) { return x.lease->client; }
    template <class Key>
    bool operator()(const publication& x, const Key& key) const {
      return of(x) == of(key);
    }
  };

  using single_publications = pointer_set<const publication, client_hash, same_client>;

public:
  /// The client's publication for this service, null if there is none.
  publication_ptr find(const client_id& client, const service_key_view& service) const;

  subscriber_ptr find_subscription(const client_id& client, const service_key_view& service) const;

  /// An equal id. It shares its text with the client's publications, if it has several.
  const client_id& shared_id(const client_id& client) const;

  /// Adds or replaces.
  void put(const publication_ptr& x, steady_time now);
  void put(const subscriber_ptr& x, steady_time now);

  /// @returns what was removed, null if nothing
  publication_ptr remove(const client_id& client, const service_key_view& service);
  subscriber_ptr remove_subscription(const client_id& client, const service_key_view& service);

  /// Returns leases that were not renewed in time. The caller then calls `remove` or `put`; a lease
  /// that stays is checked again later. Each call checks a limited number of leases, so that other
  /// messages don't wait: `has_due` returns whether there are more.
  std::vector<lapse> due(steady_time now, const lapse_rules& rules);

  /// Whether any lease will have to be checked.
  bool has_checks() const { return !publisher_checks_.empty() || !subscriber_checks_.empty(); }

  /// Whether leases have to be checked at `now`.
  bool has_due(steady_time now) {
    return publisher_checks_.has_due(now) || subscriber_checks_.has_due(now);
  }

  /// Adds all publications and subscriptions of one service, from which a restarted `service` actor
  /// rebuilds its state.
  void collect(const service_key_view& service, std::vector<publication_ptr>& publications,
               std::vector<subscriber_ptr>& subscribers) const;

  /// Starts to check the lease, because this node has become responsible for its client.
  void schedule_check(const lease_ptr& x, steady_time now) {
    if (!x->check_scheduled)
      schedule_publisher(x, now, now);
  }

  /// The position of an incremental scan of all clients.
  class walk {
    friend class client_table;
    single_publications::walk sole;
    bool has_seen_sole = false;
    std::size_t bucket = 0;
    std::size_t buckets = 0;
  };

  /// Continues a scan with about `clients` more clients, and calls `f` with each publication that
  /// needs heartbeats. The table may change between two calls. The scan sees every client that
  /// stays in it at least once.
  /// @returns whether there are more clients
  template <class F>
  bool walk_ephemeral(walk& at, std::size_t clients, F f) const {
    auto see = [&](const publication_ptr& x) {
      if (x->lease->client.kind == client_kind::ephemeral)
        f(x);
    };
    if (!at.has_seen_sole) {
      at.has_seen_sole = !sole_.walk_on(at.sole, clients, see);
      return !at.has_seen_sole || !others_.empty();
    }
    if (at.buckets != others_.bucket_count()) {
      at.bucket = 0; // rehashed: start again
      at.buckets = others_.bucket_count();
    }
    for (std::size_t seen = 0; at.bucket < at.buckets && seen < clients; ++at.bucket, ++seen)
      for (auto i = others_.begin(at.bucket); i != others_.end(at.bucket); ++i, ++seen)
        for (auto& [hash, x] : i->second.publications)
          see(x);
    return at.bucket < at.buckets;
  }

  /// Calls `f` with each publication.
  template <class F>
  void for_each_publication(F f) const {
    sole_.each(f);
    for (auto& [client, of_it] : others_)
      for (auto& [hash, x] : of_it.publications)
        f(x);
  }

  std::size_t clients() const { return sole_.size() + others_.size(); }
  /// Clients with persistent instances, which need no heartbeats.
  std::size_t persistent_clients() const { return persistent_clients_; }
  std::size_t publications() const { return publications_; }
  std::size_t subscriptions() const { return subscriptions_; }

private:
  /// Sorted by the hash of the service, as a client may have thousands. A search then reads no
  /// item that doesn't match.
  template <class Item>
  using by_service = std::vector<std::pair<std::size_t, Item>>;

  struct lists {
    by_service<publication_ptr> publications;
    by_service<subscriber_ptr> subscriptions;
  };

  using other_clients = std::unordered_map<client_id, lists, client_id_hash>;

  /// Maximum time between two checks of a lease, so that shorter timeouts take effect.
  static constexpr milliseconds check_interval_max{5'000};

  /// Maximum number of leases that one call of `due` checks, and returns.
  static constexpr std::size_t looks_max = 2'500;
  static constexpr std::size_t lapses_max = 250;

  const publication_ptr* find_sole(const client_id& client) const {
    return sole_.find(client, client.hash());
  }
  const lists* find_other(const client_id& client) const;
  /// The client's entry in `others_`. Creates it, or moves the client there from `sole_`.
  lists& widen(const client_id& client);
  /// Adds or replaces `x`, wherever its client is stored.
  /// @returns what the client published before, null if nothing
  publication_ptr put_row(const publication_ptr& x);
  /// Counts a persistent client that was added (`more` is 1) or removed (-1).
  void count(const client_id& client, int more);
  /// Removes the client if it has neither publications nor subscriptions left.
  void tidy(other_clients::iterator i);
  bool publishes(const lease& x) const;
  bool subscribes(const lease& x) const;
  void schedule_publisher(const lease_ptr& x, steady_time due, steady_time now);
  void schedule_subscriber(const lease_ptr& x, steady_time due, steady_time now);
  void check_publisher(const lease_ptr& x, steady_time now, const lapse_rules& rules,
                       std::vector<lapse>& lapses);
  void check_subscriber(const lease_ptr& x, steady_time now, const lapse_rules& rules,
                        std::vector<lapse>& lapses);

  /// Clients that publish for one service and subscribe to none. Nearly all do.
  single_publications sole_;
  /// All other clients. A client never moves back, so an incremental scan can't miss it.
  other_clients others_;
  lease_checks publisher_checks_;
  lease_checks subscriber_checks_;
  std::size_t persistent_clients_ = 0;
  std::size_t publications_ = 0;
  std::size_t subscriptions_ = 0;
};

} // namespace nacre
