// Goes through all combinations of the facts. Each column has its own rule here, so a change of
// one state can't change other cells unnoticed.
#include <doctest/doctest.h>

#include <set>

#include "actors/tables/store_standing.hpp"

TEST_SUITE_BEGIN("store standing");

using namespace nacre;

namespace {

constexpr bool store_facts::* all_facts[] = {
  &store_facts::has_data,
  &store_facts::has_whole_state,
  &store_facts::is_behind,
  &store_facts::has_joined,
  &store_facts::loads_contents,
  &store_facts::is_leaderless,
  &store_facts::lacks_voters,
  &store_facts::reaches_all,
  &store_facts::reaches_leader,
  &store_facts::reaches_data,
  &store_facts::reaches_rival,
  &store_facts::has_diverged,
  &store_facts::knows_data_elsewhere,
  &store_facts::rival_has_majority,
  &store_facts::is_in_majority,
};
static_assert(std::size(all_facts) == sizeof(store_facts), "the test must know each fact");

/// Stops at the first combination that fails, and prints its bits in the order of `all_facts`.
template <class Rule>
void require_for_all_facts(Rule holds_for) {
  for (unsigned bits = 0; bits < 1U << std::size(all_facts); ++bits) {
    store_facts x;
    for (std::size_t i = 0; i < std::size(all_facts); ++i)
      x.*all_facts[i] = (bits >> i & 1U) != 0;
    if (!holds_for(x, row_of(standing_of(x))))
      FAIL("combination " << bits << " is " << row_of(standing_of(x)).name);
  }
}

bool lacks_state(const store_facts& x) {
  return !x.has_whole_state || (!x.has_data && x.knows_data_elsewhere);
}

/// The cluster has continued without its data.
bool is_left_behind(const store_facts& x) {
  return x.has_diverged || (x.has_data && x.is_leaderless && x.rival_has_majority);
}

bool has_conflict(const store_facts& x) {
  return x.has_data && (x.reaches_rival || (x.is_leaderless && x.lacks_voters));
}

/// Without a leader, a node can't catch up, so it must not block the start of the next one.
bool should_get_data_first(const store_facts& x) {
  return lacks_state(x) ? x.reaches_data && (x.reaches_leader || x.reaches_all)
                        : x.is_behind && x.reaches_leader;
}

} // namespace

TEST_CASE("a node serves configurations unless it has evidence that its data is incomplete") {
  require_for_all_facts([](auto& x, auto& row) {
    using enum served_data;
    return row.serves == (lacks_state(x) || is_left_behind(x) ? none : x.is_behind ? users : all);
  });
}

TEST_CASE("a node is ready when it has joined, and has all data that it can get") {
  require_for_all_facts([](auto& x, auto& row) {
    return row.is_ready
           == ((x.has_joined || has_conflict(x)) && !x.loads_contents && !should_get_data_first(x)
               && !is_left_behind(x));
  });
}

TEST_CASE("a node takes clients if it is ready and serves, unless its rivals may be the majority") {
  require_for_all_facts([](auto& x, auto& row) {
    bool is_outnumbered = x.has_data && x.reaches_rival && !x.is_in_majority;
    return row.takes_clients == (row.is_ready && row.serves == served_data::all && !is_outnumbered);
  });
}

TEST_CASE("a node advises to recover from its data only if it has seen none that is better") {
  require_for_all_facts([](auto& x, auto& row) {
    bool is_best = x.has_data && x.has_whole_state && !x.is_behind && !x.loads_contents
                   && !x.reaches_rival && !is_left_behind(x);
    return row.remedy.ends_with(recovery_steps) == (is_best && x.is_leaderless && x.lacks_voters);
  });
}

TEST_CASE("a node advises to empty it only if the cluster has continued without it") {
  require_for_all_facts([](auto& x, auto& row) {
    return (row.remedy.find("stop it") != std::string::npos) == is_left_behind(x);
  });
}

TEST_CASE("an empty node says whom it waits for, whether it is ready or not") {
  require_for_all_facts([](auto& x, auto& row) {
    bool waits =
      lacks_state(x) && !x.has_data && !x.reaches_all && !x.reaches_data && !x.reaches_leader;
    return (row.what.find("waits for") != std::string::npos) == (waits && !x.has_diverged);
  });
  CHECK(what_of(store_standing::waiting, "a:1, {}:2")
        == "it has no data, and waits for a:1, {}:2, which may have some");
}

TEST_CASE("each state can be reached, and has a remedy if it is a problem") {
  std::set<std::string_view> names;
  require_for_all_facts([&](auto&, auto& row) {
    names.insert(row.name);
    return row.remedy.empty() != (row.is_conflict || row.serves != served_data::all);
  });
  CHECK(names.size() == static_cast<std::size_t>(store_standing::diverged) + 1);
}

TEST_SUITE_END();
