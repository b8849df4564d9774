#include "actors/bridge/removal_rules.hpp"

#include <algorithm>

namespace nacre {

namespace {

constexpr milliseconds other_server_patience{10'000};

/// Removals within this time count together.
constexpr milliseconds window{10'000};
/// More removals than both of these wait.
constexpr std::size_t many_min = 50;
constexpr std::size_t many_percent = 20;
constexpr milliseconds many_wait{60'000};
/// After the wait, this part of all copies may be removed per `window`.
constexpr std::size_t late_percent = 10;

} // namespace

std::size_t removal_rules::removed_lately(steady_time now) {
  while (!removals_.empty() && removals_.front().at + window <= now)
    removals_.pop_front();
  std::size_t count = 0;
  for (auto& x : removals_)
    count += x.count;
  return count;
}

removal_rules::verdict removal_rules::judge(const evidence& x, std::size_t copies,
                                            steady_time now) {
  if (x.missing == 0)
    return {};
  if (auto settled = x.open_since + connection_settles;
      settled > now && (accepted_ == never || accepted_ < x.open_since))
    return {doubt::new_connection, settled};
  if (x.is_empty && x.has_other_server && x.resolved < doubt::empty_list)
    return {doubt::empty_list, now + other_server_patience};
  auto lately = removed_lately(now);
  auto sum = lately + x.missing;
  if (accepted_ == never || accepted_ + accepted_for <= now) {
    if (x.resolved < doubt::many_removals && sum > many_min && sum * 100 > copies * many_percent)
      return {doubt::many_removals, now + many_wait};
    if (x.resolved == doubt::many_removals && lately > 0 && sum * 100 > copies * late_percent)
      return {doubt::many_removals, now + window};
  }
  removals_.push_back({now, x.missing});
  return {};
}

std::string_view to_string(removal_rules::doubt x) {
  switch (x) {
    case removal_rules::doubt::none:
      return "none";
    case removal_rules::doubt::new_connection:
      return "the connection to Nacos is new";
    case removal_rules::doubt::empty_list:
      return "the list of Nacos is empty";
    case removal_rules::doubt::many_removals:
      return "many instances are missing at the same time";
  }
  return "";
}

} // namespace nacre
