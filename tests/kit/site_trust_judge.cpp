#include "tests/kit/site_trust_judge.hpp"

#include <algorithm>

namespace nacre::test {

site_trust_judge::site_trust_judge(simulated_sites& world) : world_(world) {
  world.on_poll = [this](std::size_t node, std::size_t site, std::int64_t asked_ms, bool is_ok) {
    note_poll(lines_[{node, site}], asked_ms, is_ok);
  };
}

site_trust_judge::~site_trust_judge() { world_.on_poll = nullptr; }

void site_trust_judge::note_named(std::size_t site, const std::string& service) {
  named_ms_[{site, service}] = world_.now_ms();
}

void site_trust_judge::forget_requests(std::size_t node) {
  for (auto& [between, x] : lines_)
    if (between.first == node) {
      x.counts_after_ms = world_.now_ms();
      x.failing_since_ms = -1;
    }
}

void site_trust_judge::note_poll(seen_line& x, std::int64_t asked_ms, bool is_ok) const {
  if (asked_ms <= x.counts_after_ms)
    return;
  if (!is_ok && x.failing_since_ms < 0)
    x.failing_since_ms = asked_ms;
  if (is_ok && x.failing_since_ms >= 0)
    x.outages.emplace_back(std::exchange(x.failing_since_ms, -1), world_.now_ms());
}

/// Nodes check their ages only a few times per second, so both limits are a little higher here.
bool site_trust_judge::is_flapping(const seen_line& x) const {
  constexpr std::int64_t window_ms = 45'000, outage_min_ms = 5'000, sum_max_ms = 21'000;
  auto now = world_.now_ms();
  auto recent_part = [&](std::int64_t begin, std::int64_t end) -> std::int64_t {
    return end - begin > outage_min_ms + 600
             ? std::max<std::int64_t>(0, end - std::max(begin, now - window_ms))
             : 0;
  };
  auto sum = x.failing_since_ms < 0 ? 0 : recent_part(x.failing_since_ms, now);
  for (auto& [begin, end] : x.outages)
    sum += recent_part(begin, end);
  return sum > sum_max_ms;
}

bool site_trust_judge::holds_lost_lists(std::size_t node, std::size_t site) {
  constexpr std::int64_t under_way_max_ms = 15'000; // an answer from before the loss
  auto lost = lost_ms_.find(site);
  if (lost == lost_ms_.end() || world_.now_ms() < lost->second + under_way_max_ms)
    return false;
  auto lists = world_.nodes[node].context->sites.table.lists_of(simulated_sites::name_of(site));
  return std::any_of(lists.begin(), lists.end(), [&](auto& x) {
    return !x.second->instances.empty() && named_ms_[{site, x.first->name}] < lost->second;
  });
}

std::string site_trust_judge::check(std::size_t node, const site_status& status) {
  auto site = static_cast<std::size_t>(status.name[0] - 'a');
  auto& x = lines_[{node, site}];
  if (auto start = world_.nodes[node].starts; x.start != start || !status.age.is_loaded()) {
    x = {start, world_.now_ms()};
    return {};
  }
  bool is_stale = status.age.freshness() == site_freshness::stale;
  bool has_recovered = std::exchange(x.was_stale, is_stale) && !is_stale;
  if (!is_stale && is_flapping(x))
    return "S9";
  return has_recovered && holds_lost_lists(node, site) ? "S10" : "";
}

} // namespace nacre::test
