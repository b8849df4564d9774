// One rule of Raft at a time, in a group whose messages and disks the test controls. Section
// numbers refer to "Consensus: Bridging Theory and Practice" by Diego Ongaro.
// simulation/raft_test.cpp tests all rules together.
#include <doctest/doctest.h>

#include <map>
#include <memory>
#include <set>
#include <string>

#include "raft/core.hpp"
#include "tests/kit/times.hpp"

TEST_SUITE_BEGIN("raft core");

using namespace nacre;
using namespace nacre::raft;
using namespace nacre::test;
using namespace std::chrono_literals;

namespace {

/// Members 1..n. They reach each other unless a test isolates them, and their disks are fast unless
/// a test blocks them.
struct group {
  explicit group(member_id count) {
    membership all;
    for (member_id x = 1; x <= count; ++x)
      all.voters.push_back(x);
    for (auto x : all.voters)
      add(x, all);
  }

  core& add(member_id self, membership members) {
    settings how;
    how.self = self;
    how.seed = self;
    how.chunk_bytes = 10;
    how.waiting_bytes_max = 10'000;
    auto [i, is_new] = members_.insert_or_assign(
      self, std::make_unique<core>(how, stored_member{{}, {}, std::move(members), {}, 0}, now));
    return *i->second;
  }

  core& operator[](member_id x) { return *members_.at(x); }

  /// Delivers messages until there are none.
  void settle() {
    for (bool any = true; any;) {
      any = false;
      for (auto& [id, x] : members_) {
        if (held.count(id) == 0)
          while (auto round = x->take_round()) {
            any = true;
            x->on_persisted(round->number);
          }
        for (auto& e : x->take_committed())
          applied[id].push_back(e);
        for (auto& m : x->take_messages()) {
          any = true;
          if (cut.count(m.from) + cut.count(m.to) == 0 && members_.count(m.to) != 0)
            members_.at(m.to)->step(std::move(m));
        }
      }
    }
  }

  void pass(milliseconds span) {
    for (auto end = now + span; now < end;) {
      now += 10ms;
      for (auto& x : members_)
        x.second->tick(now);
      settle();
    }
  }

  /// Makes this member the leader, because no other one requests votes.
  void elect(member_id x) {
    members_.at(x)->step({nobody, x, members_.at(x)->term(), transfer_order{}});
    settle();
    REQUIRE(members_.at(x)->leads());
  }

  std::set<member_id> leaders() const {
    std::set<member_id> found;
    for (auto& x : members_)
      if (x.second->leads())
        found.insert(x.first);
    return found;
  }

  std::string commands(member_id x) {
    std::string all;
    for (auto& e : applied[x])
      all += e.data;
    return all;
  }

  steady_time now = at(0);
  /// Isolated members, and members with a blocked disk.
  std::set<member_id> cut, held;
  std::map<member_id, std::vector<entry>> applied;

private:
  std::map<member_id, std::unique_ptr<core>> members_;
};

/// Member 1 of three, just elected in term 5. Its log has two entries of term 1, which may be
/// committed.
core new_leader() {
  settings how;
  how.self = 1;
  stored_member stored{{4, nobody}, {}, {{1, 2, 3}, {}}, {}};
  for (std::uint64_t i = 1; i <= 2; ++i)
    stored.entries.push_back({{1, i}, entry_kind::command, "x", {}});
  core x(how, std::move(stored), at(0));
  x.step({2, 1, 4, transfer_order{}});
  x.on_persisted(x.take_round()->number);
  x.step({2, 1, 5, vote_answer{false, true}});
  REQUIRE(x.leads());
  x.on_persisted(x.take_round()->number);
  return x;
}

} // namespace

TEST_CASE("a single member becomes leader immediately, and commits what is on its disk") {
  group g(1);
  g.pass(10ms);
  CHECK(g[1].leads());
  g.held = {1};
  CHECK(g[1].propose("a"));
  g.settle();
  CHECK(g.commands(1) == "");
  g.held = {};
  g.settle();
  CHECK(g.commands(1) == "a");
}

TEST_CASE("three members agree on a leader and on its entries") {
  group g(3);
  g.pass(700ms);
  REQUIRE(g.leaders().size() == 1);
  auto& first = g[*g.leaders().begin()];
  CHECK(first.propose("a"));
  CHECK(first.propose("b"));
  g.settle();
  for (member_id x = 1; x <= 3; ++x) {
    CHECK(g.commands(x) == "ab");
    CHECK(g[x].leader() == first.self());
  }
}

TEST_CASE("a follower accepts no proposals") {
  group g(3);
  g.elect(1);
  CHECK_FALSE(g[2].propose("a"));
  CHECK_FALSE(g[2].read(1));
  CHECK_FALSE(g[2].transfer(1));
  CHECK_FALSE(g[2].change_members({{1, 2}, {}}));
}

TEST_CASE("votes and acknowledgements are sent once their data is on the disk (§3.8)") {
  group g(3);
  g.held = {2};
  g[1].step({nobody, 1, 0, transfer_order{}});
  g.cut = {3};
  g.settle();
  CHECK_FALSE(g[1].leads());
  g.held = {};
  g.settle();
  CHECK(g[1].leads());
  g.held = {2};
  g[1].propose("a");
  g.settle();
  CHECK(g.commands(1) == "");
  g.held = {};
  g.settle();
  CHECK(g.commands(1) == "a");
}

TEST_CASE("the leader counts itself only for entries on its own disk (§10.2.1)") {
  group g(3);
  g.elect(1);
  g.held = {1};
  g.cut = {3};
  g[1].propose("a");
  g.settle();
  CHECK(g[1].members().at(2).matched == 2);
  CHECK(g[1].commit() == 1);
  g.held = {};
  g.settle();
  CHECK(g[1].commit() == 2);
}

TEST_CASE("entries of earlier terms are committed only with one of the current term (§3.6.2)") {
  auto x = new_leader();
  CHECK(x.entries().last() == position{5, 3});
  x.step({2, 1, 5, append_answer{true, 0, 2, 1}});
  CHECK(x.commit() == 0);
  x.step({2, 1, 5, append_answer{true, 2, 3, 1}});
  CHECK(x.commit() == 3);
}

TEST_CASE("a member that has a leader votes for no other candidate (§4.2.3)") {
  group g(3);
  g.elect(1);
  auto term = g[1].term();
  g[2].step({3, 2, term + 5, vote_request{false, false, {term, 99}}});
  g.settle();
  CHECK(g[2].term() == term);
  CHECK(g.leaders() == std::set<member_id>{1});
}

TEST_CASE("a member that was isolated returns without an election (§9.6)") {
  group g(3);
  g.elect(1);
  auto term = g[1].term();
  g.cut = {3};
  g.pass(5'000ms);
  CHECK(g[3].term() == term);
  g.cut = {};
  g.pass(1'000ms);
  CHECK(g.leaders() == std::set<member_id>{1});
  CHECK(g[1].term() == term);
}

TEST_CASE("a silent leader keeps its term until the timeout, and then the first voter leads") {
  group g(3);
  g.elect(2);
  auto term = g[2].term();
  g.cut = {2};
  g.pass(900ms);
  CHECK(g[1].leader() == 2);
  CHECK(g[2].leads());
  g.pass(200ms);
  CHECK(g.leaders() == std::set<member_id>{1});
  CHECK(g[1].term() == term + 1);
}

TEST_CASE("voters that know that their leader has ended stand at once, in a fixed order") {
  group g(5);
  g.elect(1);
  auto term = g[1].term();
  member_id winner = 2;
  g.cut = {1};
  SUBCASE("the first one") {}
  SUBCASE("the second one, if the first one is down too") {
    g.cut = {1, 2};
    winner = 3;
  }
  SUBCASE("the second one, if the first one lacks an entry") {
    g.cut = {2};
    g[1].propose("a");
    g.settle();
    g.cut = {1};
    winner = 3;
  }
  for (member_id x = 2; x <= 5; ++x)
    g[x].lose_leader();
  g.pass(160ms);
  CHECK(g[winner].leads());
  CHECK(g[winner].term() == term + 1);
}

TEST_CASE("on slow machines, a pre-vote is repeated soon, and only a vote gets more time") {
  settings how;
  how.self = 1;
  how.extra_vote_time = 5s;
  core x(how, stored_member{{}, {}, {{1, 2, 3}, {}}, {}, 0}, at(0));
  auto requests_at = [&](std::int64_t ms) {
    x.tick(at(ms));
    return x.take_messages().size();
  };
  CHECK(requests_at(600) == 2);
  CHECK(requests_at(1'200) == 2);
  x.step({2, 1, 1, vote_answer{true, true}});
  REQUIRE(x.role() == role::candidate);
  CHECK(requests_at(6'000) == 0);
  CHECK(requests_at(11'800) == 2);
  x.step({2, 1, 2, vote_answer{true, false}}); // the other member stands in term 2
  CHECK(requests_at(17'300) == 0);
  CHECK(requests_at(17'700) == 2);
}

TEST_CASE("each failed vote gives the next one twice the time, until there is a leader") {
  settings how;
  how.self = 1;
  core x(how, stored_member{{}, {}, {{1, 2, 3}, {}}, {}, 0}, at(0));
  std::int64_t now = 0;
  auto time_until_pre_vote = [&] {
    auto began = now;
    while (x.role() != role::pre_candidate)
      x.tick(at(++now));
    return now - began;
  };
  auto check_vote_lasts = [&](std::int64_t least) {
    x.step({2, 1, x.term() + 1, vote_answer{true, true}});
    REQUIRE(x.role() == role::candidate);
    auto time = time_until_pre_vote();
    CHECK(time >= least);
    CHECK(time <= 2 * least);
  };
  time_until_pre_vote();
  for (std::int64_t least : {300, 600, 1'200, 2'400, 4'800, 4'800})
    check_vote_lasts(least);
  x.step({2, 1, x.term() + 1, append_request{}});
  REQUIRE(x.role() == role::follower);
  time_until_pre_vote();
  check_vote_lasts(300);
}

TEST_CASE("a voter that wrongly takes its leader for dead deposes nobody") {
  group g(3);
  g.elect(3);
  auto term = g[3].term();
  for (int i = 0; i < 100; ++i) {
    g[1].lose_leader();
    g.pass(70ms);
  }
  g.pass(300ms);
  CHECK(g[1].leader() == 3);
  CHECK(g[3].term() == term);
}

TEST_CASE("heartbeats are rare only while all members answer and have all entries") {
  group g(3);
  g.elect(1);
  g.pass(1'000ms);
  auto longest_pause = [&] {
    milliseconds longest{0};
    for (int i = 0; i < 50; ++i) {
      g.pass(10ms);
      longest = std::max(longest, g[1].deadline() - g.now);
    }
    return longest;
  };
  CHECK(longest_pause() == settings().idle_heartbeat);
  SUBCASE("a member is silent") { g.cut = {3}; }
  SUBCASE("a member can't store an entry") {
    g.held = {3};
    g[1].propose("a");
  }
  g.pass(600ms);
  CHECK(longest_pause() == settings().heartbeat);
}

TEST_CASE("a member that yields leads only if no other member can") {
  for (member_id first = 1; first <= 3; ++first) {
    group g(3);
    g.elect(first);
    auto second = first % 3 + 1, third = second % 3 + 1;
    g[second].yield(true);
    g.cut = {first};
    g.pass(2'000ms);
    CHECK(g[third].leads());
    g.cut = {first, third};
    g.pass(2'000ms);
    g.cut = {third};
    g[first].yield(true);
    g.pass(4'000ms);
    CHECK((g[first].leads() || g[second].leads()));
  }
}

TEST_CASE("a leader without contact to a majority steps down (§6.2)") {
  group g(3);
  g.elect(1);
  g.cut = {1};
  g.pass(1'300ms);
  CHECK_FALSE(g[1].leads());
  CHECK(g.leaders().size() == 1);
}

TEST_CASE("votes are given only to candidates with an up-to-date log (§3.6.1)") {
  group g(3);
  g.elect(1);
  g.cut = {3};
  g[1].propose("a");
  g.settle();
  g.cut = {1};
  g.pass(3'000ms);
  CHECK(g.leaders() == std::set<member_id>{2});
  CHECK(g.commands(3) == "a");
}

TEST_CASE("entries that an isolated leader accepted are overwritten") {
  group g(3);
  g.elect(1);
  g.cut = {1};
  g[1].propose("lost");
  g.settle();
  g.pass(2'000ms);
  auto second = *g.leaders().begin();
  g[second].propose("kept");
  g.settle();
  g.cut = {};
  g.pass(1'000ms);
  for (member_id x = 1; x <= 3; ++x)
    CHECK(g.commands(x) == "kept");
}

TEST_CASE("the group changes by one voter at a time (§4.1)") {
  group g(3);
  g.elect(1);
  CHECK_FALSE(g[1].change_members({{1}, {}}));
  CHECK_FALSE(g[1].change_members({{1, 2, 3}, {}}));
  CHECK_FALSE(g[1].change_members({{}, {}}));
  CHECK(g[1].change_members({{1, 2}, {3}}));
  CHECK_FALSE(g[1].change_members({{1, 2, 3}, {}})); // before the first change is committed
  g.settle();
  CHECK(g[1].change_members({{1, 2, 3}, {}}));
}

TEST_CASE("the group can't change before an entry of the current term is committed (§4.1)") {
  auto x = new_leader();
  CHECK_FALSE(x.change_members({{1, 2}, {}}));
  x.step({2, 1, 5, append_answer{true, 2, 3, 1}});
  CHECK(x.change_members({{1, 2}, {}}));
}

TEST_CASE("a learner receives the log but doesn't count for the majority (§4.2.1)") {
  group g(3);
  g.elect(1);
  g.add(4, {});
  g.cut = {2, 3};
  REQUIRE(g[1].change_members({{1, 2, 3}, {4}}));
  g.settle();
  CHECK(g[1].changes_members());
  g.cut = {};
  g.pass(200ms);
  CHECK_FALSE(g[1].changes_members());
  g[1].propose("a");
  g.settle();
  CHECK(g.commands(4) == "a");
  g.cut = {1};
  g.pass(5'000ms);
  CHECK(g.leaders().count(4) == 0);
  CHECK(g[4].leader() != nobody);
  g.cut = {1, 2, 3};
  g.pass(1'000ms);
  CHECK(g[4].leader() == nobody);
}

TEST_CASE("a member that doesn't know its group learns it from the leader's first entry") {
  group g(0);
  membership all{{1, 2, 3}, {}};
  g.add(1, all);
  g.add(2, all);
  g.add(3, {});
  g.elect(1);
  CHECK(g[3].entries().members() == all);
  g.cut = {2};
  g[1].propose("a");
  g.settle();
  g.cut = {1};
  g.pass(3'000ms);
  CHECK(g.leaders().count(3) == 1); // only this member has all committed entries
}

TEST_CASE("a member that starts on an old copy of its disk gets the entries again") {
  group g(3);
  g.elect(1);
  CHECK(g[1].propose("a"));
  g.settle();
  g.add(3, {{1, 2, 3}, {}});
  g.applied.erase(3);
  g.pass(200ms);
  CHECK(g[1].leads());
  CHECK(g.commands(3) == "a");
}

TEST_CASE("a leader waits for the next heartbeat if a member rejects entries that it confirmed") {
  group g(3);
  g.elect(1);
  CHECK(g[1].propose("a"));
  g.settle();
  g.add(3, {{1, 2, 3}, {}});
  g.applied.erase(3);
  CHECK(g[1].propose("b"));
  g.settle(); // doesn't end if the leader repeats its request at once
  CHECK(g.commands(1) == "ab");
  g.pass(200ms);
  CHECK(g.commands(3) == "ab");
}

TEST_CASE("a member keeps its log if a leader lacks committed entries, and the others go on") {
  group g(3);
  g.elect(1);
  g.cut = {2};
  for (auto* command : {"a", "b", "c"})
    CHECK(g[1].propose(command));
  g.pass(200ms);
  REQUIRE(g.commands(3) == "abc");
  g.add(1, {{1, 2, 3}, {}}); // an old copy of its disk
  g.applied.erase(1);
  g.cut = {3};
  g.pass(3'000ms);
  REQUIRE(g[2].leads());
  std::string later;
  SUBCASE("the leader's log is shorter") { later = "d"; }
  SUBCASE("the leader's log is longer") { later = "defgh"; }
  for (char command : later)
    CHECK(g[2].propose({command}));
  g.settle();
  g.cut = {};
  g.pass(1'000ms);
  CHECK(g[3].has_diverged());
  CHECK(g.commands(3) == "abc");
  CHECK(g[2].propose("z"));
  g.pass(200ms);
  CHECK(g.commands(1) == later + "z");
}

TEST_CASE("a late rejection is not taken for lost entries") {
  auto x = new_leader();
  x.step({2, 1, 5, append_answer{true, 2, 3, 0}});
  x.step({2, 1, 5, append_answer{false, 2, 1, 0}});
  CHECK(x.members().at(2).matched == 3);
}

TEST_CASE("a follower with a blocked disk has a limit of entries that it receives") {
  for (std::size_t bytes : {1, 1'000}) {
    CAPTURE(bytes);
    group g(3);
    g.elect(1);
    g.held = {3};
    for (int i = 0; i < 500; ++i) {
      g[1].propose(std::string(bytes, 'x'));
      g.settle();
      if (i % 10 == 0)
        g.pass(100ms); // responses to heartbeats don't count
    }
    CHECK(g[3].entries().size() <= (bytes == 1 ? 70u : 11u));
    g.held = {};
    g.pass(1'000ms);
    CHECK(g.commands(3) == g.commands(1));
    CHECK(g.commands(3).size() == 500 * bytes);
  }
}

TEST_CASE("a leader has a limit of uncommitted entries") {
  group g(3);
  g.elect(1);
  g.cut = {2, 3};
  std::string text(1'000, 'x');
  int taken = 0;
  while (taken < 100 && g[1].propose(text))
    ++taken;
  CHECK(taken == 10);
  g.cut = {};
  g.pass(200ms);
  CHECK(g[1].propose(text));
}

TEST_CASE("a removed leader steps down when its removal is committed (§4.2.2)") {
  group g(3);
  g.elect(1);
  REQUIRE(g[1].change_members({{2, 3}, {}}));
  g.settle();
  CHECK_FALSE(g[1].leads());
  CHECK(g.leaders().size() == 1);
  g.pass(2'000ms);
  CHECK_FALSE(g[1].leads());
  CHECK(g.leaders().size() == 1);
}

TEST_CASE("a leader whose removal only itself knows can become leader again") {
  group g(2);
  g.elect(1);
  g.cut = {1};
  REQUIRE(g[1].change_members({{2}, {1}}));
  g.settle();
  g.pass(1'300ms);
  CHECK(g.leaders().empty());
  g.cut = {};
  g.pass(5'000ms);
  CHECK(g.leaders() == std::set<member_id>{2});
  CHECK(g[1].entries().members() == membership{{2}, {1}});
}

TEST_CASE("leadership can be transferred without waiting for an election (§3.10)") {
  group g(3);
  g.elect(1);
  g.cut = {3};
  g[1].propose("a");
  g.settle();
  g.cut = {};
  CHECK(g[1].transfer(3));
  CHECK_FALSE(g[1].propose("b"));
  g.pass(200ms);
  CHECK(g.leaders() == std::set<member_id>{3});
  CHECK(g.commands(3) == "a");

  g.cut = {2};
  CHECK(g[3].transfer(2));
  g.pass(500ms);
  CHECK_FALSE(g[3].propose("b"));
  g.pass(200ms);
  CHECK(g[3].propose("b")); // the transfer has timed out
}

TEST_CASE("a read waits until a majority confirms the leader (§6.4)") {
  group g(3);
  g.elect(1);
  g.cut = {2, 3};
  CHECK(g[1].read(7));
  g.settle();
  CHECK(g[1].take_reads().empty());
  g.cut = {3};
  g.pass(150ms);
  auto ready = g[1].take_reads();
  REQUIRE(ready.size() == 1);
  CHECK(ready[0].id == 7);
  CHECK(ready[0].index == g[1].commit());
}

TEST_CASE("a member that needs entries that were removed from the log gets the state (§5)") {
  group g(3);
  g.elect(1);
  g.cut = {3};
  for (int i = 0; i < 20; ++i)
    g[1].propose("x");
  g.settle();
  g[1].compact(g[1].applied());
  g.cut = {};
  g.pass(150ms);
  REQUIRE(g[1].wants_state());
  auto state = std::make_shared<const std::string>("the state of 25 or so bytes");
  g[1].offer_state(g[1].applied(), state);
  while (g[3].commit() < 21) {
    if (auto round = g[3].take_round()) {
      if (round->state) {
        CHECK(*round->state->bytes == *state);
        g[3].compact(5); // its own state was written too late
      }
      g[3].on_persisted(round->number);
    }
    g.settle();
  }
  CHECK(g[3].entries().base() == position{g[1].term(), 21});
  CHECK_FALSE(g[1].wants_state());
  g[1].propose("y");
  g.settle();
  CHECK(g.commands(3) == "y");
}

TEST_SUITE_END();
