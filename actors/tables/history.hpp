#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <list>
#include <mutex>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "actors/tables/lease.hpp"
#include "containers/shared_text.hpp"
#include "protocol/model/service_key.hpp"

namespace nacre {

/// The kind of change to a service, its instances or its subscribers.
enum class change_kind : std::uint8_t {
  registered,
  updated,
  removed,
  unhealthy,
  healthy,
  subscribed,
  unsubscribed,
  /// The service's actor failed and was rebuilt from its clients.
  rebuilt,
  // Changes of an instance by operators:
  offline,
  online,
  weight_changed,
  metadata_changed,
  // Changes of a service by operators:
  created,
  deleted,
  settings_changed,
  cluster_changed,
  // Callers start or stop to get the instances of another site:
  site_used,
  site_unused,
};

/// Why it changed. Nodes exchange these values as numbers, so add new ones at the end.
enum class change_reason : std::uint8_t {
  /// A request of the client, or on its behalf.
  request,
  /// A heartbeat registered an unknown instance.
  beat,
  /// No heartbeat in time.
  beats_stopped,
  /// The subscriber stopped requesting lists.
  queries_stopped,
  /// The service's actor was restarted.
  restart,
  /// The client's gRPC connection was closed.
  connection_closed,
  /// The client did not answer the check of its silent gRPC connection.
  connection_silent,
  /// Another node reported it without a reason.
  peer,
  /// The node with the client's connection failed or left.
  peer_lost,
  /// The cluster committed that the service is persistent, so its ephemeral instances are hidden.
  persistent_agreed,
  /// A health check of a persistent instance.
  probe,
  /// An operator's change has ended by itself.
  override_ended,
  /// The instances or the settings of joined sites have changed.
  sites,
  /// The list differed from what the client had registered.
  repair,
};

std::string_view to_string(change_kind x);
std::string_view to_string(change_reason x);

struct change_event {
  /// Wall clock.
  wall_time at{};
  /// The client; null for changes by operators and of the service itself.
  lease_ptr who;
  /// Address of the caller, or the node that reported the change. Empty if the client itself made
  /// the request, or if there was none.
  shared_text by;
  change_kind what = change_kind::registered;
  change_reason why = change_reason::request;
  /// Addresses of the instances, separated by commas. For `cluster_changed`, the name of the
  /// cluster, and for `site_used` and `site_unused` that of the site. Empty for an ip:port client,
  /// whose only instance has its address.
  std::string about = {};
};

/// Whether an operator has made this change, and not a client or a node.
bool is_by_operator(const change_event& x);

/// Addresses of the instances that the event is about, separated by commas. Empty if it is about
/// something else.
std::string instances_of(const change_event& x);

/// The last changes of each service. It answers who removed an instance and why, even after the
/// service and its actor were removed. Thread-safe.
///
/// Each service keeps its last 16 changes. Earlier ones go to a list that all services share, so
/// that none is lost if many instances of one service change at the same time. Both are limited: if
/// there are too many services, the one that has not changed for longest is dropped.
///
/// The latest changes by operators have a list of their own, which clients can't fill.
class history_book {
public:
  static constexpr std::size_t events_max = 16;
  /// Changes that wait for `take_new`. Further ones replace the oldest.
  static constexpr std::size_t new_events_max = 10'000;
  static constexpr std::size_t by_operators_max = 1'000;

  explicit history_book(std::size_t services_max = 20'000, std::size_t earlier_max = 50'000)
    : services_max_(services_max), earlier_max_(earlier_max) {}

  void add(const service_ref& service, change_event event);

  /// Oldest first.
  std::vector<change_event> events(const service_key_view& service) const;

  /// Whether the service has changed at this time.
  bool has_event(const service_key_view& service, wall_time at) const;

  /// Whether the service has had an instance, and was not deleted afterwards.
  bool had_instances(const service_key_view& service) const;

  /// The latest changes that operators have made in any service, newest first.
  std::vector<std::pair<service_ref, change_event>> by_operators() const;

  /// Returns what was added since the last call.
  std::vector<std::pair<service_ref, change_event>> take_new();

  /// A compact `change_event`.
  struct stored_event {
    explicit stored_event(change_event x);
    change_kind kind() const { return static_cast<change_kind>(what); }
    /// Takes most of the time of a search, so a filter calls it last.
    change_event event() const;

    std::int64_t at_ms : 48;
    std::int64_t what : 8;
    std::int64_t why : 8;
    lease_ptr who;
    /// `by`, followed by a line break and `about` unless that is empty.
    shared_text details;
  };

  using event_filter = std::function<bool(const service_ref&, const stored_event&)>;

  /// The matching events of all services. Those of one service are in the order in which they were
  /// added. Takes long, but blocks other threads only briefly.
  std::vector<std::pair<service_ref, change_event>> find(const event_filter& is_wanted) const;

private:
  struct service_event {
    /// The service, by the same object as in the key of `entries_`.
    service_ref service;
    stored_event event;
  };

  static std::vector<std::pair<service_ref, change_event>>
  events_in(std::deque<service_event> stored);

  struct entry {
    std::list<service_ref>::iterator place;
    std::vector<stored_event> ring;
    std::uint32_t next = 0;
    bool had_instances = false;
  };

  mutable std::mutex lock_;
  std::size_t services_max_;
  std::size_t earlier_max_;
  /// Least recently changed first.
  std::list<service_ref> services_;
  std::unordered_map<service_ref, entry, service_ref_hash, service_ref_equal> entries_;
  /// Changes that no longer fit into the `ring` of their service.
  std::deque<service_event> earlier_;
  /// How many changes were ever added to `earlier_`.
  std::uint64_t earlier_added_ = 0;
  /// Copies, for `take_new`.
  std::deque<service_event> new_;
  /// Copies, for `by_operators`.
  std::deque<service_event> by_operators_;
};

} // namespace nacre
