#include "http/status/store_problems.hpp"

#include <algorithm>

#include "actors/cluster/cluster_context.hpp"
#include "actors/tables/store_standing.hpp"
#include "config/join_list.hpp"

namespace nacre {

namespace {

std::string configurations_text(std::uint64_t count) {
  return count == 1 ? "the content of 1 configuration"
                    : "the contents of " + std::to_string(count) + " configurations";
}

problem missing_leader(const store_view& group, const std::string& self) {
  auto voters = group.voters.empty() ? "" : " (known: " + join_list(group.voters, ", ") + ')';
  return {"no-leader", true, self,
          "the Raft group has no leader, so changes of persistent instances, settings and "
          "configurations fail",
          "start more than half of the voters" + voters
            + ", and check that they list and reach each other. If their disks are lost, "
            + std::string(recovery_steps)};
}

/// A single pause or network failure is no reason to change anything.
constexpr std::size_t lost_leaderships_max = 2;

problem unstable_leader(const store_view& group, const std::string& self, milliseconds timeout) {
  return {"leader-unstable", false, self,
          "it has lost the Raft leadership " + std::to_string(group.lost_leaderships) + " times in "
            + std::to_string(lost_leadership_term.count())
            + " minutes while all nodes ran, so writes may have been slow or failed",
          "give the nodes more CPU, and check the network. If they stay slow, raise "
          "nacre.cluster.election-timeout-ms (now "
            + std::to_string(timeout.count()) + ") on all nodes"};
}

constexpr auto copy_from_others = "start any nodes that are down. Then drain and stop this one, "
                                  "and start it with an empty data folder";

problem damaged_store(const std::string& self, bool is_alone) {
  return {"store-damaged", true, self,
          "its file store.db is damaged, so old history is no longer removed",
          is_alone ? "stop it, run \"nacre backup FILE --incomplete\" and \"nacre restore FILE "
                     "--incomplete --replace\" with its --data-dir, and start it again"
                   : copy_from_others};
}

problem deleted_store(const std::string& self, bool is_alone) {
  return {"store-damaged", true, self,
          "its file store.db is missing, so a restart would lose its data",
          is_alone ? "run \"nacre backup FILE --server HOST:PORT\" now. Then stop it, run \"nacre "
                     "restore FILE --replace\" with its --data-dir, and start it again. Changes "
                     "after the backup are lost"
                   : copy_from_others};
}

problem too_few_voters(const store_view& group, const std::string& self) {
  auto disks = group.voter_count / 2 + 1;
  return {"too-few-voters", false, self,
          "only " + std::to_string(group.voter_count) + " of "
            + std::to_string(group.expected_voters)
            + (group.voter_count == 1 ? " nodes is a voter" : " nodes are voters")
            + ", so writes are confirmed when they are on "
            + (disks == 1 ? "one disk" : std::to_string(disks) + " disks"),
          "start the other nodes. They vote when they have all data"};
}

problem missing_here(const store_view& group, const std::string& self, bool is_alone) {
  auto what = "it lacks " + configurations_text(group.missing_contents);
  if (group.awaits_contents)
    return {"contents-missing", true, self, what, "wait until it has copied them from other nodes"};
  auto more = group.missing_contents - group.missing_names.size();
  return {
    "contents-lost", true, self,
    what + (is_alone ? ": " : ", and so do all nodes that it reaches: ")
      + join_list(group.missing_names, ", ")
      + (more == 0 ? "" : " and " + std::to_string(more) + " more, which nacre store check lists"),
    is_alone
      ? "publish these configurations again, or stop it, run \"nacre restore FILE --replace\" with "
        "a backup and its --data-dir, and start it again. Changes after the backup are lost"
      : "start the nodes that are down, or publish these configurations again"};
}

} // namespace

std::string replication_problem(const node_context& node) {
  auto group = node.store.view.get();
  if (node.store.fails)
    return "this node can't write to its disk";
  bool has_leader = group && (group->leads_here || !group->leader.empty());
  if (group && !group->problem.empty() && !(has_leader && group->votes_here))
    return group->problem;
  return node.cluster && !has_leader ? "the Raft group has no leader" : "";
}

std::string remedy_for_stopped(const node_context& node, const std::string& member) {
  auto group = node.store.view.get();
  auto is_another = [&, view = node.cluster->now()](const std::string& voter) {
    auto* known = view->find(voter);
    return known && known->address != member;
  };
  // `nacre store remove` fails for a node that has never joined, or is already removed.
  bool has_no_vote = group && !group->leader.empty() && group->voters.size() == group->voter_count
                     && std::ranges::all_of(group->voters, is_another);
  if (group && group->group == 0)
    return "start it";
  // After a restore, the other members have no vote once the restored node is the leader.
  if (has_no_vote)
    return "start it. If you have restored a backup on another node, move the files store.db* out "
           "of the stopped node's data folder before you start it. If it will never return, delete "
           "it from the member lists";
  return "start it. If it will never return, run \"nacre store remove " + member
         + "\", and only when that has succeeded, delete it from the member lists";
}

void add_store_problems(std::vector<problem>& all, const node_context& node,
                        const std::string& self) {
  auto view = node.store.view.get();
  auto group = view ? *view : store_view{};
  bool is_about_disk = group.remedy == disk_remedy;
  if (is_about_disk || node.store.fails)
    all.push_back({"disk-fails", true, self,
                   is_about_disk ? group.problem : "it can't write to its data folder",
                   std::string(disk_remedy)});
  if (!group.problem.empty() && !is_about_disk)
    all.push_back({"store-problem", true, self, group.problem, group.remedy});
  // A node without a group reports what it waits for.
  if (group.problem.empty() && group.group != 0 && !group.leads_here && group.leader.empty())
    all.push_back(missing_leader(group, self));
  if (group.lost_leaderships > lost_leaderships_max)
    all.push_back(unstable_leader(group, self, node.options.cluster.election_timeout));
  bool is_alone = !node.cluster || group.expected_voters == 1;
  if (node.store.is_deleted)
    all.push_back(deleted_store(self, is_alone));
  else if (node.store.is_damaged)
    all.push_back(damaged_store(self, is_alone));
  if (group.has_too_few_voters())
    all.push_back(too_few_voters(group, self));
  if (group.missing_contents > 0)
    all.push_back(missing_here(group, self, is_alone));
  if (group.lacks_history)
    all.push_back({"history-missing", false, self,
                   "it has not copied the whole history of configurations yet",
                   "keep the other nodes running with their data folders until this warning ends"});
  for (auto& x : group.incomplete_members)
    if (x.missing_contents > 0)
      all.push_back({"contents-missing", true, x.address,
                     "it lacks " + configurations_text(x.missing_contents),
                     "keep the other nodes running. nacre status on that node has the details"});
}

} // namespace nacre
