#include <doctest/doctest.h>

#include "actors/store/store_members.hpp"
#include "tests/kit/times.hpp"

TEST_SUITE_BEGIN("store members");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

TEST_CASE("a leader takes no vote away for a node that has already stopped and is starting again") {
  // Members 1 and 2 elect a leader. Member 3 can't be reached yet.
  auto now = at(0);
  auto member = [&](raft::member_id id) {
    raft::settings how;
    how.self = how.seed = id;
    return std::make_unique<raft::core>(how, raft::stored_member{{}, {}, {{1, 2, 3}, {}}, {}, 0},
                                        now);
  };
  std::unique_ptr<raft::core> cores[] = {member(1), member(2)};
  auto leads = [&](std::size_t i) { return cores[i]->leads() && cores[i]->knows_commit(); };
  for (; !leads(0) && !leads(1); now += 10ms) {
    REQUIRE(now < at(60'000));
    for (auto& x : cores) {
      x->tick(now);
      while (auto round = x->take_round())
        x->on_persisted(round->number);
      x->take_committed();
      for (auto& message : x->take_messages())
        if (auto to = message.to; to != 3)
          cores[to - 1]->step(std::move(message));
    }
  }
  auto& leader = *cores[leads(0) ? 0 : 1];
  cluster_options terms;
  terms.shrinks_on_stop = true;
  store_members members("a", terms);
  auto next_voters = [&](std::set<std::string> gone) {
    members.list({"a", "b", "c"}, std::move(gone), {}, now);
    auto next = members.next_members(leader, 7, now, false);
    return next ? next->voters.size() : 3;
  };
  members.hear("b", 7, 3 - leader.self(), store_hello{}, now); // b announces its shutdown
  CHECK(next_voters({}) == 2);
  CHECK(next_voters({"b"}) == 3);
  // Without its disk, the new process is another member, and the old one never votes again.
  CHECK(next_voters({}) == 3);
}

TEST_SUITE_END();
