#include "actors/health/probe_table.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace nacre {

namespace {

/// How long to wait before trying again if a target can't be probed.
constexpr milliseconds unprobed_interval{5'000};

/// How long to wait before trying again if a host name could not be resolved.
constexpr milliseconds resolve_interval{60'000};

} // namespace

void probe_table::count(const target& x, int by) {
  if (!x.is_ours)
    return;
  ours_ += by;
  healthy_ += x.is_healthy() ? by : 0;
  watched_ += x.is_healthy() && x.unprobed.empty() ? by : 0;
  failing_ += x.is_healthy() && x.state.failed_last() ? by : 0;
}

template <class Change>
void probe_table::change(target& x, Change f) {
  count(x, -1);
  f();
  count(x, 1);
}

void probe_table::set_unprobed(target& x, std::string why) {
  change(x, [&] {
    if (!why.empty())
      x.state = {}; // its results will be outdated when probes resume
    x.unprobed = std::move(why);
  });
}

probe_table::entry& probe_table::put(const target_key& key, const std::string& cluster,
                                     std::int64_t unhealthy_since_ms) {
  auto& x = *targets_.try_emplace(key).first;
  unhealthy_ -= x.second.is_healthy() ? 0 : 1;
  change(x.second, [&] {
    x.second.cluster = cluster;
    x.second.unhealthy_since_ms = unhealthy_since_ms;
  });
  unhealthy_ += x.second.is_healthy() ? 0 : 1;
  return x;
}

void probe_table::erase(const target_key& key) {
  auto i = targets_.find(key);
  if (i == targets_.end())
    return;
  let_go(*i);
  unhealthy_ -= i->second.is_healthy() ? 0 : 1;
  targets_.erase(i);
}

probe_table::entry* probe_table::find(const target_key& key) {
  auto i = targets_.find(key);
  return i == targets_.end() ? nullptr : &*i;
}

void probe_table::take_over(entry& x, steady_time now, milliseconds span) {
  change(x.second, [&] {
    x.second.is_ours = true;
    x.second.state = {};
  });
  schedule(x, now + milliseconds(random_() % to_ms(span)));
}

void probe_table::let_go(entry& x) {
  due_.erase({x.second.next_probe, x.first});
  under_way_.erase(x.second.probe_number);
  unresolved_.erase(x.first);
  change(x.second, [&] { x.second.is_ours = false; });
}

milliseconds probe_table::varied(milliseconds span, double share) {
  std::uniform_real_distribution factor(1 - share, 1 + share);
  return milliseconds(
    static_cast<std::int64_t>(static_cast<double>(to_ms(span)) * factor(random_)));
}

void probe_table::schedule(entry& x, steady_time at) {
  due_.erase({x.second.next_probe, x.first});
  x.second.next_probe = at;
  due_.emplace(at, x.first);
}

probe_table::entry* probe_table::take_due(steady_time until) {
  if (due_.empty() || due_.begin()->first > until)
    return nullptr;
  auto x = find(due_.begin()->second);
  due_.erase(due_.begin());
  return x;
}

void probe_table::start_probe(entry& x, std::uint64_t number, bool resolves_name) {
  set_unprobed(x.second, "");
  x.second.probe_number = number;
  x.second.is_resolving = resolves_name;
  under_way_.emplace(number, x.first);
}

void probe_table::postpone(entry& x, std::string why, steady_time now) {
  set_unprobed(x.second, std::move(why));
  unresolved_.erase(x.first);
  schedule(x, now + varied(unprobed_interval, 0.1));
}

bool probe_table::start_refresh(entry& x, std::uint64_t number) {
  auto& target = x.second;
  // Wait until it is unhealthy. If the new address is denied, it would stay healthy for good.
  if (target.is_healthy() || target.resolved.empty() || std::exchange(target.is_refreshing, true))
    return false;
  refreshes_.emplace(number, x.first);
  return true;
}

bool probe_table::finish_refresh(const probe_answer& answer) {
  auto found = refreshes_.extract(answer.number);
  if (auto* x = found ? find(found.mapped()) : nullptr) {
    x->second.is_refreshing = false;
    if (!answer.address.empty()) // while DNS fails, the last address may still work
      x->second.resolved = answer.address;
  }
  return !found.empty();
}

probe_table::entry* probe_table::finish_probe(std::uint64_t number) {
  auto found = under_way_.find(number);
  if (found == under_way_.end())
    return nullptr;
  auto x = find(found->second);
  under_way_.erase(found);
  return x;
}

void probe_table::set_address(entry& x, const probe_answer& answer, steady_time now) {
  auto& target = x.second;
  target.is_resolving = false;
  target.is_address_in_doubt = false;
  if (!answer.address.empty() && std::exchange(target.resolved, answer.address) != answer.address)
    change(target, [&] { target.state = {}; });
  if (target.resolved.empty()) {
    set_unprobed(target, "its host name does not resolve");
    unresolved_.insert(x.first);
  } else {
    unresolved_.erase(x.first);
  }
  schedule(x, target.resolved.empty() ? now + resolve_interval : now);
}

std::optional<bool> probe_table::judge(entry& x, const probe_answer& answer, int times,
                                       const switch_domain::check_params& params, steady_time now,
                                       std::int64_t now_ms) {
  auto& target = x.second;
  std::optional<bool> verdict;
  change(target, [&] { verdict = target.state.judge(answer, target.is_healthy(), times); });
  target.interval = target.state.next_interval(answer, params);
  target.last_ms = now_ms;
  // The name may have moved, and callers that follow it would lose a working instance. Only once,
  // because a name with several dead addresses may have another one each time.
  if (verdict == false && !target.resolved.empty() && !target.was_resolved_again) {
    target.is_address_in_doubt = target.was_resolved_again = true;
    target.last = answer;
    schedule(x, now);
    return std::nullopt;
  }
  if (answer.what == probe_answer::kind::ok)
    target.was_resolved_again = false;
  // The second probe varies most, so that targets which were added together spread out.
  schedule(x, now + varied(target.interval, target.last ? 0.1 : 0.5));
  target.last = answer;
  return verdict;
}

std::vector<const probe_table::target_key*> probe_table::sample_failing(std::size_t count) {
  std::vector<const target_key*> failing;
  for (auto& [key, x] : targets_)
    if (x.is_ours && x.is_healthy() && x.state.failed_last())
      failing.push_back(&key);
  std::vector<const target_key*> chosen;
  std::sample(failing.begin(), failing.end(), std::back_inserter(chosen), count, random_);
  return chosen;
}

} // namespace nacre
