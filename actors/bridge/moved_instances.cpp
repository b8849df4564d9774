#include "actors/bridge/moved_instances.hpp"

#include <algorithm>

#include "actors/bridge/copy_client.hpp"

namespace nacre {

namespace {

/// Nacos keeps these values as long for an application that restarts.
constexpr milliseconds values_stay{60'000};

/// The keys that Nacos had, and that `here` lacks.
metadata_map added_metadata(const metadata_map& there, const metadata_map& here) {
  metadata_map added;
  for (auto& entry : there) {
    if (entry.first.starts_with("dubbo"))
      return {}; // its metadata are the settings of one deployment
    auto is_same_key = [&](auto& x) { return x.first == entry.first; };
    if (!entry.first.starts_with("preserved.")
        && std::none_of(here.begin(), here.end(), is_same_key))
      added.push_back(entry);
  }
  return added;
}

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

} // namespace

void moved_instances::look_at(const service_view& view, steady_time now) {
  auto copies = instances_by_id(view, [&](auto& client) { return is_copy_client(client, link_); });
  if (copies.empty() && !services_.contains(view.key))
    return;
  auto natives = instances_by_id(view, [](auto& client) { return !client.is_bridge(); });
  auto& known = services_[view.key];
  for (auto& [id, x] : known) {
    auto here = natives.find(id);
    if (here != natives.end() && !x.is_here)
      keep_values(*view.key, x.last, *here->second);
    x.is_here = here != natives.end();
    if (x.gone == never && !copies.contains(id))
      x.gone = now;
  }
  for (auto& [id, one] : copies)
    if (one->weight != 1 || !one->metadata.map().empty())
      known.insert_or_assign(id, in_nacos{*one, never, natives.contains(id)});
    else
      known.erase(id);
}

void moved_instances::keep_values(const service_key& service, const instance& there,
                                  const instance& here) const {
  auto overrides = node_.naming.metadata.overrides(service.view());
  if (overrides && overrides->contains(here.metadata_id()))
    return;
  instance_override values;
  values.weight = here.weight == 1 ? there.weight : here.weight;
  values.enabled = here.enabled;
  values.metadata = added_metadata(there.metadata.map(), here.metadata.map());
  if (values.weight != here.weight || !values.metadata.empty())
    send_change(node_, {replicated::put_limited_overrides{
                          {replicated::name_of(service), {{here.metadata_id(), values}}},
                          {"set in Nacos", 0}},
                        "bridge " + link_, nullptr});
}

void moved_instances::check(steady_time now) {
  if (now < next_check_)
    return;
  next_check_ = now + values_stay / 4;
  for (auto& [service, known] : services_) {
    auto view = node_.naming.directory.find(service->view());
    for (auto& [id, x] : known)
      if (x.gone == never && !(view && view->listed))
        x.gone = now;
    std::erase_if(
      known, [&](auto& x) { return x.second.gone != never && now >= x.second.gone + values_stay; });
  }
  std::erase_if(services_, [](auto& x) { return x.second.empty(); });
}

} // namespace nacre
