#include "actors/bridge/missing_lookup.hpp"

#include "actors/bridge/page_text.hpp"

namespace nacre {

namespace {

/// The lists of names find everything else within this time.
constexpr milliseconds lookup_interval{30'000};
constexpr std::size_t lookups_max = 300;

} // namespace

bool missing_lookup::is_due(std::string name, steady_time now) {
  if (now >= forget_at_) {
    forget_at_ = now + lookup_interval;
    asked_.clear();
  }
  if (asked_.size() >= lookups_max || !budget_.has_room(now)
      || !asked_.insert(std::move(name)).second)
    return false;
  budget_.spend();
  return true;
}

void missing_lookup::look_for(const missing_names::names& all, steady_time now) {
  for (auto& service : all.services)
    if (nacos::is_exchanged(*service) && !copies_.knows(service)
        && is_due("service " + service->full_name(), now))
      look_for(service);
  auto state = node_.bridges.state.get();
  auto synced = state->synced.find(link_);
  for (auto& key : all.configs) {
    // One that both sides had was removed in nacre, and must not come back.
    bool is_removed = synced != state->synced.end() && synced->second.contains(key);
    if (!is_removed && is_due("configuration " + key.text(), now))
      copy_new_config(node_, requests_, copies_.working_server(), link_, key, [] {});
  }
}

/// A subscription would create the service in Nacos.
void missing_lookup::look_for(const service_ref& service) {
  auto query = [service](nacos_api api) {
    return nacos_query{
      api == nacos_api::v3 ? "/v3/client/ns/instance/list" : "/v1/ns/instance/list",
      {{"namespaceId", service->namespace_id},
       {"groupName", service->group},
       {"serviceName", api == nacos_api::v3 ? service->name : service->grouped_name()}}};
  };
  requests_.get(copies_.working_server(), query, [this, service](const nacos_page& x) {
    json_answer document(x.body);
    auto hosts = document.root()[x.api == nacos_api::v3 ? "data" : "hosts"];
    if (hosts.is_array() && hosts.size() > 0)
      copies_.borrow(service, node_.clock.steady());
  });
}

} // namespace nacre
