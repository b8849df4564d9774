#include <algorithm>
#include <map>

#include "http/metrics/metric_families.hpp"
#include "http/metrics/site_ages.hpp"

namespace nacre {

namespace {

double in_site_seconds(milliseconds x) { return static_cast<double>(to_ms(x)) / 1'000; }

/// The oldest mirror of each home. Groups are no labels, because metrics need no login.
std::vector<sample> mirror_ages(const node_context& node) {
  auto homes = node.sites.mirrors.get();
  auto copies = node.sites.copies.get();
  std::map<std::string, milliseconds> oldest;
  for (auto& [group, x] : homes->mirrors)
    oldest[x.home] =
      std::max(oldest[x.home], age_of_mirror(*copies, group, node.clock.steady()).age);
  std::vector<sample> all;
  all.reserve(oldest.size());
  for (auto& [site, age] : oldest)
    all.push_back({{{"site", site}}, in_site_seconds(age)});
  return all;
}

std::vector<sample> loading_mirrors(const node_context& node) {
  auto homes = node.sites.mirrors.get();
  std::map<std::string, double> counts;
  for (auto& [group, x] : homes->mirrors)
    counts[x.home] += x.stage == mirror_stage::complete ? 0 : 1;
  std::vector<sample> all;
  all.reserve(counts.size());
  for (auto& [site, count] : counts)
    all.push_back({{{"site", site}}, count});
  return all;
}

} // namespace

void add_site_metrics(metric_families& out, const node_context& node) {
  auto& table = node.sites.table;
  auto view = table.view.get();
  if (view->settings->empty())
    return;
  auto by_site = [&](auto value_of) {
    std::vector<sample> all;
    all.reserve(view->sites.size());
    for (auto& x : view->sites)
      all.push_back({{{"site", x.name}}, static_cast<double>(value_of(x))});
    return all;
  };
  out.push_back(
    gauges("nacre_site_age_seconds", "Age of this node's lists of a followed site",
           by_site([&](auto& x) { return in_site_seconds(x.age.at(node.clock.steady())); })));
  out.push_back(
    gauges("nacre_site_stale", "1 while a followed site is stale on this node",
           by_site([](auto& x) { return x.age.freshness() == site_freshness::stale; })));
  out.push_back(gauges("nacre_site_instances", "Instances of a followed site",
                       by_site([&](auto& x) { return table.totals_of(x.name).instances; })));
  out.push_back(gauges("nacre_site_left_out", "Instances of a followed site that callers never get",
                       by_site([&](auto& x) { return table.totals_of(x.name).left_out(); })));
  out.push_back(gauges("nacre_site_services_using",
                       "Services whose callers get instances of a site",
                       by_site([&](auto& x) { return table.services_using(x.name); })));
  out.push_back(counters("nacre_site_received_bytes_total", "Bytes of lists from a followed site",
                         by_site([](auto& x) { return x.received_bytes; })));
  out.push_back(gauges("nacre_site_mirror_age_seconds", "Age of the oldest mirror of a home",
                       mirror_ages(node)));
  out.push_back(gauges("nacre_site_mirrors_loading",
                       "Mirrors of a home whose first copy is not complete",
                       loading_mirrors(node)));
  auto evacuated = by_site(
    [&](auto& x) { return x.says_evacuated || view->settings->evacuations.contains(x.name); });
  evacuated.push_back({{{"site", std::string(this_site)}},
                       view->settings->evacuations.contains(this_site) ? 1.0 : 0.0});
  out.push_back(gauges("nacre_site_evacuated", "1 while callers avoid a site", evacuated));
}

} // namespace nacre
