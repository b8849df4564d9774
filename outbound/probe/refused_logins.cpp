#include "outbound/probe/refused_logins.hpp"

#include <algorithm>

namespace nacre {

namespace {

constexpr std::chrono::seconds first_wait{10};

} // namespace

bool refused_logins::may_try(const login& x, moment now) const {
  auto i = refused_.find(x);
  return i == refused_.end() || i->second.next_try <= now;
}

void refused_logins::add(const login& x, moment now) {
  if (refused_.size() >= crowded_)
    remove_abandoned(now);
  auto [i, is_first] = refused_.try_emplace(x);
  auto& [wait, next_try] = i->second;
  wait = is_first ? first_wait : 2 * wait;
  next_try = now + wait;
}

void refused_logins::remove_abandoned(moment now) {
  std::erase_if(refused_, [now](auto& x) { return x.second.next_try + x.second.wait < now; });
  crowded_ = std::max(crowded_, 2 * refused_.size());
}

} // namespace nacre
