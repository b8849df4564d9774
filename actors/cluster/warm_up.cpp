#include "actors/cluster/warm_up.hpp"

#include <algorithm>

#include "actors/cluster/cluster_context.hpp"
#include "actors/cluster/distro_rules.hpp"

namespace nacre {

namespace {

/// A member without doubts has the instances of all clients, and this node has loaded them.
bool has_sure_member(const node_context& node) {
  return node.cluster && std::ranges::any_of(node.cluster->peers.all(), [](auto& x) {
           auto report = x->report.get();
           return x->open() && report && report->is_sure;
         });
}

/// A node without replicated data founds a new cluster with others, although it may have had
/// services.
bool has_member_with_services(const node_context& node) {
  return node.cluster && std::ranges::any_of(node.cluster->peers.all(), [](auto& x) {
           auto report = x->report.get();
           return report && std::ranges::contains(report->linked, x->address);
         });
}

} // namespace

bool may_lack_instances(const service_view& x, std::string_view clusters) {
  if (x.kind == service_kind::persistent)
    return false;
  if (!x.has_had_usable && x.foreign_instances() == 0)
    return x.instances == 0 || holds(distro_rule::await_usable_instance);
  // After a removal, callers have replaced their earlier lists, and would keep removed instances.
  return !x.has_removals && !clusters.empty() && !x.has_instances_in(clusters);
}

milliseconds warm_up_left(const node_context& node) {
  if (node.warm_up.is_over || has_sure_member(node))
    return milliseconds(0);
  auto began = node.warm_up.began.load();
  auto passed = began == never ? milliseconds(0) : node.clock.steady() - began;
  return std::max(node.options.push.warm_up - passed, milliseconds(0));
}

bool is_awaited(const node_context& node, const service_key_view& key, const service_view* service,
                std::string_view clusters) {
  if (node.warm_up.is_over || (service && !may_lack_instances(*service, clusters)))
    return false;
  auto remembered = node.warm_up.remembered.get();
  return ((remembered && remembered->contains(key)) || awaits_all(node)) && is_warming_up(node);
}

bool awaits_all(const node_context& node) {
  auto& x = node.warm_up;
  auto remembered = x.remembered.get();
  bool had_none = remembered ? remembered->empty() : x.has_founded && !x.is_restart;
  return !x.is_over && (had_none ? has_member_with_services(node) : !remembered)
         && holds(distro_rule::await_unknown_services);
}

bool awaits_earlier_run(const node_context& node) {
  auto remembered = node.warm_up.remembered.get();
  return !node.warm_up.is_over && (remembered ? !remembered->empty() : node.warm_up.is_restart);
}

bool awaits_any(const node_context& node, std::string_view namespace_id, std::string_view name) {
  if (awaits_all(node))
    return is_warming_up(node);
  auto remembered = node.warm_up.remembered.get();
  return remembered && std::ranges::any_of(*remembered, [&](const service_ref& x) {
           return (namespace_id.empty() || x->namespace_id == namespace_id)
                  && (name.empty() || x->name == name)
                  && is_awaited(node, x->view(), node.naming.directory.find(x->view()).get());
         });
}

} // namespace nacre
