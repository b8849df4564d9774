#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <functional>
#include <mutex>
#include <shared_mutex>
#include <string_view>
#include <vector>

#include "actors/runtime/clocks.hpp"
#include "containers/keyed_hash.hpp"
#include "containers/pointer_set.hpp"
#include "protocol/model/client_id.hpp"
#include "protocol/model/metadata.hpp"
#include "protocol/model/service_key.hpp"

namespace nacre {

/// Keeps the publication or subscription of one client of one service alive. Any thread renews it
/// when the client sends a heartbeat or a query. If it is not renewed in time, only the client's
/// `client_shard` decides what happens.
struct lease : boost::intrusive_ref_counter<lease, boost::thread_safe_counter> {
  lease(service_ref svc, client_id cl, steady_time now, lease_terms terms = {})
    : service(std::move(svc)), client(std::move(cl)), renewed(now) {
    set_terms(terms);
  }

  void set_terms(const lease_terms& x) const {
    beat_interval = short_span(x.beat_interval_ms);
    beat_timeout = short_span(x.beat_timeout_ms);
    delete_timeout = short_span(x.delete_timeout_ms);
  }

  /// How long a heartbeat counts. The metadata may set a delete timeout that is the shorter one.
  short_span first_timeout() const { return std::min(beat_timeout.load(), delete_timeout.load()); }

  // This order avoids padding.
  /// From the metadata of the instance, including overrides. So are both timeouts below.
  mutable std::atomic<short_span> beat_interval;
  const service_ref service;
  const client_id client;
  mutable std::atomic<steady_time> renewed;
  /// The timeouts start at this time at the earliest. Set when this node becomes responsible for
  /// the client, as its last heartbeats went to another node.
  mutable std::atomic<steady_time> term_starts{steady_time{}};
  mutable std::atomic<short_span> beat_timeout;
  mutable std::atomic<short_span> delete_timeout;
  /// `lastRefTime` of the newest list sent to a subscriber. Older lists are no longer sent.
  mutable std::atomic<wall_time> pushed_ref_time{wall_time{}};
  /// False after heartbeats stopped. The next heartbeat then has to go to the `client_shard`.
  mutable std::atomic<bool> healthy{true};
  /// Not checked for missing heartbeats, because of `enableClientBeat` in the metadata.
  mutable std::atomic<bool> exempt{false};
  /// Another node is responsible for the client. Heartbeats are forwarded to it.
  mutable std::atomic<bool> responsible_elsewhere{false};
  /// The `client_shard` has scheduled the next check. Used only by that actor.
  mutable bool check_scheduled = false;
  /// Is in the lease table's list of renewals to forward.
  mutable std::atomic<bool> passing_on{false};
  /// The metadata sets the heartbeat interval. Otherwise the node's switch does.
  mutable std::atomic<bool> own_interval{false};
  /// This node has received a heartbeat for it.
  mutable std::atomic<bool> has_beaten{false};
  /// The last round of the `lease_table` in which a heartbeat was forwarded to all nodes.
  mutable std::atomic<std::uint8_t> told_round{0};
};

static_assert(sizeof(lease) <= 80);

using lease_ptr = boost::intrusive_ptr<const lease>;

inline lease_ptr make_lease(service_ref service, client_id client, steady_time now,
                            lease_terms terms = {}) {
  return new lease(std::move(service), std::move(client), now, terms);
}

enum class renewal : std::uint8_t {
  /// Renewed. Nothing else has to be done.
  renewed,
  /// Renewed, but the instance is unhealthy. Its `client_shard` must be notified.
  unhealthy,
  /// The instance is not registered.
  unknown,
};

struct renewal_result {
  renewal state = renewal::unknown;
  /// Heartbeat interval from the instance's metadata, 0 if it sets none.
  short_span beat_interval{0};
};

/// All leases of ip:port clients, by service and address. A heartbeat needs one look-up here and no
/// message to an actor. Thread-safe, with short locks on one of many stripes.
class lease_table {
public:
  renewal_result renew(const hashed_service_key& service, std::string_view ip, std::uint16_t port,
                       steady_time now) const;

  /// The same for a heartbeat that another node has forwarded.
  /// @param all_know whether that node has also forwarded it to all other nodes
  renewal renew_for_peer(const hashed_service_key& service, std::string_view ip, std::uint16_t port,
                         steady_time now, bool all_know) const;

  /// Notes that other nodes have to learn of the latest heartbeat for `x`.
  void forward(const lease_ptr& x) const;

  /// Sets what `forward` calls, under a lock, if no other heartbeat was waiting.
  void on_first_forward(std::function<void()> f);

  /// Returns the leases renewed since the last call whose heartbeats have to be forwarded: to the
  /// responsible node, or to all nodes if it is the first one in this round.
  std::vector<lease_ptr> take_forwarded();

  /// A standalone node stays in round 0, in which no heartbeats are forwarded.
  void start_round() { round_ = static_cast<std::uint8_t>(round_ % UINT8_MAX + 1); }
  std::uint8_t round() const { return round_; }

  /// Adds `x`. Replaces an older lease of the same client and service.
  void insert(const lease_ptr& x);

  /// Removes `x`, but no newer lease in its place, if `condition()` holds. No other thread can
  /// renew it during this call.
  /// @returns whether `x` is no longer in the table
  template <class Condition>
  bool erase_if(const lease_ptr& x, Condition condition) {
    auto& part = stripe_of(hash_of(*x));
    std::unique_lock guard(part.lock);
    auto known = part.leases.find(*x);
    if (!known || *known != x)
      return true;
    if (!condition())
      return false;
    part.leases.erase(*x);
    return true;
  }

  void erase(const lease_ptr& x) {
    erase_if(x, [] { return true; });
  }

  /// Removes every lease for which `condition(const lease&)` holds.
  template <class Condition>
  void erase_all_if(Condition condition) {
    for (auto& part : stripes_) {
      std::unique_lock guard(part.lock);
      part.leases.erase_if(condition);
    }
  }

  /// Calls `f(const lease&)` with a representative sample of about `wanted` leases, or with all if
  /// there are no more.
  template <class F>
  void sample(std::size_t wanted, F f) const {
    auto share = size() <= wanted ? wanted : wanted / stripes_count;
    for (auto& part : stripes_) {
      std::shared_lock guard(part.lock);
      part.leases.some(share, f); // in the order of their hashes
    }
  }

  /// Runs `f`. No other thread can renew `x` during this call.
  template <class F>
  void exclusively(const lease_ptr& x, F f) {
    auto& part = stripe_of(hash_of(*x));
    std::unique_lock guard(part.lock);
    f();
  }

  std::size_t size() const;

private:
  struct address {
    service_key_view service;
    std::string_view ip;
    std::uint16_t port;
    std::size_t hash;
  };

  static std::size_t hash_of(std::size_t service, std::string_view ip, std::uint16_t port) {
    return (service * 31 + keyed_hash(ip)) * 0x9E3779B97F4A7C15ull + port * 0xC2B2AE3D27D4EB4Full;
  }

  static std::size_t hash_of(const lease& x) {
    return hash_of(x.service->hash, x.client.ip, x.client.port);
  }

  struct hasher {
    std::size_t operator()(const lease& x) const { return hash_of(x); }
  };

  struct equal {
    bool operator()(const lease& a, const address& b) const {
      return a.client.port == b.port && a.client.ip == b.ip && a.service->view() == b.service;
    }
    bool operator()(const lease& a, const lease& b) const {
      return a.client.port == b.client.port && a.client.ip == b.client.ip && a.service == b.service;
    }
  };

  struct stripe {
    mutable std::shared_mutex lock;
    pointer_set<const lease, hasher, equal> leases;
  };

  static constexpr std::size_t stripes_count = 64;

  const stripe& stripe_of(std::size_t hash) const { return stripes_[(hash >> 32) % stripes_count]; }
  stripe& stripe_of(std::size_t hash) { return stripes_[(hash >> 32) % stripes_count]; }

  std::vector<stripe> stripes_{stripes_count};

  std::atomic<std::uint8_t> round_{0};
  mutable std::mutex forwarded_lock_;
  mutable std::vector<lease_ptr> forwarded_;
  std::function<void()> on_first_forward_ = [] {};
};

} // namespace nacre
