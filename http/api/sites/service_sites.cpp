#include "http/api/sites/service_sites.hpp"

#include <algorithm>
#include <set>

#include "protocol/model/instance_address.hpp"
#include "protocol/nacos/model_json.hpp"
#include "protocol/sites/service_feed.hpp"

namespace nacre {

namespace {

void write_foreign_instance(json_writer& out, const instance& x, bool is_used) {
  out.begin_object()
    .field("ip", x.ip)
    .field("port", x.port)
    .field("clusterName", x.cluster_name)
    .field("weight", x.weight)
    .field("ephemeral", x.ephemeral)
    .field("used", is_used);
  write(out.key("metadata"), x.metadata.map());
  out.end_object();
}

} // namespace

void write_sites(json_writer& out, const node_context& node, const service_view& service,
                 std::string_view address) {
  if (!service.foreign) {
    out.null_field("sites");
    return;
  }
  auto& choice = *service.foreign;
  auto view = node.sites.table.view.get();
  std::set<const instance*> used(choice.added.begin(), choice.added.end());
  auto listed = service.select_for_callers({});
  auto called = std::ranges::count_if(
    listed.instances, [](auto& x) { return x.shown_healthy && x.effective.weight > 0; });
  out.key("sites")
    .begin_object()
    .field("min", choice.min.text())
    .field("needed", choice.min.needed_of(choice.preferred_usable))
    .field("usableHere", choice.own_usable)
    .field("usableAtPreferredSites", choice.preferred_usable)
    .field("evacuated", choice.is_evacuated)
    .field("hidesOwnInstances", choice.hides_own)
    .field("listedHere", called - std::ssize(choice.added))
    .field("reachesProtection", listed.reaches_protection)
    .key("keptClusters")
    .begin_array();
  for (auto& name : choice.kept_clusters)
    out.string(name);
  out.end_array().key("others").begin_array();
  for (auto& source : choice.sources) {
    auto& list = *source.list;
    auto* status = view->find(list.site.str());
    out.begin_object()
      .field("name", list.site)
      .field("state", to_string(source.state))
      .field("ageMs", status ? to_ms(status->age.at(node.clock.steady())) : 0)
      .field("used", source.is_used())
      .field("usable", source.counted)
      .field("listed", source.listed)
      .field("keptForClusters", source.is_kept)
      .key("leftOut")
      .begin_object()
      .field("outsideNetworks", list.left_out.outside)
      .field("invalid", list.left_out.invalid)
      .field("overLimit", list.left_out.too_many)
      .field("withoutDubboMetadata", list.waiting.size())
      .field("knownAddress", list.instances.size() - source.counted)
      .end_object()
      .key("instances")
      .begin_array();
    for (auto& x : list.instances)
      if (address.empty() || is_address_of(address, x.ip, x.port))
        write_foreign_instance(out, x, used.contains(&x));
    out.end_array().end_object();
  }
  out.end_array().end_object();
}

std::vector<std::string> unloaded_sites(const node_context& node, const service_key_view& service) {
  auto view = node.sites.table.view.get();
  std::vector<std::string> names;
  for (auto& x : view->sites)
    if (!x.age.is_loaded()
        && feed_reader(*view->settings->find(x.name), node.checks).follows(service))
      names.push_back(x.name);
  return names;
}

std::string site_with_instance(const service_view& service, std::string_view address) {
  if (!service.foreign)
    return {};
  for (auto& source : service.foreign->sources) {
    auto& all = source.list->instances;
    if (std::ranges::any_of(all, [&](auto& x) { return is_address_of(address, x.ip, x.port); }))
      return source.list->site;
  }
  return {};
}

} // namespace nacre
