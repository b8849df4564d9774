#include "actors/bridge/offline_instances.hpp"

#include <set>

#include "actors/bridge/service_details.hpp"
#include "protocol/bridge/offline_reasons.hpp"

namespace nacre {

namespace {

/// Whether a client publishes the instance.
/// @param as_copy whether that is a copy from Nacos
bool is_published(const service_view_ptr& view, const std::string& id, bool as_copy) {
  bool found = false;
  if (view)
    view->publications.for_each([&](const publication_ptr& x) {
      for (auto& one : x->instances)
        found = found || (x->lease->client.is_bridge() == as_copy && one.metadata_id() == id);
    });
  return found;
}

void set_offline(const node_context& node, const service_key& service, const std::string& id,
                 double weight, std::string_view reason, const std::string& by) {
  instance_override offline;
  offline.weight = weight;
  offline.enabled = false;
  send_change(node, {replicated::put_limited_overrides{
                       {replicated::name_of(service), {{id, offline}}}, {std::string(reason), 0}},
                     by, nullptr});
}

void follow_listed(const node_context& node, const catalog_service& x, const std::string& by) {
  auto view = node.naming.directory.find(x.service->view());
  auto overrides = node.naming.metadata.overrides(x.service->view());
  for (auto& host : x.hosts) {
    if (!overrides || !overrides->contains(host.id)) {
      // If it is registered here, Nacos shows the copy that nacre has published there.
      if (view && !host.enabled && !is_published(view, host.id, false))
        set_offline(node, *x.service, host.id, host.weight, offline_in_nacos, by);
      continue;
    }
    auto& known = *overrides->at(host.id);
    bool is_ours = known.reason == offline_in_nacos || known.reason == was_offline_in_nacos;
    if (is_ours && host.enabled && is_published(view, host.id, true))
      send_change(node, {replicated::expire_overrides{replicated::name_of(*x.service),
                                                      {{host.id, known.set_ms}}},
                         by, nullptr});
  }
}

} // namespace

void copy_offline_instances(const node_context& node, const std::vector<catalog_service>& theirs,
                            const std::string& link) {
  auto by = "bridge " + link;
  std::set<std::pair<service_key_view, std::string_view>> offline;
  for (auto& x : theirs) {
    follow_listed(node, x, by);
    for (auto& host : x.hosts)
      if (!host.enabled)
        offline.emplace(x.service->view(), host.id);
  }
  for (auto& service : node.naming.metadata.overridden_services()) {
    auto overrides = node.naming.metadata.overrides(service->view());
    if (!overrides)
      continue;
    auto view = node.naming.directory.find(service->view());
    for (auto& [id, x] : *overrides)
      if (x->reason == offline_in_nacos && x->set_by == by
          && !offline.contains({service->view(), id}) && !is_published(view, id, true))
        set_offline(node, *service, id, x->weight, was_offline_in_nacos, by);
  }
}

void offline_lookup::check(steady_time now) {
  auto& shrunk = copies_.shrunk();
  if (is_reading_ || shrunk.empty() || !budget_.has_room(now))
    return;
  is_reading_ = true;
  budget_.spend();
  auto next = shrunk.extract(shrunk.begin());
  auto take = [this, service = next.key()](const std::string&, std::vector<instance_fields> all) {
    is_reading_ = false; // after a failure, the regular comparison finds the same
    catalog_service there;
    there.service = service;
    for (auto& x : all)
      if (!x.enabled) {
        auto& host = there.hosts.emplace_back();
        host.id = x.ip + ':' + std::to_string(x.port) + ':' + x.cluster;
        host.weight = x.weight;
        host.enabled = false;
      }
    follow_listed(node_, there, "bridge " + link_);
  };
  read_instances(requests_.pages_of(copies_.working_server()), next.key(),
                 {next.mapped().begin(), next.mapped().end()}, take);
}

} // namespace nacre
