#include "actors/changes/change_series.hpp"

#include <algorithm>

#include "actors/base/joined_tickets.hpp"
#include "actors/changes/upload.hpp"

namespace nacre {

namespace {

/// Changes, with the results of those that were made.
struct change_series {
  node_context_ptr node;
  std::string by;
  std::vector<replicated::command> changes;
  std::function<void(const std::vector<outcome>&)> at_end;
  bool stops_at_conflict;
  std::vector<std::string> if_versions;
  std::vector<outcome> results{};
};

/// Only a limited number of changes can wait for the cluster, and far fewer with long contents.
/// Other callers need some of these places too.
std::size_t size_of_batch(const change_series& all, std::size_t begin) {
  constexpr std::size_t changes_max = 100;
  constexpr std::size_t long_ones_max = configs::uploads_max / 4;
  std::size_t count = 0, long_ones = 0;
  for (; begin + count < all.changes.size() && count < changes_max && long_ones < long_ones_max;
       ++count)
    if (is_long(*all.node, all.changes[begin + count]))
      ++long_ones;
  return count;
}

void continue_series(const std::shared_ptr<change_series>& all) {
  auto begin = all->results.size();
  auto count = size_of_batch(*all, begin);
  if (count == 0)
    return all->at_end(all->results);
  auto tickets = joined_tickets(count, [all](const std::vector<outcome>& results) {
    all->results.append_range(results);
    if (all->stops_at_conflict && std::ranges::any_of(results, &outcome::is_conflict))
      return all->at_end(all->results);
    // Without a leader, the others would only wait for the same error.
    if (std::ranges::all_of(results, [](auto& x) { return x.code == ec::unavailable; }))
      all->results.resize(all->changes.size(), results.back());
    continue_series(all);
  });
  for (std::size_t i = 0; i < count; ++i)
    send_change(*all->node, {.what = std::move(all->changes[begin + i]),
                             .by = all->by,
                             .answer = std::move(tickets[i]),
                             .if_version = std::move(all->if_versions[begin + i])});
}

} // namespace

void send_series(node_context_ptr node, std::string by, std::vector<replicated::command> changes,
                 std::function<void(const std::vector<outcome>&)> at_end, bool stops_at_conflict,
                 std::vector<std::string> if_versions) {
  if_versions.resize(changes.size());
  continue_series(std::make_shared<change_series>(
    change_series{std::move(node), std::move(by), std::move(changes), std::move(at_end),
                  stops_at_conflict, std::move(if_versions)}));
}

} // namespace nacre
