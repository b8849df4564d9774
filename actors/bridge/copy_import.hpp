#pragma once

#include <deque>
#include <map>
#include <memory>
#include <set>
#include <unordered_map>
#include <vector>

#include "actors/bridge/copy_client.hpp"
#include "actors/bridge/nacos_catalog.hpp"
#include "actors/bridge/nacos_channel.hpp"
#include "actors/bridge/nacos_messages.hpp"
#include "actors/bridge/needed_configs.hpp"
#include "actors/bridge/removal_rules.hpp"
#include "actors/bridge/request_budget.hpp"

namespace nacre {

/// A node that is no longer responsible for a service keeps its copies until the other one has
/// published them.
inline constexpr milliseconds bridge_handover{10'000};

/// Which nodes of this cluster copy a service. In a cluster, two nodes publish it in Nacos, over
/// different servers, so that no failure of one node removes the copies.
class bridge_duty {
public:
  explicit bridge_duty(const node_context& node) : node_(node) {}

  /// 0 for the responsible node, 1 for its deputy, and more for all others.
  std::size_t rank(const service_key& service) const;
  /// Whether this node does what is done once for the whole link.
  bool leads(const std::string& link) const;
  std::size_t nodes() const;
  /// Changes whenever ranks may have changed.
  std::uint64_t version() const;

private:
  std::size_t rank_of(std::string_view text) const;

  const node_context& node_;
};

/// Copies the instances that are registered in Nacos into nacre: follows each service for which
/// this node is responsible. Part of an actor.
class copy_import {
public:
  /// @param budget shared with `copy_export`
  copy_import(caf::actor_system& system, node_context_ptr node, const bridge_link& link,
              nacos_requests& requests, request_budget& budget);

  /// Sets the names of the services in Nacos. @param is_complete whether there are no others
  void set_services(const std::vector<service_ref>& all, bool is_complete, steady_time now);

  /// Whether Nacos is known to have the service.
  bool knows(const service_ref& service) const { return services_.contains(service); }

  /// Whether Nacos' last list for subscribers has this instance. @param id `ip:port:cluster`
  bool is_online_in_nacos(const service_ref& service, const std::string& id) const;

  /// Copies a service that a client has asked for, until the responsible node has found it too.
  void borrow(const service_ref& service, steady_time now);

  /// Subscribes again, in case Nacos has forgotten the subscription or lost a push.
  void refresh(const service_ref& service);

  /// Takes the true health of instances that Nacos shows as healthy to subscribers.
  void take_health(const catalog_service& there);

  /// Services whose list has lost instances, with the clusters of these. The caller removes those
  /// that it has dealt with.
  std::map<service_ref, std::set<std::string>>& shrunk() { return shrunk_; }
  /// Sends what is due. Call this regularly.
  void check(steady_time now);
  /// While it is paused, all copies stay as they are.
  void pause(bool paused);
  /// The link was removed.
  void end() { client_.end(); }

  /// Removes copies that wait because many are missing.
  void accept_removals(steady_time now);

  const copy_client& client() const { return client_; }
  /// A server with an open connection, otherwise the first one.
  std::size_t working_server() const;
  bool is_connected() const;
  /// Why there is no connection, or why this node refuses copies. Empty if all is well.
  std::string problem() const;

  /// Without those that another node has taken over.
  std::size_t copies() const;
  /// Calls `f` with each service and copy.
  template <class F>
  void for_each_copy(F f) const {
    for (auto& [service, x] : services_)
      for (auto& one : x.copies)
        f(service, one);
  }
  /// Changes the health of a copy, until Nacos sends another list.
  /// @param id `ip:port:cluster`
  void set_health(const service_ref& service, const std::string& id, bool healthy);

  /// Services whose list has not arrived yet.
  std::size_t waiting() const;
  /// Copies that are no longer in Nacos' lists, and wait because of a doubt.
  struct doubtful {
    service_ref service;
    removal_rules::doubt why;
    std::size_t instances;
  };
  std::vector<doubtful> doubtful_removals() const;
  /// Whether nacre may have copies of the service that Nacos no longer lists.
  bool has_doubts(const service_ref& service) const;
  /// Instances that nacre can't store, by service.
  const std::map<service_ref, std::vector<std::string>>& rejected() const { return rejected_; }

private:
  struct followed {
    std::size_t reader = 0;
    /// Nacos lists the service.
    bool is_listed = true;
    /// A subscription was sent.
    bool is_asked = false;
    /// The connection reports changes.
    bool is_current = false;
    /// The copies in nacre belong to this node.
    bool is_ours = false;
    /// Since when another node is responsible, while this node still has copies.
    steady_time released = never;
    steady_time borrowed_until = never;
    instance_list copies;
    bool hides_health = false;
    removal_rules::doubt doubt = removal_rules::doubt::none;
    /// Those of the copies that Nacos no longer lists.
    instance_list missing;
    steady_time look_again = never;
    /// Another server still lists instances, although that of the subscription lists none.
    bool is_contradicted = false;
    /// The node has refused the copies, for example at a limit.
    bool is_refused = false;
  };
  using service_map =
    std::unordered_map<service_ref, followed, service_ref_hash, service_ref_equal>;

  /// A connection for the subscriptions of one namespace, which pushes don't name.
  struct reader {
    std::string namespace_id;
    std::unique_ptr<nacos_channel> channel;
  };

  /// The connection for a service, which is created if there is none.
  std::size_t reader_of(const service_key& service);
  /// Learns names from the copies of other nodes, so that this node can take them over before it
  /// has read them from Nacos.
  void follow_known_copies(steady_time now);
  void on_open(std::size_t reader);
  void on_push(std::size_t reader, const std::string& type, const std::string& body);
  /// Looks at a service now, or at `at`.
  void plan(const service_ref& service, steady_time at = never);
  void visit(const service_ref& service, followed& x, steady_time now);
  void adopt(const service_ref& service, followed& x);
  void release(const service_ref& service, followed& x, steady_time now);
  void subscribe(const service_ref& service, followed& x, steady_time now);
  /// Only while the connection is open.
  void unsubscribe(const service_ref& service, const followed& x);
  void query(const service_ref& service, std::size_t reader, removal_rules::doubt resolved,
             steady_time now);
  void on_answer(const service_ref& service, std::size_t reader, removal_rules::doubt resolved,
                 const nacos_answer& answer);
  void take(followed& x, nacos::service_list list, std::size_t reader,
            removal_rules::doubt resolved);
  /// Leaves out new instances that have to wait for a configuration.
  void hold_back(const followed& x, const service_ref& service, instance_list& next);
  /// Replaces the copies in nacre.
  void publish(const service_ref& service, followed& x, instance_list next);
  void send_copies(const service_ref& service, const followed& x);
  /// A reader with an open connection to another server.
  std::optional<std::size_t> other_reader(std::size_t than) const;

  const node_context_ptr node_;
  nacos_requests& requests_;
  const bridge_duty duty_;
  request_budget& budget_;
  copy_client client_;
  const std::size_t servers_;
  std::vector<reader> readers_;
  service_map services_;
  /// Services to look at, by time. A service may occur several times.
  std::multimap<steady_time, service_ref> agenda_;
  removal_rules rules_;
  needed_configs needed_;
  std::map<service_ref, std::vector<std::string>> rejected_;
  std::map<service_ref, std::set<std::string>> shrunk_;
  std::size_t copies_ = 0;
  /// Why this node has refused copies last.
  std::string refusal_;
  std::uint64_t duty_version_ = 0;
  bool is_paused_ = false;
  steady_time handover_until_ = never;
  steady_time next_search_ = never;
  steady_time now_ = never;
};

} // namespace nacre
