#include "actors/bridge/offline_instances.hpp"

#include <set>

#include "actors/bridge/moved_instances.hpp"
#include "actors/bridge/service_details.hpp"
#include "protocol/bridge/bridge_overrides.hpp"

namespace nacre {

namespace {

/// An instance that returns offline causes no push, so this is longer than any pause between two
/// comparisons.
constexpr std::int64_t hold_outlasts_ms = 360'000;

} // namespace

void offline_instances::check(steady_time now) {
  auto& shrunk = copies_.shrunk();
  if (is_reading_ || shrunk.empty() || !budget_.has_room(now))
    return;
  is_reading_ = true;
  budget_.spend();
  auto next = shrunk.extract(shrunk.begin());
  auto take_all = [this, service = next.key()](const nacos_instances& found) {
    is_reading_ = false; // after a failure, the regular comparison finds the same
    catalog_service there{service, {}};
    for (auto& x : found.all)
      if (!nacos::is_copy(x))
        there.hosts.push_back({x.ip + ':' + std::to_string(x.port) + ':' + x.cluster,
                               x.cluster,
                               x.weight,
                               x.enabled,
                               x.healthy,
                               {}});
    take(there);
  };
  read_instances(requests_.pages_of(copies_.working_server()), next.key(),
                 {std::from_range, next.mapped()}, take_all);
}

void offline_instances::take(const catalog_service& x) {
  auto overrides = node_.naming.metadata.overrides(x.service->view());
  for (auto& host : x.hosts) {
    // If it is registered here, Nacos shows the copy that nacre has published there.
    if (host.enabled || copies_.is_online_in_nacos(x.service, host.id)
        || registered_in_nacre(node_, *x.service, host.id))
      continue;
    auto known = overrides && overrides->contains(host.id) ? overrides->at(host.id) : nullptr;
    if (!known || (is_hold(*known) && known->until_ms != 0))
      hold(*x.service, host.id, host.weight, 0);
  }
}

void offline_instances::take_catalog(const std::vector<catalog_service>& theirs) {
  bridge_duty duty(node_);
  std::set<std::pair<service_key_view, std::string_view>> offline;
  for (auto& x : theirs) {
    if (duty.rank(*x.service) != 0)
      continue;
    take(x);
    for (auto& host : x.hosts)
      if (!host.enabled)
        offline.emplace(x.service->view(), host.id);
  }
  for (auto& service : node_.naming.metadata.overridden_services()) {
    auto overrides = node_.naming.metadata.overrides(service->view());
    if (!overrides || duty.rank(*service) != 0)
      continue;
    for (auto& [id, x] : *overrides) {
      bool is_offline = offline.contains({service->view(), id});
      bool is_outdated = is_hold(*x) && x->until_ms == 0 && !is_offline;
      if (is_outdated && x->set_by == by_ && !registered_in_nacre(node_, *service, id))
        hold(*service, id, x->weight, to_ms(node_.clock.maybe_reached()) + hold_outlasts_ms);
    }
  }
}

void offline_instances::hold(const service_key& service, const std::string& id, double weight,
                             std::int64_t until_ms) const {
  send_change(node_, {replicated::put_limited_overrides{
                        {replicated::name_of(service), {{id, {weight, false, {}}}}},
                        {std::string(hold_reason), until_ms}},
                      by_, nullptr});
}

} // namespace nacre
