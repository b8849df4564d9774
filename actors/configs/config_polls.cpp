#include "actors/configs/config_polls.hpp"

#include <algorithm>
#include <utility>

namespace nacre {

namespace {

/// A client that has an old version doesn't wait.
listener_count counted(const config_and_version& x) { return {1, 0, x.sees_gray ? 1u : 0u}; }

} // namespace

void config_polls::add(poll x) {
  auto number = ++last_number_;
  auto& added = polls_.emplace(number, std::move(x)).first->second;
  due_.emplace(added.until, number);
  for (auto& config : added.configs) // one may be listed twice
    if (by_key_[config.key].insert(number).second)
      counts_.change(&added, config.key, {}, counted(config));
}

config_polls::poll config_polls::take(std::uint64_t number) {
  auto i = polls_.find(number);
  for (auto& config : i->second.configs)
    if (auto of_key = by_key_.find(config.key); of_key != by_key_.end()) {
      if (of_key->second.erase(number) > 0)
        counts_.change(&i->second, config.key, counted(config), {});
      if (of_key->second.empty())
        by_key_.erase(of_key);
    }
  due_.erase({i->second.until, number});
  auto x = std::move(i->second);
  polls_.erase(i);
  return x;
}

std::vector<config_polls::poll> config_polls::take_changed(
  const config_key& key,
  const std::function<bool(const poll&, const config_and_version&)>& has_changed) {
  auto waiting = by_key_.find(key);
  if (waiting == by_key_.end())
    return {};
  std::vector<std::uint64_t> changed;
  for (auto number : waiting->second) {
    auto& x = polls_.at(number);
    if (std::ranges::any_of(
          x.configs, [&](auto& config) { return config.key == key && has_changed(x, config); }))
      changed.push_back(number);
  }
  std::vector<poll> result;
  result.reserve(changed.size());
  for (auto number : changed)
    result.push_back(take(number));
  return result;
}

std::vector<config_polls::poll> config_polls::take_expired(steady_time now) {
  std::vector<poll> result;
  while (!due_.empty() && due_.begin()->first <= now)
    result.push_back(take(due_.begin()->second));
  return result;
}

std::vector<config_polls::poll> config_polls::take_abandoned() {
  std::vector<poll> result;
  for (auto i = polls_.begin(); i != polls_.end();)
    if (auto& [number, x] = *i++; x.answer && !x.answer->is_awaited())
      result.push_back(take(number));
  return result;
}

std::optional<steady_time> config_polls::next_due() const {
  return due_.empty() ? std::nullopt : std::optional(due_.begin()->first);
}

listener_count config_polls::count(const config_key& key) const {
  auto i = by_key_.find(key);
  return counts_.of(key, i == by_key_.end() ? 0 : i->second.size());
}

} // namespace nacre
