#include "actors/store/remaining_voters.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "actors/cluster/cluster_context.hpp"
#include "actors/store/store_rules.hpp"

namespace nacre {

namespace {

struct remaining_voter {
  std::string address;
  /// Null until it has sent one.
  std::shared_ptr<const node_report> report;

  bool reaches(const remaining_voter& other) const {
    return !report || std::ranges::contains(report->linked, other.address)
           || !holds(store_rule::count_only_linked_voters);
  }
};

bool are_linked(const remaining_voter& a, const remaining_voter& b) {
  return &a == &b || (a.reaches(b) && b.reaches(a));
}

/// Empty if the member counts.
std::string_view fault_of(const member& x, const node_report* report, const store_view& group) {
  if (!x.is_connected())
    return x.dead ? "is down" : "doesn't answer";
  if (x.drained)
    return "is drained";
  // Without a group, this node doesn't know the voters.
  if (group.voter_count > 0 && !std::ranges::contains(group.staying_voters, x.address))
    return std::ranges::contains(group.voters, x.address) ? "is stopping" : "has no vote";
  if (!holds(store_rule::count_only_writing_voters))
    return {};
  return report && report->can_write ? "" : "can't write, or lacks data";
}

} // namespace

std::string why_others_cant_write(const node_context& node) {
  auto group = node.store.view.get();
  auto view = node.cluster ? node.cluster->now() : nullptr;
  if (!group || !view || view->members().size() < 2)
    return {};
  std::vector<remaining_voter> rest, running;
  std::string faults;
  auto add_fault = [&](const std::string& x) { faults += (faults.empty() ? "" : "; ") + x; };
  for (auto& x : view->members()) {
    auto peer = node.cluster->peers.find(x.address);
    if (!peer)
      continue;
    remaining_voter voter{x.address, peer->report.get()};
    if (x.is_connected())
      running.push_back(voter);
    if (auto fault = fault_of(x, voter.report.get(), *group); fault.empty())
      rest.push_back(std::move(voter));
    else
      add_fault(x.address + ' ' + std::string(fault));
  }
  auto voters = group->voter_count > 0 ? group->voter_count : view->members().size();
  // To give up its vote, this node needs a majority that still includes it.
  bool shrinks = group->shrinks_on_stop && group->staying_voters.size() <= voters / 2;
  auto needed = shrinks ? std::max<std::size_t>(1, voters / 2) : voters / 2 + 1;
  for (auto& leader : rest)
    if (std::cmp_greater_equal(
          std::ranges::count_if(rest, [&](auto& x) { return are_linked(leader, x); }), needed))
      return {};
  for (auto& a : running)
    for (auto& b : running)
      if (a.address < b.address && !are_linked(a, b))
        add_fault(a.address + " and " + b.address + " can't reach each other");
  return faults.empty() ? "too few voters are on the member list" : faults;
}

} // namespace nacre
