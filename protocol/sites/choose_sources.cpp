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
  std::stable_sort(all.begin(), all.end(),
                   [](auto& a, auto& b) { return a.source->state < b.source->state; });
  for (auto& x : all) {
    for (auto& one : x.source->list->instances)
      if (!std::binary_search(taken.begin(), taken.end(), source_address(one.ip, one.port)))
        x.instances.push_back(&one);
    x.source->counted = static_cast<std::uint32_t>(x.instances.size());
    x.source->is_used = false;
    if (&x == &all.back())
      break;
    for (auto* one : x.instances)
      taken.emplace_back(one->ip, one->port);
    std::sort(taken.begin(), taken.end());
  }
  return all;
}

bool is_preferred(const foreign_source& x) {
  return x.state == source_state::preferred || !sites::holds(sites::rule::avoid_stale_sites);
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

void choose_sources(source_choice& x, own_source own) {
  std::sort(own.addresses.begin(), own.addresses.end());
  own.addresses.erase(std::unique(own.addresses.begin(), own.addresses.end()), own.addresses.end());
  std::vector<source_address> registered;
  x.own_usable = 0;
  for (auto& [address, usable] : own.addresses) {
    registered.push_back(address);
    x.own_usable += usable ? 1 : 0;
  }
  auto ranked = rank(x.sources, std::move(registered));
  auto taken = x.is_evacuated ? 0 : x.own_usable;
  x.preferred_usable = taken;
  for (auto& one : x.sources)
    x.preferred_usable += is_preferred(one) ? one.counted : 0;
  x.added.clear();
  auto take = [&](const ranked_source& one) {
    one.source->is_used = true;
    taken += one.source->counted;
    x.added.insert(x.added.end(), one.instances.begin(), one.instances.end());
  };
  auto needed = x.min.needed_of(x.preferred_usable);
  std::erase_if(ranked, [](auto& one) { return one.instances.empty(); });
  for (auto& one : ranked)
    if (is_preferred(*one.source) && (taken < needed || !sites::holds(sites::rule::stop_at_min)))
      take(one);
  if (needed > 0 && taken == 0 && x.own_usable == 0 && !ranked.empty()
      && sites::holds(sites::rule::fall_back))
    take(ranked.front());
  x.hides_own = x.is_evacuated && own.lists_any && !x.added.empty();
  std::sort(x.added.begin(), x.added.end(), [](auto* a, auto* b) {
    return std::tie(a->ip, a->port, a->cluster_name.str())
           < std::tie(b->ip, b->port, b->cluster_name.str());
  });
}

std::set<std::string> used_sites(const source_choice* x) {
  std::set<std::string> names;
  if (x)
    for (auto& one : x->sources)
      if (one.is_used)
        names.insert(one.list->site);
  return names;
}

bool same_for_callers(const source_choice* a, const source_choice* b) {
  auto first = added_by(a);
  auto second = added_by(b);
  return (a && a->hides_own) == (b && b->hides_own)
         && std::equal(first.begin(), first.end(), second.begin(), second.end(),
                       [](auto* x, auto* y) { return x == y || same_instance(*x, *y); });
}

} // namespace nacre
