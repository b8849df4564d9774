#include "actors/bridge/moved_instances.hpp"

#include <algorithm>

#include "actors/bridge/copy_export.hpp"
#include "actors/bridge/service_details.hpp"
#include "logging/logs.hpp"
#include "protocol/bridge/bridge_overrides.hpp"

namespace nacre {

namespace {

/// Nacos keeps an operator's values as long for an application that restarts.
constexpr milliseconds values_stay{60'000};
/// Without a verdict after this time, the new registration wins.
constexpr milliseconds verdict_takes{15'000};
/// Until then, Nacos may only show an earlier copy, with the values of that time.
constexpr milliseconds copy_spreads{2'000};
constexpr milliseconds arrival_interval{500};
constexpr std::size_t dropped_max = 1'000;

/// Those whose client is wanted.
std::map<std::string, const instance*> instances_by_id(const service_view& view, auto is_wanted) {
  std::map<std::string, const instance*> found;
  view.publications.for_each([&](const publication_ptr& x) {
    if (is_wanted(x->lease->client))
      for (auto& one : x->instances)
        found.emplace(one.metadata_id(), &one);
  });
  return found;
}

bool is_copy_of(const instance& x, const instance_fields& shown) {
  return shown.ip == x.ip.view() && shown.port == x.port && shown.cluster == x.cluster_name.str()
         && nacos::is_copy(shown);
}

} // namespace

std::optional<instance> registered_in_nacre(const node_context& node, const service_key& service,
                                            const std::string& id) {
  std::optional<instance> found;
  if (auto view = node.naming.directory.find(service.view()))
    view->publications.for_each([&](const publication_ptr& x) {
      for (auto& one : x->instances)
        if (!found && id.starts_with(one.ip.view()) && !x->lease->client.is_bridge()
            && one.metadata_id() == id)
          found = one;
    });
  return found;
}

moved_instances::moved_instances(const node_context& node, const std::string& link,
                                 nacos_requests& requests, request_budget& budget,
                                 const copy_import& from_nacos)
  : node_(node), link_(link), requests_(requests), budget_(budget), from_nacos_(from_nacos) {}

// --- what was registered in Nacos ---

void moved_instances::look_at(const service_view& view, steady_time now) {
  auto copies = instances_by_id(view, [&](auto& client) { return is_copy_client(client, link_); });
  if (copies.empty() && !services_.contains(view.key))
    return;
  auto natives = instances_by_id(view, [](auto& client) { return !client.is_bridge(); });
  auto& known = services_[view.key];
  for (auto& [id, x] : known) {
    if (!std::exchange(x.is_here, natives.contains(id)) && x.is_here && !x.is_judged)
      arrivals_[view.key].by_id[id].before = x.last;
    if (x.forget_at == never && !copies.contains(id))
      x.forget_at = now + values_stay;
  }
  for (auto& [id, one] : copies) {
    auto& x = known[id];
    bool is_here = natives.contains(id);
    bool is_judged = x.is_judged && (is_here || !from_nacos_.is_online_in_nacos(view.key, id));
    x = {*one, never, is_here, is_judged};
  }
}

void moved_instances::note_judged(const service_ref& service, const std::string& id) {
  if (auto known = services_.find(service); known != services_.end() && known->second.contains(id))
    known->second[id].is_judged = true;
}

void moved_instances::forget(steady_time now) {
  next_forgetting_ = now + values_stay / 4;
  for (auto& [service, known] : services_) {
    auto view = node_.naming.directory.find(service->view());
    for (auto& [id, x] : known)
      if (x.forget_at == never && !(view && view->listed))
        x.forget_at = now + values_stay;
    std::erase_if(
      known, [&](auto& x) { return x.second.forget_at != never && now >= x.second.forget_at; });
  }
  std::erase_if(services_, [](auto& x) { return x.second.empty(); });
}

// --- verdicts ---

void moved_instances::check(const copy_export& to_nacos, steady_time now) {
  now_ = now;
  if (now >= next_forgetting_)
    forget(now);
  if (now < next_check_)
    return;
  next_check_ = now + arrival_interval;
  follow_overrides();
  for (auto& [service, all] : arrivals_) {
    for (auto i = all.by_id.begin(); i != all.by_id.end();)
      i = update(service, i->first, i->second, to_nacos) ? std::next(i) : all.by_id.erase(i);
    read(service, all);
  }
  std::erase_if(arrivals_, [](auto& x) { return x.second.by_id.empty(); });
}

/// Overrides are replicated, so they also end if another node has seen the instance in Nacos.
void moved_instances::follow_overrides() {
  auto by = user_of_bridge(link_);
  for (auto& service : node_.naming.metadata.overridden_services()) {
    auto overrides = node_.naming.metadata.overrides(service->view());
    if (!overrides || bridge_duty(node_).rank(*service) != 0)
      continue;
    for (auto& [id, x] : *overrides) {
      if (x->set_by != by)
        continue;
      bool is_here = registered_in_nacre(node_, *service, id).has_value();
      // While the application is registered in Nacos, its copy has the operator's values.
      if ((is_hold(*x) || !is_here) && from_nacos_.is_online_in_nacos(service, id))
        end_override(*service, id, *x);
      else if (is_hold(*x) && is_here)
        arrivals_[service].by_id.try_emplace(id);
    }
  }
}

bool moved_instances::update(const service_ref& service, const std::string& id, arrival& x,
                             const copy_export& to_nacos) {
  auto here = registered_in_nacre(node_, *service, id);
  auto known = override_of(*service, id);
  if (!here) // its next registration starts again
    return false;
  if (known ? !is_hold(*known) : !x.before) {
    note_judged(service, id);
    return false;
  }
  if (x.since == never || here->enabled != x.registered.enabled)
    x.since = now_;
  if (!same_instance(std::exchange(x.registered, *here), *here))
    x.published = never;
  bool is_over = now_ >= x.since + verdict_takes;
  if (is_over || !to_nacos.is_published(service, *here))
    x.published = never;
  else if (x.published == never)
    x.published = now_;
  if (!is_over || !here->enabled) // the verdict starts again when the application goes online
    return true;
  drop(service, x);
  return false;
}

void moved_instances::read(const service_ref& service, arrivals& all) {
  std::set<std::string> clusters;
  for (auto& [id, x] : all.by_id)
    if (x.published != never)
      clusters.emplace(x.registered.cluster_name.str());
  if (clusters.empty() || now_ < all.next_reading || !budget_.has_room(now_))
    return;
  budget_.spend();
  all.next_reading = now_ + verdict_takes / 3; // in case there is no answer
  auto take = [this, service, asked = now_](const nacos_instances& found) {
    auto waiting = arrivals_.find(service);
    if (waiting == arrivals_.end() || !found.problem.empty())
      return;
    waiting->second.next_reading = never;
    std::erase_if(waiting->second.by_id, [&](auto& x) {
      if (x.second.published == never || x.second.published > asked)
        return false;
      if (found.api != nacos_api::v1 || !x.second.registered.enabled)
        return !judge(service, x.second, found.all, asked);
      drop(service, x.second); // Nacos 1 stores an operator's values in the registration
      return true;
    });
  };
  read_instances(requests_.pages_of(from_nacos_.working_server()), service,
                 {std::from_range, clusters}, take);
}

bool moved_instances::judge(const service_ref& service, const arrival& x,
                            const std::vector<instance_fields>& shown, steady_time asked) {
  auto id = x.registered.metadata_id();
  std::optional<instance_override> values;
  for (auto& one : shown) {
    if (!is_copy_of(x.registered, one))
      continue;
    if (!x.registered.enabled && !one.enabled)
      return true; // that would hide an operator's decision
    values = values_of_operator(x.registered, one);
    if (!values) { // an operator's values would apply to all copies
      note_judged(service, id);
      end_hold(*service, id);
      return false;
    }
  }
  auto known = override_of(*service, id);
  if (values && asked >= x.published + copy_spreads && (!known || is_hold(*known)))
    send_change(node_, {replicated::put_limited_overrides{
                          {replicated::name_of(*service), {{id, std::move(*values)}}},
                          {std::string(set_in_nacos), 0}},
                        user_of_bridge(link_), nullptr});
  return true; // until the override is stored
}

void moved_instances::drop(const service_ref& service, const arrival& x) {
  auto id = x.registered.metadata_id();
  auto before = x.before.value_or(x.registered);
  before.enabled = before.enabled && !override_of(*service, id);
  note_judged(service, id);
  end_hold(*service, id);
  auto what = lost_values(before, x.registered);
  if (what.empty())
    return;
  if (dropped_.size() >= dropped_max)
    dropped_.erase(dropped_.begin());
  if (dropped_.insert_or_assign({service, id}, what).second)
    logs::bridge.warn("bridge-dropped {}: {} of {}: {}", link_, id, service->full_name(), what);
}

override_ptr moved_instances::override_of(const service_key& service, const std::string& id) const {
  auto all = node_.naming.metadata.overrides(service.view());
  return all && all->contains(id) ? all->at(id) : nullptr;
}

void moved_instances::end_hold(const service_key& service, const std::string& id) const {
  if (auto known = override_of(service, id); known && is_hold(*known))
    end_override(service, id, *known);
}

void moved_instances::end_override(const service_key& service, const std::string& id,
                                   const instance_override& x) const {
  send_change(node_, {replicated::expire_overrides{replicated::name_of(service), {{id, x.set_ms}}},
                      user_of_bridge(link_), nullptr});
}

} // namespace nacre
