#include "actors/tables/site_table.hpp"

#include <algorithm>
#include <mutex>

namespace nacre {

const site_status* site_view::find(std::string_view name) const {
  auto i = std::ranges::find_if(sites, [&](auto& x) { return x.name == name; });
  return i == sites.end() ? nullptr : &*i;
}

source_state site_view::state_of(const site_status& x) const {
  if (x.age.freshness() != site_freshness::current)
    return source_state::stale;
  return x.says_evacuated || settings->evacuations.contains(x.name) ? source_state::evacuated
                                                                    : source_state::preferred;
}

void foreign_totals::add(const foreign_list& x, std::int64_t sign) {
  services += x.instances.empty() ? 0 : sign;
  instances += sign * std::ssize(x.instances);
  waiting += sign * std::ssize(x.waiting);
  outside += sign * x.left_out.outside;
  invalid += sign * x.left_out.invalid;
  too_many += sign * x.left_out.too_many;
  for (auto* part : {&x.instances, &x.waiting})
    for (auto& one : *part)
      bytes += sign * static_cast<std::int64_t>(sizeof one + wire_bytes(one));
}

std::optional<source_choice> site_table::sources_of(const service_ref& service) const {
  if (services_ == 0)
    return std::nullopt;
  auto now = view.get();
  source_choice x;
  for (auto& site : now->sites)
    if (auto list = find(site.name, service))
      x.sources.push_back({std::move(list), now->state_of(site)});
  if (x.sources.empty())
    return std::nullopt;
  x.min = now->settings->min_of(service->view());
  x.is_evacuated = now->settings->evacuations.contains(this_site);
  return x;
}

foreign_list_ptr site_table::find(std::string_view site, const service_ref& service) const {
  std::shared_lock guard(lock_);
  auto lists = sites_.find(site);
  if (lists == sites_.end())
    return nullptr;
  auto i = lists->second.all.find(service);
  return i == lists->second.all.end() ? nullptr : i->second;
}

void site_table::set(const std::string& site, const service_ref& service, foreign_list_ptr list) {
  foreign_list_ptr old; // freed outside the lock
  std::unique_lock guard(lock_);
  auto& lists = sites_[site];
  auto count = [&](const foreign_list& x, std::int64_t sign) {
    lists.totals.add(x, sign);
    totals_.add(x, sign);
  };
  bool was_known = any_site_has(service);
  if (auto known = lists.all.extract(service)) {
    old = std::move(known.mapped());
    count(*old, -1);
    lists.waiting.erase(service);
    lists.left_out.erase(service);
  }
  if (list) {
    count(*list, 1);
    if (!list->waiting.empty())
      lists.waiting.insert(service);
    if (list->instances.empty())
      lists.left_out.insert(service);
    lists.all.emplace(service, std::move(list));
  }
  if (lists.all.empty())
    sites_.erase(site);
  if (bool is_known = any_site_has(service); is_known != was_known)
    is_known ? ++services_ : --services_;
}

std::vector<site_table::row> site_table::lists_of(std::string_view site,
                                                  const service_ref& after) const {
  std::shared_lock guard(lock_);
  auto lists = sites_.find(site);
  if (lists == sites_.end())
    return {};
  return {lists->second.all.upper_bound(after), lists->second.all.end()};
}

std::vector<site_table::row> site_table::waiting_lists_of(std::string_view site) const {
  std::shared_lock guard(lock_);
  std::vector<row> result;
  if (auto lists = sites_.find(site); lists != sites_.end())
    for (auto& service : lists->second.waiting)
      result.emplace_back(service, lists->second.all.at(service));
  return result;
}

std::vector<service_ref> site_table::left_out_services_of(std::string_view site) const {
  std::shared_lock guard(lock_);
  auto lists = sites_.find(site);
  if (lists == sites_.end())
    return {};
  return {std::from_range, lists->second.left_out};
}

foreign_totals site_table::totals() const {
  std::shared_lock guard(lock_);
  return totals_;
}

foreign_totals site_table::totals_of(std::string_view site) const {
  std::shared_lock guard(lock_);
  auto lists = sites_.find(site);
  return lists == sites_.end() ? foreign_totals() : lists->second.totals;
}

bool site_table::has(const service_ref& service) const {
  std::shared_lock guard(lock_);
  return any_site_has(service);
}

bool site_table::any_site_has(const service_ref& service) const {
  return std::ranges::any_of(sites_, [&](auto& x) { return x.second.all.contains(service); });
}

void site_table::count_use(const std::string& site, std::int64_t change) {
  std::unique_lock guard(lock_);
  if ((uses_[site] += change) == 0)
    uses_.erase(site);
}

std::int64_t site_table::services_using(std::string_view site) const {
  std::shared_lock guard(lock_);
  auto i = uses_.find(site);
  return i == uses_.end() ? 0 : i->second;
}

} // namespace nacre
