#include "actors/tables/store_standing.hpp"

#include <array>

namespace nacre {

namespace {

// tests/system/durability/ follows each remedy word for word.
const std::string restart_or_recover =
  "if they have their data, list and start them again. Otherwise, " + std::string(recovery_steps);
const std::string empty_it =
  "stop it, save its data with \"nacre backup FILE\" and its --data-dir (status 1 is expected), "
  "and start it with an "
  "empty data folder. Changes that only this node has are then only in the backup";
const std::string empty_or_recover =
  empty_it + ". If the others lack your data, recover the whole cluster from that backup";
constexpr auto choose_data =
  "stop the nodes whose data is not needed, save it with \"nacre backup FILE\" and their "
  "--data-dir (status 1 is expected), and start them with empty data folders. Their changes are "
  "then only in the backup";
constexpr auto await_leader =
  "wait. It catches up when it reaches a Raft leader, and can write to its disk";
constexpr auto start_them =
  "start the nodes that it waits for. To form a new, empty cluster without them, remove them from "
  "the member lists. Running applications then delete their copies of configurations";

constexpr auto two_clusters = "{} belongs to another cluster, and both clusters have data";
constexpr auto too_few_left = "more than half of the voters have lost their disks or are not "
                              "listed, so no leader can be elected";
constexpr auto is_older = "its replicated data is older than that of {}";
constexpr auto has_nothing = "it has not received the replicated data from a Raft leader yet";
constexpr auto may_have_data = "it has no data, and waits for {}, which may have some";
constexpr auto left_behind =
  "{} belongs to another cluster, which has most nodes, and the cluster of this node has no leader";
constexpr auto leader_lacks = "the leader lacks changes that this node has confirmed, because "
                              "another node started on an old copy of its data folder";

/// In the order of `store_standing`.
const auto standings = [] {
  using enum served_data;
  // clang-format off
  return std::to_array<standing_row>({
    // name              serves ready  clients conflict
    {"joining",          all,   false, false,  false,  "it has no vote in the Raft group yet", ""},
    {"current",          all,   true,  true,   false,  "", ""},
    {"separate",         all,   true,  true,   true,   two_clusters, choose_data},
    {"outnumbered",      all,   true,  false,  true,   two_clusters, choose_data},
    {"majority-lost",    all,   true,  true,   true,   too_few_left, restart_or_recover},
    {"behind",           users, true,  false,  false,  is_older, await_leader},
    {"catching-up",      users, false, false,  false,  is_older, await_leader},
    {"empty",            none,  true,  false,  false,  has_nothing, await_leader},
    {"receiving",        none,  false, false,  false,  has_nothing, await_leader},
    {"waiting",          none,  true,  false,  false,  may_have_data, start_them},
    {"starting-to-wait", none,  false, false,  false,  may_have_data, start_them},
    {"outdated",         none,  false, false,  true,   left_behind, empty_or_recover},
    {"diverged",         none,  false, false,  true,   leader_lacks, empty_it},
  });
  // clang-format on
}();
static_assert(std::tuple_size_v<decltype(standings)> == std::size_t(store_standing::diverged) + 1);

} // namespace

store_standing standing_of(const store_facts& x) {
  using enum store_standing;
  if (x.has_diverged)
    return diverged;
  // That a rival has a leader would prove nothing: a stray node leads its group of one.
  if (x.has_data && x.is_leaderless && x.rival_has_majority)
    return outdated;
  bool has_rival = x.has_data && x.reaches_rival;
  bool has_lost_majority = x.has_data && x.is_leaderless && x.lacks_voters;
  bool is_settled = (x.has_joined || has_rival || has_lost_majority) && !x.loads_contents;
  // A node can't catch up without a leader, so it must not block the start of the next member. An
  // empty node stays unready once all members run, because another restart could erase the data.
  if (!x.has_whole_state || (!x.has_data && x.knows_data_elsewhere)) {
    if (!x.has_data && !x.reaches_all && !x.reaches_data && !x.reaches_leader)
      return is_settled ? waiting : starting_to_wait;
    bool may_get_data = x.reaches_data && (x.reaches_leader || x.reaches_all);
    return is_settled && !may_get_data ? empty : receiving;
  }
  if (x.is_behind)
    return is_settled && !x.reaches_leader ? behind : catching_up;
  if (!is_settled)
    return joining;
  if (has_rival)
    return x.is_in_majority ? separate : outnumbered;
  return has_lost_majority ? majority_lost : current;
}

const standing_row& row_of(store_standing x) { return standings[static_cast<std::size_t>(x)]; }

std::string what_of(store_standing x, std::string_view members) {
  std::string text(row_of(x).what);
  auto place = text.find("{}");
  return place == text.npos ? text : text.replace(place, 2, members);
}

} // namespace nacre
