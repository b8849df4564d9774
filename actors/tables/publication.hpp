#pragma once

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include <boost/container/small_vector.hpp>

#include "actors/tables/lease.hpp"
#include "actors/tables/list_receipts.hpp"
#include "containers/persistent_set.hpp"
#include "protocol/model/instance.hpp"
#include "protocol/nacos/warm_up_callers.hpp"

namespace nacre {

/// Most publications have one instance, which then needs no allocation of its own.
using instance_list = boost::container::small_vector<instance, 1>;

/// The instances of one client in one service. Immutable: a change makes a new publication with the
/// same lease.
struct publication : boost::intrusive_ref_counter<publication, boost::thread_safe_counter> {
  publication(lease_ptr l, instance_list&& xs) : lease(std::move(l)), instances(std::move(xs)) {}

  bool ephemeral() const { return lease->client.kind != client_kind::persistent; }

  /// Whether all instances are healthy.
  bool healthy() const {
    return std::ranges::all_of(instances, [](auto& x) { return x.healthy; });
  }

  const lease_ptr lease;
  /// Exactly one for an ip:port client. Any number, even none, for a connection.
  const instance_list instances;
};

using publication_ptr = boost::intrusive_ptr<const publication>;

inline publication_ptr make_publication(lease_ptr lease, instance_list instances) {
  return new publication(std::move(lease), std::move(instances));
}

bool same_publication(const publication& a, const publication& b);

/// The addresses of a publication's instances, to compare them with those of other publications.
/// This takes one look-up per instance, as a connection may publish thousands. The publication must
/// outlive this object.
class publication_addresses {
public:
  explicit publication_addresses(const publication& x);

  /// Whether `x` has an instance with the same ip, port and cluster.
  bool meet(const publication& x) const;

  /// Whether more than half of the instances of `x` have one of these addresses.
  bool cover_most(const publication& x) const;

private:
  std::set<std::tuple<std::string_view, std::uint16_t, std::string_view>> known_;
};

/// A copy of `x` whose instances are all healthy, or all unhealthy.
publication_ptr with_health(const publication& x, bool healthy);

/// The subscription of one client of one service.
struct subscriber : boost::intrusive_ref_counter<subscriber, boost::thread_safe_counter> {
  subscriber(lease_ptr l, std::vector<std::string> wanted, shared_text app_name,
             shared_text user_agent, short_text ip_of_client = {})
    : lease(std::move(l)),
      clusters(std::move(wanted)),
      app(std::move(app_name)),
      agent(std::move(user_agent)),
      client_ip(std::move(ip_of_client)) {}

  /// Its position in `clusters`, or their number.
  std::size_t selection_of(std::string_view wanted) const {
    return static_cast<std::size_t>(std::ranges::find(clusters, wanted) - clusters.begin());
  }
  bool wants(std::string_view wanted) const { return selection_of(wanted) < clusters.size(); }

  /// The client has received this list. Does nothing if it has not subscribed to these clusters.
  void confirm(std::string_view wanted, list_id list, steady_time now) const;
  void note_sent(std::string_view wanted, list_id list) const;

  list_caller as_caller() const { return {is_connection(lease->client.kind), agent}; }

  /// The client's address, for operators.
  std::string ip() const { return (client_ip.empty() ? lease->client.ip : client_ip).str(); }
  std::string address() const {
    return client_ip.empty() ? lease->client.address() : client_ip.str();
  }

  /// Maximum number of cluster selections per client. A further one replaces the oldest.
  static constexpr std::size_t clusters_max = 8;

  const lease_ptr lease;
  /// The `clusters` texts as the client wrote them, the newest last. Each gets its own push, which
  /// repeats the text.
  const std::vector<std::string> clusters;
  const shared_text app;
  const shared_text agent;
  /// Empty for an ip:port client, whose id contains its address.
  const short_text client_ip;
  mutable list_receipts receipts{clusters.size()};
};

using subscriber_ptr = boost::intrusive_ptr<const subscriber>;

bool same_subscriber(const subscriber& a, const subscriber& b);

/// The object that replaces `known`, which may be null: `known` itself if nothing has changed,
/// otherwise `changed` with its receipts.
subscriber_ptr successor_of(const subscriber_ptr& known, subscriber_ptr changed);

/// The cluster selections of `known`, which may be null, and `wanted`. Drops the oldest selection
/// if there are too many.
std::vector<std::string> with_selection(const subscriber* known, const std::string& wanted);

/// Publications and subscribers of a service are sorted by client id.
struct key_by_client {
  template <class Pointer>
  const client_id& operator()(const Pointer& x) const {
    return x->lease->client;
  }
};

/// Identifies the object, not its content. 0 for null, and for persistent publications, which have
/// no Distro record.
struct publication_checksum {
  std::uint32_t operator()(const publication_ptr& x) const;
};

using publication_set = persistent_set<publication_ptr, key_by_client, publication_checksum>;
using subscriber_set = persistent_set<subscriber_ptr, key_by_client>;

} // namespace nacre
