#include <doctest/doctest.h>

#include "actors/store/store_members.hpp"
#include "tests/kit/times.hpp"

TEST_SUITE_BEGIN("store members");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

namespace {

/// Members 1 and 2 of a group, once they have a leader. No other member can be reached.
struct two_members {
  explicit two_members(const raft::membership& group) {
    for (raft::member_id id : {1, 2}) {
      raft::settings how;
      how.self = how.seed = id;
      cores[id - 1] =
        std::make_unique<raft::core>(how, raft::stored_member{{}, {}, group, {}, 0}, now);
    }
    for (; now < at(5'000); now += 10ms)
      for (auto& x : cores) {
        x->tick(now);
        while (auto round = x->take_round())
          x->on_persisted(round->number);
        x->take_committed();
        for (auto& message : x->take_messages())
          if (auto to = message.to; to != 3)
            cores[to - 1]->step(std::move(message));
      }
    REQUIRE(leader().leads());
  }

  raft::core& leader() { return *cores[cores[0]->leads() ? 0 : 1]; }

  steady_time now = at(0);
  std::unique_ptr<raft::core> cores[2];
};

} // namespace

TEST_CASE("a learner is promoted only if its own list has more nodes than the group has voters") {
  two_members group({{1}, {2}});
  cluster_options terms;
  store_members members("a", terms);
  members.list({"a", "b"}, {}, {}, group.now);
  auto is_promoted = [&](std::vector<std::string> its_list) {
    members.hear("b", 7, 2, store_hello{std::move(its_list), false, 1}, group.now);
    return members.next_members(group.leader(), 7, group.now).has_value();
  };
  CHECK_FALSE(is_promoted({"b"}));
  CHECK(is_promoted({"a", "b"}));
}

TEST_CASE("a leader takes no vote away for a node that has already stopped and is starting again") {
  two_members group({{1, 2, 3}, {}});
  auto& leader = group.leader();
  auto now = group.now;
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
