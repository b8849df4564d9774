#include "protocol/sites/choose_sources.hpp"

#include <algorithm>
#include <span>
#include <tuple>

#include "protocol/sites/rules.hpp"

namespace nacre {

namespace {

/// A source, and its instances that count.
struct ranked_source {
  foreign_source* source;
  std::vector<const instance*> instances{};
};

/// The better sources come first. An address counts only for the first source that has it.
/// @param taken sorted
std::vector<ranked_source> rank(std::vector<foreign_source>& sources,
                                std::vector<source_address> taken) {
  std::vector<ranked_source> all;
  all.reserve(sources.size());
  for (auto& x : sources)
    all.push_back({&x});
  std::ranges::stable_sort(all, [](auto& a, auto& b) { return a.source->state < b.source->state; });
  for (auto& x : all) {
    for (auto& one : x.source->list->instances)
      if (!std::ranges::binary_search(taken, source_address(one.ip, one.port)))
        x.instances.push_back(&one);
    x.source->counted = static_cast<std::uint32_t>(x.instances.size());
    x.source->listed = 0;
    x.source->is_kept = false;
    if (&x == &all.back())
      break;
    for (auto* one : x.instances)
      taken.emplace_back(one->ip, one->port);
    std::ranges::sort(taken);
  }
  return all;
}

bool is_preferred(const foreign_source& x) {
  return x.state == source_state::preferred || !sites::holds(sites::rule::avoid_stale_sites);
}

/// Counts each address once. @param own sorted by address
std::uint32_t count_usable(std::vector<own_instance> own) {
  std::erase_if(own, [](auto& x) { return !x.is_usable; });
  auto same = [](auto& a, auto& b) { return a.address == b.address; };
  return static_cast<std::uint32_t>(std::unique(own.begin(), own.end(), same) - own.begin());
}

/// The sources that callers would get if no site were evacuated.
std::vector<ranked_source> without_evacuations(const source_choice& x,
                                               std::vector<ranked_source> all) {
  std::erase_if(all, [](auto& one) { return one.source->state == source_state::stale; });
  std::ranges::sort(all, [](auto& a, auto& b) { return a.source < b.source; });
  auto total = x.own_usable;
  for (auto& one : all)
    total += one.source->counted;
  auto end = all.begin();
  for (auto taken = x.own_usable; end != all.end() && taken < x.min.needed_of(total); ++end)
    taken += end->source->counted;
  all.erase(end, all.end());
  return all;
}

/// Keeps the clusters that evacuations would empty. They stay in the lists of all callers, because
/// newer SDKs subscribe to all clusters, and choose among them by themselves.
void keep_clusters(source_choice& x, const std::vector<own_instance>& own,
                   const std::vector<ranked_source>& ranked) {
  std::set<std::string_view> served;
  for (auto* one : x.added)
    served.insert(one->cluster_name);
  for (auto& one : own)
    if (one.is_usable && served.insert(one.cluster).second && x.hides_own)
      x.kept_clusters.emplace_back(one.cluster);
  std::ranges::sort(x.kept_clusters);
  for (auto& from : without_evacuations(x, ranked))
    for (auto* one : from.instances)
      if (!served.contains(one->cluster_name)) {
        x.added.push_back(one);
        ++from.source->listed;
        from.source->is_kept = true;
      }
}

std::span<const instance* const> added_by(const source_choice* x) {
  return x ? std::span(x->added) : std::span<const instance* const>();
}

} // namespace

std::string_view to_string(source_state x) {
  return x == source_state::preferred ? "current"
         : x == source_state::stale   ? "stale"
                                      : "evacuated";
}

bool source_choice::hides(std::string_view cluster) const {
  return hides_own && !std::ranges::binary_search(kept_clusters, cluster);
}

void choose_sources(source_choice& x, std::vector<own_instance> own) {
  std::ranges::sort(own, [](auto& a, auto& b) { return a.address < b.address; });
  std::vector<source_address> registered;
  registered.reserve(own.size());
  for (auto& one : own)
    registered.push_back(one.address);
  x.own_usable = count_usable(own);
  auto ranked = rank(x.sources, std::move(registered));
  auto taken = x.is_evacuated ? 0 : x.own_usable;
  x.preferred_usable = taken;
  for (auto& one : x.sources)
    x.preferred_usable += is_preferred(one) ? one.counted : 0;
  x.added.clear();
  auto take = [&](const ranked_source& one) {
    one.source->listed = one.source->counted;
    taken += one.source->counted;
    x.added.append_range(one.instances);
  };
  auto needed = x.min.needed_of(x.preferred_usable);
  std::erase_if(ranked, [](auto& one) { return one.instances.empty(); });
  for (auto& one : ranked)
    if (is_preferred(*one.source) && (taken < needed || !sites::holds(sites::rule::stop_at_min)))
      take(one);
  if (needed > 0 && taken == 0 && x.own_usable == 0 && !ranked.empty()
      && sites::holds(sites::rule::fall_back))
    take(ranked.front());
  x.hides_own = x.is_evacuated && !x.added.empty();
  x.kept_clusters.clear();
  auto is_evacuated = [](auto& one) { return one.state == source_state::evacuated; };
  if ((x.is_evacuated || std::ranges::any_of(x.sources, is_evacuated))
      && sites::holds(sites::rule::keep_clusters))
    keep_clusters(x, own, ranked);
  x.hides_own =
    std::ranges::any_of(own, [&](auto& one) { return one.is_enabled && x.hides(one.cluster); });
  std::ranges::sort(x.added, [](auto* a, auto* b) {
    return std::tie(a->ip, a->port, a->cluster_name.str())
           < std::tie(b->ip, b->port, b->cluster_name.str());
  });
}

std::set<std::string> used_sites(const source_choice* x) {
  std::set<std::string> names;
  if (x)
    for (auto& one : x->sources)
      if (one.is_used())
        names.insert(one.list->site);
  return names;
}

bool same_for_callers(const source_choice* a, const source_choice* b) {
  auto first = added_by(a);
  auto second = added_by(b);
  return (a && a->hides_own) == (b && b->hides_own)
         && std::ranges::equal(first, second,
                               [](auto* x, auto* y) { return x == y || same_instance(*x, *y); });
}

} // namespace nacre
