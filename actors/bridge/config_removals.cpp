#include "actors/bridge/config_removals.hpp"

#include <utility>

namespace nacre {

namespace {

/// A removal follows only if the configuration is still missing after this time.
constexpr milliseconds removal_wait{60'000};
/// More within that time are an accident until an operator says otherwise.
constexpr std::size_t removals_max = 20;

} // namespace

std::optional<steady_time> config_removals::due(const config_key& key, side from, std::size_t total,
                                                steady_time now) {
  if (auto accepted = accepted_.find(key); accepted != accepted_.end())
    return accepted->second;
  if (held_.contains(key))
    return std::nullopt;
  auto& waiting = waiting_[static_cast<std::size_t>(from)];
  auto at = waiting.try_emplace(key, now + removal_wait).first->second;
  auto count = waiting.size() + held_.size();
  if (count <= removals_max && (from == side::nacos || 2 * count <= total))
    return at;
  for (auto& [one, time] : std::exchange(waiting, {}))
    hold(one, from);
  return std::nullopt;
}

void config_removals::hold(const config_key& key, side from) {
  held_.emplace(key, from == side::nacre ? "missing in Nacos" : "missing in nacre");
}

void config_removals::forget(const config_key& key) {
  for (auto& x : waiting_)
    x.erase(key);
  held_.erase(key);
  accepted_.erase(key);
}

std::map<config_key, std::string> config_removals::pending() const {
  std::map<config_key, std::string> all;
  for (auto from : {side::nacre, side::nacos})
    for (auto& [key, at] : waiting_[static_cast<std::size_t>(from)])
      all.emplace(key, from == side::nacre ? "removed in Nacos, and in a minute in nacre too"
                                           : "removed in nacre, and in a minute in Nacos too");
  return all;
}

void config_removals::accept(steady_time now) {
  for (auto& [key, text] : std::exchange(held_, {}))
    accepted_.emplace(key, now);
}

} // namespace nacre
