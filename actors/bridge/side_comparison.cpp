#include "actors/bridge/side_comparison.hpp"

#include <algorithm>
#include <cmath>

#include "actors/base/nacos_network.hpp"
#include "actors/bridge/nacos_messages.hpp"

namespace nacre {

namespace {

std::map<std::string, instance> instances_of(const service_view_ptr& view) {
  std::map<std::string, instance> all;
  if (view)
    view->for_each_instance(
      [&](const publication&, instance x) { all.emplace(x.metadata_id(), std::move(x)); });
  return all;
}

/// Over HTTP, nacre adds settings for the heartbeats of a copy.
bool has_same_metadata(metadata_map ours, metadata_map theirs) {
  auto is_added = [](auto& x) {
    return x.first == copy_mark_key || x.first.starts_with("preserved.");
  };
  if (nacos::has_copy_mark(theirs)) {
    std::erase_if(ours, is_added);
    std::erase_if(theirs, is_added);
  }
  return ours == theirs;
}

std::string difference_of(const instance& ours, const catalog_service::host& theirs) {
  // A persistent instance is taken over with its override.
  if (ours.enabled != theirs.enabled && (ours.enabled || ours.ephemeral))
    return ours.enabled ? "offline only in Nacos" : "offline only in nacre";
  if (ours.healthy != theirs.healthy)
    return "health";
  if (std::abs(ours.weight - theirs.weight) > 1e-9)
    return "weight";
  return has_same_metadata(ours.metadata.map(), theirs.metadata) ? "" : "metadata";
}

} // namespace

std::vector<side_difference> compare_sides(const node_context& node,
                                           const std::vector<catalog_service>& theirs) {
  std::vector<side_difference> found;
  std::set<service_key_view> seen;
  for (auto& x : theirs) {
    seen.insert(x.service->view());
    if (!nacos::is_exchanged(*x.service))
      continue;
    auto ours = instances_of(node.naming.directory.find(x.service->view()));
    for (auto& host : x.hosts) {
      auto known = ours.find(host.id);
      if (known == ours.end()) {
        if (host.enabled) // subscribers don't see the others
          found.push_back({x.service, host.id, "missing in nacre"});
        continue;
      }
      if (auto what = difference_of(known->second, host); !what.empty())
        found.push_back({x.service, host.id, what});
    }
    for (auto& host : x.hosts) // not before: Nacos lists an instance and its copy during a move
      ours.erase(host.id);
    for (auto& [id, one] : ours)
      if (one.enabled)
        found.push_back({x.service, id, "missing in Nacos"});
  }
  for (auto& view : node.naming.directory.listed_views())
    if (nacos::is_exchanged(*view->key) && !seen.contains(view->key->view()))
      for (auto& [id, one] : instances_of(view))
        if (one.enabled)
          found.push_back({view->key, id, "missing in Nacos"});
  std::ranges::sort(found);
  found.erase(std::unique(found.begin(), found.end()), found.end());
  return found;
}

} // namespace nacre
