#include "actors/cluster/readiness.hpp"

#include <algorithm>

#include "actors/cluster/client_loads.hpp"
#include "actors/cluster/cluster_context.hpp"
#include "actors/cluster/distro_rules.hpp"
#include "actors/cluster/warm_up.hpp"
#include "actors/tables/store_standing.hpp"

namespace nacre {

namespace {

obstacle first_of(obstacle x, obstacle otherwise) { return x != obstacle::none ? x : otherwise; }

obstacle only_if(bool condition, obstacle x) { return condition ? x : obstacle::none; }

std::string_view override_of(const switch_domain& switches) {
  auto& status = switches.overridden_server_status;
  return status && *status != "UP" ? std::string_view(*status) : std::string_view();
}

bool is_joining(const node_context& node) {
  if (!node.cluster)
    return false;
  auto group = node.store.view.get();
  return !group || !group->ready || node.cluster->now()->awaited_link();
}

/// Without a leader, the node must be ready, so that an ordered start continues with the next one.
bool can_finish_import(const node_context& node) {
  auto group = node.store.awaits_import() ? node.store.view.get() : nullptr;
  return group && (group->leads_here || !group->leader.empty());
}

/// After a partition, the instances of the other side arrive with the next comparison.
bool is_just_reunited(const node_context& node, const cluster_view& view) {
  return !view.is_cut_off()
         && node.clock.steady() < view.cut_ended() + node.options.cluster.verify_interval;
}

std::string store_text(const node_context& node) {
  auto group = node.store.view.get();
  if (!group || !group->problem.empty())
    return group ? group->problem : "";
  return group->ready || !group->awaits_contents
           ? ""
           : "it is copying the contents of " + std::to_string(group->missing_contents)
               + " configurations from other nodes";
}

std::string standing_text(const node_context& node) {
  auto group = node.store.view.get();
  return (group ? group->standing_text : "")
         + (node.store.fails ? ", and it can't write to its disk" : "");
}

std::string joining_text(const node_context& node) {
  auto group = node.store.view.get();
  auto view = node.cluster->now();
  bool has_joined = group && group->ready;
  if (auto text = has_joined ? "" : store_text(node); !text.empty())
    return text;
  // Without a vote, this member may be the leader.
  if (auto* x = view->unreached())
    return "it can't reach " + x->address + " yet"
           + (x->link_failure.empty() ? std::string() : ": " + x->link_failure);
  return standing_text(node);
}

std::string or_starting(std::string text) { return text.empty() ? "it is starting" : text; }

} // namespace

std::string describe(obstacle x, const node_context& node) {
  switch (x) {
    case obstacle::none:
      break;
    case obstacle::loading_cluster:
      return or_starting(node.cluster->now()->problem());
    case obstacle::loading_store:
      return or_starting(store_text(node));
    case obstacle::starting:
      return "it is starting";
    case obstacle::loading_sites:
      return "it is loading the services of other sites";
    case obstacle::stopping:
      return "it is stopping";
    case obstacle::store_incomplete:
    case obstacle::store_behind:
    case obstacle::store_outnumbered:
      return standing_text(node);
    case obstacle::importing:
      return "the import of the first start (nacre.import.initial) is not complete";
    case obstacle::no_descriptors:
      return "no file descriptors are left for connections; raise the limit of open files";
    case obstacle::drained:
      return "it is being drained";
    case obstacle::joining:
      return or_starting(joining_text(node));
    case obstacle::overridden:
      return "an operator set the status "
             + std::string(override_of(*node.naming.metadata.switches()));
    case obstacle::warming_up:
      return "it has just started, and waits for its clients";
    case obstacle::cut_off:
      return "it can't reach most other nodes";
  }
  return {};
}

// --- serving ---

obstacle why_not_serving(const node_context& node) {
  return node.cluster && !node.cluster->serves() ? obstacle::loading_cluster
         : !node.store.is_shown                  ? obstacle::loading_store
         : node.is_starting                      ? obstacle::starting
         : node.sites.is_loading                 ? obstacle::loading_sites
                                                 : obstacle::none;
}

obstacle why_no_requests(const node_context& node) {
  return node.stopping ? obstacle::stopping : why_not_serving(node);
}

obstacle why_no_configs(const node_context& node) {
  auto serves = row_of(node.store.standing).serves;
  return serves == served_data::none    ? obstacle::store_incomplete
         : node.store.awaits_import()   ? obstacle::importing
         : serves == served_data::users ? obstacle::store_behind
                                        : obstacle::none;
}

bool may_be_outdated(const node_context& node) {
  return node.cluster
         && (!node.store.is_current || node.cluster->pauses.is_catching_up(node.clock.steady()));
}

obstacle why_no_bridges(const node_context& node) {
  auto why = why_no_requests(node);
  return only_if(why != obstacle::loading_sites, why);
}

bool holds_pushes(const node_context& node) {
  return node.cluster
         && (!node.cluster->serves() || node.cluster->pauses.is_catching_up(node.clock.steady()))
         && holds(distro_rule::hold_pushes_while_behind);
}

// --- taking clients ---

obstacle why_out_of_service(const node_context& node) {
  if (node.connections.descriptors_scarce)
    return obstacle::no_descriptors;
  if (auto why = why_no_requests(node); why != obstacle::none)
    return why;
  if (node.discovery.xds.is_opening)
    return obstacle::starting;
  if (can_finish_import(node))
    return obstacle::importing;
  return node.is_draining() ? obstacle::drained : only_if(is_joining(node), obstacle::joining);
}

obstacle why_unready(const node_context& node) {
  return override_of(*node.naming.metadata.switches()).empty() ? why_out_of_service(node)
                                                               : obstacle::overridden;
}

bool knows_better_node(const node_context& node) {
  auto& row = row_of(node.store.standing);
  return !row.is_ready && row.serves != served_data::all && (row.is_conflict || node.store.fails)
         && !nodes_for_clients(node).empty() && holds(distro_rule::hand_over_clients);
}

obstacle why_no_connections(const node_context& node, std::string_view remote_ip) {
  auto why = why_no_configs(node);
  // A node that is only behind knows nearly all users.
  bool needs_users = why != obstacle::store_behind
                     && node.access.table.protects(access_scope::client)
                     && !node.connections.handed_over.contains(remote_ip, node.clock.steady());
  return first_of(why_not_serving(node), only_if(needs_users, why));
}

obstacle why_no_clients(const node_context& node) {
  auto why = first_of(why_unready(node), why_no_configs(node));
  return first_of(why, only_if(node.cluster && !row_of(node.store.standing).takes_clients,
                               obstacle::store_outnumbered));
}

obstacle why_no_xds_clients(const node_context& node) {
  constexpr milliseconds period{15'000}, refusing{5'000};
  if (node.is_draining())
    return obstacle::drained;
  if (node.cluster && node.cluster->now()->is_cut_off()
      && node.clock.steady().time_since_epoch() % period < refusing)
    return obstacle::cut_off;
  return why_no_requests(node);
}

obstacle why_no_feed(const node_context& node) {
  bool is_alone = node.cluster && !node.cluster->now()->has_quorum_contact();
  return first_of(why_out_of_service(node),
                  first_of(only_if(is_alone, obstacle::cut_off), why_no_configs(node)));
}

// --- empty lists ---

obstacle why_in_doubt(const node_context& node, const service_view* service) {
  if (auto why = why_not_serving(node); why != obstacle::none)
    return why;
  if (auto view = node.cluster ? node.cluster->now() : nullptr;
      view && (view->is_cut_off() || is_just_reunited(node, *view)))
    return obstacle::cut_off;
  bool is_unknown = !service || (!service->has_instances() && !service->has_removals);
  bool is_incomplete = !service || may_lack_instances(*service);
  return first_of(only_if(is_unknown, why_no_configs(node)), // it may lack persistent instances
                  only_if(is_incomplete && is_warming_up(node), obstacle::warming_up));
}

obstacle why_no_empty_list(const node_context& node, const service_view* service) {
  if (auto why = why_not_serving(node); why != obstacle::none)
    return why;
  if (service && service->was_deregistered)
    return obstacle::none;
  if (auto view = node.cluster ? node.cluster->now() : nullptr;
      view && (!view->has_quorum_contact() || is_just_reunited(node, *view)))
    return obstacle::cut_off;
  return service && service->has_removals ? obstacle::none : why_no_configs(node);
}

obstacle why_withheld(const node_context& node, const list_caller& caller,
                      const service_key_view& key, const service_view* service,
                      std::string_view clusters) {
  if (!service || !service->has_instances()) {
    if (auto why = why_no_empty_list(node, service); why != obstacle::none)
      return why;
    // The first provider that has returned may only be registering again, as Dubbo does.
    // `changed_at` is slightly ahead, and the push at the end of the window must not be withheld.
    auto window = node.options.push.merge_window - milliseconds(1);
    if (service && node.next_ref_time() < service->changed_at + window)
      service = nullptr;
  }
  return only_if(is_awaited(node, key, service, clusters) && find_warm_up_caller(caller),
                 obstacle::warming_up);
}

std::string withheld_list_text(obstacle x, const node_context& node) {
  return "this node knows no instances that can be called, but there may be some: "
         + describe(x, node);
}

} // namespace nacre
