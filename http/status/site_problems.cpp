#include "http/status/site_problems.hpp"

#include <algorithm>
#include <map>

#include "http/metrics/site_ages.hpp"

namespace nacre {

namespace {

std::string groups_text(std::size_t count) {
  return std::to_string(count) + (count == 1 ? " group" : " groups");
}

/// Whether SDKs or xDS clients subscribe to the service at this node.
bool has_callers(const node_context& node, const service_view& service) {
  return !service.subscribers.empty() || !node.discovery.subscribers_of(service.key).empty();
}

void check_followed(std::vector<problem>& all, const node_context& node, const std::string& self) {
  auto view = node.sites.table.view.get();
  for (auto& x : view->sites) {
    auto site = "the site " + x.name;
    if (x.age.freshness() == site_freshness::stale)
      all.push_back({"site-stale", true, self,
                     site
                       + (x.age.is_loaded()
                            ? " is stale, so callers get its instances only if there are no others"
                            : " has not been loaded, so callers miss its instances"),
                     "nacre sites shows the age and the reason"});
    else if (x.says_evacuated)
      all.push_back({"site-evacuated",
                     false,
                     {},
                     site + " is evacuated by its operators",
                     "end that with nacre sites evacuate --undo at that site"});
    if (x.lacks_services || node.sites.table.totals_of(x.name).too_many > 0)
      all.push_back({"site-limit", true, self, "some lists of " + site + " exceed a limit",
                     "follow fewer services, or raise the limit that the log names"});
    if (auto count = std::ranges::count_if(services_left_without(node, x.name),
                                           [&](auto& one) { return has_callers(node, *one); }))
      all.push_back({"site-left-out", true, self,
                     "the callers of " + std::to_string(count)
                       + (count == 1 ? " service" : " services") + " get no instance, and those of "
                       + site + " are left out",
                     "nacre sites check " + x.name
                       + " names the services. Usually, --networks lacks their addresses"});
  }
  for (auto& [name, x] : view->settings->evacuations) {
    bool is_here = name == this_site;
    all.push_back({"site-evacuated",
                   false,
                   {},
                   (is_here ? "this site" : "the site " + name) + " is evacuated"
                     + (x.reason.empty() ? "" : ": " + x.reason),
                   "end that with nacre sites evacuate " + (is_here ? "" : name + ' ') + "--undo"});
  }
}

void check_mirrors(std::vector<problem>& all, const node_context& node, const std::string& self) {
  auto homes = node.sites.mirrors.get();
  auto copies = node.sites.copies.get();
  // The number of groups, by site:
  std::map<std::string, std::size_t> replaced, stale, loading, disputed, taken;
  for (auto& [group, x] : homes->mirrors) {
    if (auto status = copies->groups.find(group);
        status != copies->groups.end() && status->second.has_other_store)
      ++replaced[x.home];
    else if (age_of_mirror(*copies, group, node.clock.steady()).state == site_freshness::stale)
      ++stale[x.home];
    else if (x.stage != mirror_stage::complete)
      ++loading[x.home];
  }
  for (auto& [group, site] : homes->former_homes)
    ++disputed[site];
  for (const auto& [group, x] : copies->newer_homes)
    ++taken[x.site];
  for (auto& [site, count] : taken)
    all.push_back(
      {"site-home-taken", true, self,
       "the site " + site + " has taken over " + groups_text(count) + ", such as "
         + std::ranges::find(copies->newer_homes, site, [](auto& x) { return x.second.site; })
             ->first.text()
         + ", so this site serves old contents and refuses changes",
       "run nacre sites home " + site
         + " -n NAMESPACE -g GROUP. To keep both homes on purpose, write here instead of " + site});
  for (auto& [site, count] : replaced)
    all.push_back({"site-store-changed", true, self,
                   "the site " + site
                     + " has lost its data or was restored, so nothing is copied for "
                     + groups_text(count),
                   "for each group in nacre sites, run nacre sites home here -n NAMESPACE -g GROUP "
                   "to keep the copy. With "
                     + site + " instead of here, it shows the differences and replaces the copy"});
  for (auto& [site, count] : stale)
    all.push_back(
      {"site-mirror-stale", true, self,
       "changes from the site " + site + " don't arrive for " + groups_text(count),
       std::string("nacre sites shows the age and the reason")
         + (node.cluster ? ". Only the leader copies, so if only the leader can't reach " + site
                             + ", run nacre store transfer at the leader"
                         : "")});
  for (auto& [site, count] : loading)
    all.push_back(
      {"site-mirror-loading",
       true,
       {},
       "the first copy from the site " + site + " is not complete for " + groups_text(count),
       "nacre sites shows what is left, and what it waits for"});
  for (auto& [site, count] : disputed)
    all.push_back({"site-second-home",
                   false,
                   {},
                   "the site " + site + " may still accept changes for " + groups_text(count)
                     + " whose home is here now",
                   "make them mirrors there, with nacre sites home. nacre sites lists them"});
  for (auto& [site, why] : copies->dubbo_problems)
    all.push_back({"site-dubbo", false, self,
                   "Dubbo's mappings or metadata of the site " + site + " can't be copied",
                   "nacre sites shows the reason"});
}

} // namespace

std::vector<service_view_ptr> services_left_without(const node_context& node,
                                                    std::string_view site) {
  std::vector<service_view_ptr> all;
  for (auto& service : node.sites.table.left_out_services_of(site)) {
    auto view = node.naming.directory.find(service->view());
    auto* choice = view ? view->foreign.get() : nullptr;
    if (choice && choice->min.value > 0 && choice->own_usable == 0 && choice->added.empty())
      all.push_back(std::move(view));
  }
  return all;
}

void add_site_problems(std::vector<problem>& all, const node_context& node,
                       const std::string& self) {
  check_followed(all, node, self);
  check_mirrors(all, node, self);
}

} // namespace nacre
