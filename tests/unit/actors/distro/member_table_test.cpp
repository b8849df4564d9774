// A node's knowledge of other members: messages change the table, and it creates views.
#include <doctest/doctest.h>

#include "actors/cluster/cluster_context.hpp"
#include "actors/distro/member_table.hpp"
#include "tests/kit/times.hpp"

TEST_SUITE_BEGIN("member table");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

namespace {

/// Node `a` in a cluster with `b` and `c`. Members are suspicious after 3 s and down after 10 s.
/// Connections are lost 15 s after a node's death, or after 180 s of silence.
struct three_nodes {
  static cluster_options terms() {
    cluster_options x;
    x.dead_clients_after = 15s;
    return x;
  }

  static std::vector<std::string> addresses() { return {"a:1", "b:1", "c:1"}; }

  three_nodes() : three_nodes(cluster_context("a:1", 7, addresses()).now()) {}
  explicit three_nodes(cluster_view_ptr last) : table(options, std::move(last), at(0)) {}

  void hear(const std::string& peer, std::int64_t at_ms, std::int64_t incarnation = 1,
            heartbeat_content said = {}) {
    table.apply(peer_heard{peer, incarnation, at(at_ms), true, std::move(said)});
  }

  void refuse(const std::string& peer, std::int64_t at_ms) {
    table.apply(link_changed{peer, false, link_end::refused}, at(at_ms));
  }

  member see(const std::string& peer, std::int64_t at_ms) {
    return *table.view(at(at_ms))->find(peer);
  }

  member_state state(const std::string& peer, std::int64_t at_ms) { return see(peer, at_ms).state; }

  cluster_options options = terms();
  member_table table;
};

constexpr auto up = member_state::up;
constexpr auto suspicious = member_state::suspicious;
constexpr auto down = member_state::down;

heartbeat_content telling_of(const std::string& node, std::int64_t incarnation,
                             std::int64_t alive_ms) {
  heartbeat_content said;
  said.others.push_back({node, incarnation, at(alive_ms)});
  return said;
}

heartbeat_content telling_death_of(const std::string& node, std::int64_t incarnation) {
  heartbeat_content said;
  said.others.push_back({node, incarnation, std::nullopt});
  return said;
}

heartbeat_content saying(bool loaded, std::uint64_t records,
                         std::optional<steady_time> heard_us = std::nullopt) {
  return {loaded, records, heard_us, {}};
}

} // namespace

TEST_CASE("at the start, this node is up, and others are suspicious until they send something") {
  three_nodes x;
  CHECK(x.state("a:1", 0) == up);
  CHECK(x.see("a:1", 0).incarnation == 7);
  CHECK(x.state("b:1", 0) == suspicious);
  x.hear("b:1", 100);
  CHECK(x.state("b:1", 100) == up);
  CHECK(x.state("c:1", 100) == suspicious);
}

TEST_CASE("a silent member is suspicious after 3 s, down after 10 s, and then loses its clients") {
  three_nodes x;
  x.hear("b:1", 1'000);
  const std::pair<std::int64_t, member_state> rows[] = {{1'000, up},         {3'999, up},
                                                        {4'000, suspicious}, {10'999, suspicious},
                                                        {11'000, down},      {200'000, down}};
  for (auto& [given_ms, state] : rows) {
    auto& ms = given_ms;
    CAPTURE(ms);
    CHECK(x.state("b:1", ms) == state);
  }
  CHECK_FALSE(x.see("b:1", 180'999).lost);
  CHECK(x.see("b:1", 181'000).lost);
  CHECK_FALSE(x.see("b:1", 181'000).dead); // a silent member may still be alive
}

TEST_CASE("a member that refuses connections for 500 ms is dead, and its clients have 15 s left") {
  three_nodes x;
  x.hear("b:1", 1'000);
  x.refuse("b:1", 2'000);
  x.refuse("b:1", 2'400); // the time counts from the first refusal
  CHECK_FALSE(x.see("b:1", 2'499).dead);
  CHECK(x.see("b:1", 2'500).dead);
  CHECK(x.state("b:1", 2'500) == down);
  CHECK_FALSE(x.see("b:1", 15'999).lost);
  CHECK(x.see("b:1", 16'000).lost);
}

TEST_CASE("a refused connection shows immediately that a member seems to have stopped") {
  three_nodes x;
  x.hear("b:1", 1'000);
  CHECK_FALSE(x.see("b:1", 1'000).seems_stopped());
  x.refuse("b:1", 2'000);
  CHECK(x.see("b:1", 2'000).seems_stopped());
  CHECK(x.state("b:1", 2'000) == up); // it is still responsible for its clients
  x.hear("c:1", 2'700, 1, telling_of("b:1", 1, 2'600));
  CHECK_FALSE(x.see("b:1", 2'700).seems_stopped());
}

TEST_CASE("a member is drained until it reports the opposite, or starts again") {
  three_nodes x;
  x.hear("b:1", 100, 2);
  x.table.apply(drain_reported{"b:1", 1, true}); // a late message from an earlier run
  CHECK_FALSE(x.see("b:1", 100).drained);
  x.table.apply(drain_reported{"b:1", 2, true});
  CHECK(x.see("b:1", 100).drained);
  x.table.apply(drain_reported{"b:1", 2, false});
  CHECK_FALSE(x.see("b:1", 100).drained);
  x.table.apply(drain_reported{"b:1", 2, true});
  x.hear("b:1", 200, 3);
  CHECK_FALSE(x.see("b:1", 200).drained);
}

TEST_CASE("only refused connections count as refusal, and a later message cancels it") {
  three_nodes x;
  x.hear("b:1", 1'000);
  x.refuse("b:1", 1'100);
  x.table.apply(link_changed{"b:1", false}, at(1'200));
  CHECK_FALSE(x.see("b:1", 2'000).dead);
  x.refuse("b:1", 2'100);
  x.hear("b:1", 2'300);
  CHECK_FALSE(x.see("b:1", 3'000).dead);
}

TEST_CASE("a message that another node got after the refusal shows that the member is alive") {
  three_nodes x;
  x.hear("b:1", 1'000);
  x.refuse("b:1", 1'100);
  x.hear("c:1", 1'700, 1, telling_of("b:1", 1, 1'650));
  CHECK_FALSE(x.see("b:1", 1'800).dead);
  CHECK(x.state("b:1", 1'800) == up);
}

TEST_CASE("a member that says goodbye is dead immediately, and late messages don't change that") {
  three_nodes x;
  x.hear("b:1", 1'000);
  x.table.apply(peer_left{"b:1", 1});
  CHECK(x.see("b:1", 1'000).dead);
  x.hear("b:1", 1'100);
  CHECK(x.state("b:1", 1'100) == down);
  CHECK(x.see("b:1", 1'100).last_alive == at(1'000)); // the term of its connections is not extended
  x.hear("b:1", 1'200, 2);                            // a new run
  CHECK(x.state("b:1", 1'200) == up);
  CHECK_FALSE(x.see("b:1", 1'200).left);
}

TEST_CASE("a goodbye from an earlier process run is ignored") {
  three_nodes x;
  x.hear("b:1", 1'000, 2);
  x.table.apply(peer_left{"b:1", 1});
  CHECK(x.state("b:1", 1'000) == up);
}

TEST_CASE("connections of an ended process run are lost 15 s after its end, newer ones are not") {
  three_nodes x;
  x.hear("b:1", 1'000, 5);
  x.hear("b:1", 2'000, 8);
  auto lost = [&](std::int64_t incarnation, std::int64_t at_ms) {
    return x.table.view(at(at_ms))->is_lost({"b:1", incarnation});
  };
  CHECK(x.see("b:1", 2'000).ended_recently());
  for (std::int64_t ended : {5, 6, 7})
    CHECK_FALSE(lost(ended, 16'999));
  for (std::int64_t ended : {5, 6, 7})
    CHECK(lost(ended, 17'000));
  CHECK_FALSE(lost(8, 17'000));
  CHECK_FALSE(x.see("b:1", 17'000).ended_recently());
}

TEST_CASE("a process run ends with its refusal, not when the next one appears") {
  three_nodes x;
  x.hear("b:1", 1'000, 5);
  x.refuse("b:1", 2'000);
  x.hear("b:1", 9'000, 6);
  CHECK(x.see("b:1", 17'000).lost_up_to == 5);
}

TEST_CASE("messages from an earlier process run are ignored") {
  three_nodes x;
  x.hear("b:1", 1'000, 5);
  x.hear("b:1", 3'000, 4, saying(true, 9));
  CHECK(x.see("b:1", 3'000).last_heard == at(1'000));
  CHECK_FALSE(x.see("b:1", 3'000).loaded);
}

TEST_CASE("the data of a heartbeat is valid until the member's next process run") {
  three_nodes x;
  x.hear("b:1", 1'000, 1, saying(true, 9, at(900)));
  auto b = x.see("b:1", 1'000);
  CHECK(b.loaded);
  CHECK(b.records == 9);
  CHECK(b.link_open);
  CHECK(b.hears_us(at(3'899)));
  CHECK_FALSE(b.hears_us(at(3'900)));
  x.hear("b:1", 1'500, 1, saying(true, 9, at(500)));
  CHECK(x.see("b:1", 1'500).last_heard_us == at(900)); // a delayed message
  x.table.apply(peer_heard{"b:1", 2, at(2'000), true, std::nullopt});
  CHECK_FALSE(x.see("b:1", 2'000).loaded);
}

TEST_CASE("heartbeats that another node received keep a member up, and announce its new run") {
  three_nodes x;
  x.hear("b:1", 1'000);
  x.hear("c:1", 5'000, 1, telling_of("b:1", 3, 4'900));
  auto b = x.see("b:1", 5'000);
  CHECK(b.state == up);
  CHECK(b.incarnation == 3);
  CHECK(b.last_heard == at(1'000));                     // the last message to this node itself
  x.hear("c:1", 6'000, 1, telling_of("b:1", 2, 6'000)); // from the previous process run
  x.hear("c:1", 6'000, 1, telling_of("b:1", 3, 4'000)); // a delayed message
  CHECK(x.see("b:1", 6'000).last_alive == at(4'900));
}

TEST_CASE("reports about this node or about unknown nodes are ignored") {
  three_nodes x;
  x.hear("b:1", 1'000, 1, telling_of("a:1", 99, 1'000));
  x.hear("b:1", 1'000, 1, telling_of("d:1", 99, 1'000));
  CHECK(x.see("a:1", 1'000).incarnation == 7);
  CHECK_FALSE(x.see("a:1", 1'000).ended_recently());
  CHECK(x.table.view(at(1'000))->find("d:1") == nullptr);
  x.table.apply(outbid_incarnation{9});
  CHECK(x.see("a:1", 1'000).incarnation == 10);
  x.table.apply(outbid_incarnation{3});
  CHECK(x.see("a:1", 1'000).incarnation == 10);
}

TEST_CASE("if this node was paused, silent members get more time") {
  three_nodes x;
  x.hear("b:1", 1'000);
  x.table.forgive_silence(59s, at(60'000));
  CHECK(x.state("b:1", 60'000) == up);
  CHECK(x.see("b:1", 60'000).last_alive == at(1'000)); // as reported to other nodes
  CHECK(x.state("b:1", 70'000) == down);
}

TEST_CASE("a pause doesn't revive a member that was silent before") {
  three_nodes x;
  x.hear("b:1", 1'000);
  x.table.forgive_silence(3s, at(60'000));
  CHECK(x.state("b:1", 60'000) == down);
}

TEST_CASE("a starting node believes that a member has been silent for long") {
  three_nodes x;
  CHECK(x.see("c:1", 0).last_alive == never);
  x.hear("b:1", 100, 1, telling_of("c:1", 1, -200'000));
  CHECK(x.see("c:1", 100).lost);
}

TEST_CASE("a restart doesn't extend the time of a silent node's connections") {
  three_nodes x;
  x.hear("b:1", 1'000);
  x.hear("b:1", 179'000, 2);
  CHECK_FALSE(x.table.view(at(180'000))->is_lost({"b:1", 1}));
  CHECK(x.table.view(at(181'000))->is_lost({"b:1", 1}));
}

TEST_CASE("a minority judges no clients, until it has heard of the others again") {
  three_nodes x;
  x.hear("b:1", 1'000);
  x.hear("c:1", 1'000);
  auto view = x.table.view(at(500'000));
  CHECK_FALSE(view->may_judge_clients());
  CHECK_FALSE(view->is_lost({"c:1", 1}));
  x.hear("b:1", 500'100);
  CHECK_FALSE(x.table.view(at(500'100))->is_lost({"c:1", 1}));
  x.hear("b:1", 503'100);
  view = x.table.view(at(503'100));
  CHECK(view->may_judge_clients());
  CHECK(view->is_lost({"c:1", 1}));
}

TEST_CASE("members whose writes fail run no health checks, unless all fail") {
  three_nodes x;
  auto checkers = [&](std::int64_t at_ms) { return x.table.view(at(at_ms))->checkers().ring(); };
  using names = std::vector<std::string>;
  x.hear("c:1", 1'000);
  x.table.apply(condition_reported{"b:1", 0ms, {"c:1"}}, at(1'000));
  CHECK(checkers(1'000) == names{"a:1", "b:1", "c:1"}); // it would say so itself
  x.table.apply(condition_reported{"b:1", 0ms, {"c:1"}}, at(5'000));
  CHECK(checkers(5'000) == names{"a:1", "b:1"});
  x.table.apply(condition_reported{"b:1", 0ms, {"b:1", "c:1"}}, at(6'000));
  x.table.own.writes_fail = true;
  CHECK(checkers(6'000) == names{"a:1", "b:1", "c:1"});
}

TEST_CASE("a new list keeps known members, adds new ones and drops missing ones") {
  three_nodes x;
  x.hear("b:1", 1'000, 4);
  CHECK(x.table.list({"a:1", "b:1", "d:1"}, at(2'000)));
  auto view = x.table.view(at(2'000));
  CHECK(view->members().size() == 3);
  CHECK(view->find("b:1")->incarnation == 4);
  CHECK(view->find("c:1") == nullptr);
  CHECK(view->was_removed("c:1"));
  CHECK_FALSE(view->is_lost({"c:1", 1})); // its clients are still reconnecting
  CHECK(x.table.view(at(15'000))->is_lost({"c:1", 1}));
  CHECK(x.state("d:1", 11'999) == suspicious);
  CHECK(x.state("d:1", 12'000) == down);
}

TEST_CASE("a list without this node changes nothing") {
  three_nodes x;
  auto before = x.table.view(at(0));
  CHECK_FALSE(x.table.list({"b:1", "c:1"}, at(0)));
  CHECK(x.table.view(at(0)) == before);
}

TEST_CASE("a new view is published only if something has changed") {
  three_nodes x;
  x.hear("b:1", 1'000);
  auto first = x.table.view(at(1'000));
  CHECK(x.table.view(at(2'000)) == first);
  x.hear("b:1", 2'000);
  CHECK(x.table.view(at(2'000)) != first);
  auto second = x.table.view(at(2'000));
  x.table.own.leaving = true;
  CHECK(x.table.view(at(2'000))->own().leaving);
  CHECK(x.table.view(at(2'000)) != second);
}

TEST_CASE("the ring's number increases only if the ring changes") {
  three_nodes x;
  x.hear("b:1", 1'000);
  x.hear("c:1", 1'000);
  auto number = [&](std::int64_t at_ms) { return x.table.view(at(at_ms))->ring_number(); };
  auto first = number(1'000);
  CHECK(number(4'000) == first); // suspicious members are still responsible
  x.hear("b:1", 10'000);
  CHECK(number(11'000) == first + 1); // c is down
  CHECK(number(12'000) == first + 1);
  x.hear("c:1", 12'000);
  CHECK(number(12'000) == first + 2);
}

TEST_CASE("a node has a quorum if it reaches more than half of the members that may be alive") {
  three_nodes x;
  auto contact = [&](std::int64_t at_ms) { return x.table.view(at(at_ms))->has_quorum_contact(); };
  CHECK_FALSE(contact(0)); // one of three
  x.hear("b:1", 1'000);
  CHECK(contact(1'000));
  CHECK_FALSE(contact(5'000)); // no other member is reachable
  x.refuse("b:1", 5'000);
  CHECK_FALSE(contact(5'600)); // b is dead, and one of two is no majority
  x.refuse("c:1", 6'000);
  CHECK(contact(6'600)); // all others are dead
}

TEST_CASE("a starting node waits for members that have the data, until they are down") {
  three_nodes x;
  x.hear("b:1", 100, 1, saying(false, 0));
  CHECK_FALSE(x.table.view(at(100))->awaited());
  x.hear("b:1", 200, 1, saying(true, 0));
  for (auto at_ms : {200, 3'300, 10'100}) {
    auto view = x.table.view(at(at_ms));
    REQUIRE(view->awaited());
    CHECK(view->awaited()->address == "b:1");
  }
  x.table.apply(link_changed{"b:1", false}, at(10'200));
  CHECK_FALSE(x.table.view(at(10'200))->awaited());
  x.hear("b:1", 20'000, 1, saying(true, 0));
  x.refuse("b:1", 20'100);
  CHECK(x.table.view(at(20'500))->awaited());
  CHECK_FALSE(x.table.view(at(20'600))->awaited());
}

TEST_CASE("a starting node waits for members that refuse it, unless another one accepts it") {
  three_nodes x;
  auto unproved = [&](const std::string& peer, link_end end) {
    x.table.apply(link_changed{peer, false, end, "why"}, at(100));
    return x.table.view(at(100))->awaited();
  };
  CHECK_FALSE(unproved("b:1", link_end::refused));
  CHECK_FALSE(unproved("b:1", link_end::closed));
  auto shut_out_by = unproved("b:1", link_end::unproved);
  REQUIRE(shut_out_by);
  CHECK(shut_out_by->address == "b:1");
  CHECK(shut_out_by->link_failure == "why");
  x.hear("c:1", 200);
  CHECK_FALSE(x.table.view(at(200))->awaited());
  // Messages may pass in one direction only.
  x.table.apply(link_changed{"b:1", true}, at(300));
  CHECK_FALSE(x.table.view(at(300))->awaited());
  CHECK(x.table.view(at(300))->find("b:1")->link_failure.empty());
  CHECK(x.table.view(at(4'000))->awaited());
}

TEST_CASE("a member that was silent is reunited with this node when it sends something") {
  three_nodes x;
  auto reunited = [&](std::int64_t at_ms) { return x.table.view(at(at_ms))->reunited(); };
  x.hear("b:1", 1'000);
  CHECK(reunited(1'000) == never); // the first message is no reunion
  CHECK(reunited(5'000) == never);
  x.hear("b:1", 6'000);
  CHECK(reunited(6'000) == at(6'000));
  CHECK(reunited(7'000) == at(6'000));
  x.table.apply(peer_left{"b:1", 1});
  CHECK(reunited(7'000) == at(6'000));
  x.hear("b:1", 8'000, 2); // no client could use it while it was dead
  CHECK(reunited(8'000) == at(6'000));
}

TEST_CASE("a member that only this node had lost contact with is reunited in the same way") {
  three_nodes x;
  x.hear("b:1", 1'000);
  x.table.view(at(1'000));
  for (std::int64_t at_ms = 2'000; at_ms <= 12'000; at_ms += 1'000) {
    x.hear("c:1", at_ms, 1, telling_of("b:1", 1, at_ms));
    CHECK(x.table.view(at(at_ms))->reunited() == never);
  }
  CHECK(x.state("b:1", 12'000) == up);
  x.hear("b:1", 12'500);
  CHECK(x.table.view(at(12'500))->reunited() == at(12'500));
}

TEST_CASE("the owner of a connection is alive, uncertain or lost") {
  three_nodes x;
  x.hear("b:1", 1'000, 5);
  auto view = x.table.view(at(1'000));
  CHECK_FALSE(view->is_down({"b:1", 5}));
  CHECK_FALSE(view->is_down({"b:1", 6})); // a later process run than this node knows
  CHECK(view->is_down({"b:1", 4}));
  CHECK(view->is_down({"d:1", 1}));
  CHECK(view->some_owner_is_down()); // process runs before the first known one
  x.hear("c:1", 1'000);
  x.hear("b:1", 20'000, 5);
  CHECK(x.table.view(at(20'000))->is_down({"c:1", 1})); // silent
  x.hear("c:1", 20'000);
  CHECK_FALSE(x.table.view(at(20'000))->some_owner_is_down());
  x.table.apply(peer_left{"b:1", 5});
  view = x.table.view(at(20'000));
  CHECK(view->is_down({"b:1", 5}));
  CHECK_FALSE(view->is_lost({"b:1", 5}));
  CHECK(view->some_owner_is_down());
  x.hear("c:1", 35'000);
  view = x.table.view(at(35'000));
  CHECK(view->is_lost({"b:1", 5}));
  CHECK_FALSE(view->some_owner_is_down()); // all clients had time to reconnect
}

TEST_CASE("connections from earlier runs of this node are lost 15 s after its start") {
  three_nodes x;
  CHECK_FALSE(x.table.view(at(14'999))->is_lost({"a:1", 6}));
  CHECK(x.table.view(at(15'000))->is_lost({"a:1", 6}));
  CHECK_FALSE(x.table.view(at(15'000))->is_lost({"a:1", 7}));
}

TEST_CASE("a restarted table continues with the state of its predecessor") {
  three_nodes x;
  x.hear("b:1", 1'000, 5, saying(true, 3));
  x.refuse("c:1", 1'000);
  x.table.own.loaded = true;
  auto last = x.table.view(at(2'000));
  three_nodes next(last);
  auto view = next.table.view(at(2'000));
  CHECK(view->members() == last->members());
  CHECK(view->own() == last->own());
  CHECK(view->ring_number() == last->ring_number());
  CHECK(next.state("b:1", 4'000) == suspicious);
}

TEST_CASE("a node that can't reach a dead member believes the peer that detected its death") {
  three_nodes x;
  x.hear("c:1", 1'000);
  x.hear("b:1", 5'000, 1, telling_death_of("c:1", 1));
  CHECK(x.state("c:1", 5'000) == down);
  CHECK(x.see("c:1", 5'000).dead);
  CHECK(x.see("c:1", 16'000).lost); // after the same time as for a refusal here
}

TEST_CASE("a member that sent something here recently is alive, whatever a peer reports") {
  three_nodes x;
  x.hear("c:1", 1'000);
  x.hear("b:1", 2'000, 1, telling_death_of("c:1", 1));
  CHECK(x.state("c:1", 2'000) == up);
  CHECK(x.state("c:1", 3'999) == up);
  CHECK(x.see("c:1", 4'000).dead); // no message since then
  x.hear("c:1", 4'100);
  CHECK(x.state("c:1", 9'000) == suspicious); // the earlier report is no longer valid
}

TEST_CASE("a heartbeat that others received after a reported death cancels the report") {
  three_nodes x;
  x.hear("b:1", 5'000, 1, telling_of("c:1", 1, 4'900));
  x.hear("b:1", 6'000, 1, telling_death_of("c:1", 1));
  CHECK(x.see("c:1", 6'000).dead);
  x.hear("b:1", 7'000, 1, telling_of("c:1", 1, 6'900));
  CHECK(x.state("c:1", 7'000) == up);
  x.hear("b:1", 8'000, 1, telling_death_of("c:1", 1)); // a newer report is valid
  CHECK(x.see("c:1", 8'000).dead);
}

TEST_CASE("the death of a process run says nothing about the next run") {
  three_nodes x;
  x.hear("b:1", 5'000, 1, telling_death_of("c:1", 1));
  CHECK(x.see("c:1", 5'000).dead);
  x.hear("b:1", 6'000, 1, telling_of("c:1", 2, 6'000));
  CHECK(x.state("c:1", 6'000) == up);
  x.hear("b:1", 7'000, 1, telling_death_of("c:1", 1)); // an outdated report
  CHECK(x.state("c:1", 7'000) == up);
}

TEST_CASE("an unlisted node joins by proving the secret, and is forgotten when it is lost") {
  three_nodes x;
  x.table.apply(peer_introduced{"d:1", "d:1", baseline_level}, at(1'000));
  x.hear("d:1", 1'000);
  auto view = x.table.view(at(1'000));
  REQUIRE(view->find("d:1"));
  CHECK(view->find("d:1")->state == up);
  CHECK(view->find("d:1")->listed_as.empty());
  CHECK(view->find("d:1")->level == baseline_level);
  x.table.list({"a:1", "b:1", "c:1"}, at(2'000)); // the list is not updated yet
  CHECK(x.table.view(at(2'000))->find("d:1"));
  x.table.apply(peer_left{"d:1", 1});
  CHECK(x.table.view(at(15'999))->find("d:1"));
  CHECK_FALSE(x.table.view(at(16'000))->find("d:1"));
}

TEST_CASE("a node that joined through another member joins here too, unless it was removed") {
  three_nodes x;
  x.hear("b:1", 1'000, 1, telling_of("d:1", 5, 1'000));
  CHECK_FALSE(x.table.view(at(1'000))->find("d:1")); // the unknown node could be c:1
  x.hear("c:1", 1'000);
  x.hear("b:1", 9'000, 1, telling_of("d:1", 5, 5'000));
  CHECK_FALSE(x.table.view(at(9'000))->find("d:1")); // the member may have stopped since then
  x.hear("b:1", 9'500, 1, telling_of("d:1", 5, 9'500));
  REQUIRE(x.table.view(at(9'500))->find("d:1"));
  CHECK(x.see("d:1", 9'500).listed_as.empty());
  x.table.apply(removals_reported{"b:1", {"d:1"}}, at(10'000));
  x.hear("c:1", 10'000, 1, telling_of("d:1", 5, 10'000));
  CHECK_FALSE(x.table.view(at(10'000))->find("d:1"));
}

TEST_CASE("a removed member can't join until it is listed again") {
  three_nodes x;
  x.table.list({"a:1", "b:1"}, at(1'000));
  CHECK(x.table.view(at(1'000))->was_removed("c:1"));
  x.table.list({"a:1", "b:1", "c:1"}, at(2'000));
  CHECK_FALSE(x.table.view(at(2'000))->was_removed("c:1"));
  CHECK(x.table.view(at(2'000))->find("c:1"));
}

TEST_CASE("a member that a peer has removed can't join here, unless it is listed here") {
  three_nodes x;
  x.table.apply(peer_introduced{"d:1", "d:1", baseline_level}, at(1'000));
  x.table.apply(removals_reported{"b:1", {"c:1", "d:1", "e:1", "a:1"}}, at(1'000));
  auto view = x.table.view(at(1'000));
  CHECK(view->find("c:1"));
  CHECK_FALSE(view->find("d:1"));
  CHECK(view->was_removed("d:1"));
  CHECK(view->was_removed("e:1"));
  CHECK_FALSE(view->was_removed("a:1"));
}

TEST_CASE("a member is known by its own address, however the list spells it") {
  three_nodes x;
  x.table.list({"a:1", "B:1", "c.example:1"}, at(0));
  x.table.apply(peer_introduced{"B:1", "b:1", baseline_level}, at(1'000));
  x.table.apply(peer_introduced{"c.example:1", "10.0.0.3:1", baseline_level}, at(1'000));
  x.hear("b:1", 1'000);
  x.hear("10.0.0.3:1", 1'000);
  auto view = x.table.view(at(1'000));
  CHECK(view->members().size() == 3);
  CHECK(view->ring().ring().size() == 3);
  CHECK(view->find("b:1")->listed_as == "B:1");
  CHECK(view->find("10.0.0.3:1")->listed_as == "c.example:1");
  CHECK_FALSE(view->was_removed("b:1"));
  // A restarted actor and a new list keep the names.
  three_nodes next(view);
  next.table.list({"a:1", "B:1"}, at(2'000));
  CHECK(next.table.view(at(2'000))->find("b:1"));
  CHECK(next.table.view(at(2'000))->was_removed("10.0.0.3:1"));
}

TEST_CASE("a member that connects to this node is recognised, however the list spells it") {
  three_nodes x;
  x.table.list({"a:1", "B.:1", "[0:0::1]:1"}, at(0));
  x.table.apply(peer_introduced{"b:1", "b:1", baseline_level}, at(1'000));
  x.table.apply(peer_introduced{"[::1]:1", "[::1]:1", baseline_level}, at(1'000));
  auto view = x.table.view(at(1'000));
  CHECK(view->members().size() == 3);
  CHECK(view->find("b:1")->listed_as == "B.:1");
  x.table.list({"a:1"}, at(2'000));
  CHECK(x.table.view(at(2'000))->was_removed("B:1"));
}

TEST_CASE("two list entries of the same node count once, also for this node") {
  three_nodes x;
  x.table.apply(peer_introduced{"b:1", "c:1", baseline_level}, at(1'000));
  CHECK(x.table.view(at(1'000))->members().size() == 2);
  x.table.apply(peer_introduced{"c:1", "a:1", baseline_level}, at(2'000));
  auto view = x.table.view(at(2'000));
  CHECK(view->removed().empty());
  CHECK(view->find("a:1"));
}

TEST_CASE("a ready node counts as refused only by a majority, or after its removal") {
  three_nodes x;
  auto refuse = [&](const std::string& peer, link_end how) {
    x.table.apply(link_changed{peer, false, how, "why"}, at(20'000));
    return x.table.view(at(20'000))->is_refused();
  };
  refuse("b:1", link_end::unproved);
  REQUIRE(x.table.view(at(20'000))->awaited());
  CHECK(x.table.view(at(20'000))->awaited()->address == "b:1");
  x.table.own.loaded = true;
  CHECK_FALSE(refuse("b:1", link_end::unproved));
  CHECK(refuse("c:1", link_end::unproved));
  CHECK_FALSE(refuse("c:1", link_end::closed));
  CHECK(refuse("b:1", link_end::not_a_member));
  x.hear("c:1", 20'000);
  CHECK_FALSE(x.table.view(at(20'000))->is_refused());
}

TEST_CASE("failed TLS handshakes keep a starting node waiting, but are no refusal") {
  three_nodes x;
  for (auto* peer : {"b:1", "c:1"})
    x.table.apply(link_changed{peer, false, link_end::tls_failed, "why"}, at(20'000));
  CHECK(x.table.view(at(20'000))->awaited());
  x.table.own.loaded = true;
  CHECK_FALSE(x.table.view(at(20'000))->is_refused());
  CHECK_FALSE(x.table.view(at(20'000))->awaited()); // for a load after a pause
}

TEST_CASE("two removed nodes don't keep each other in service") {
  three_nodes x(cluster_context("a:1", 7, {"a:1", "b:1", "c:1", "d:1", "e:1"}).now());
  x.table.own.loaded = true;
  x.hear("b:1", 20'000);
  for (auto* peer : {"c:1", "d:1", "e:1"}) {
    CHECK_FALSE(x.table.view(at(20'000))->is_refused());
    x.table.apply(link_changed{peer, false, link_end::not_a_member, "why"}, at(20'000));
  }
  CHECK(x.table.view(at(20'000))->is_refused());
}

TEST_CASE("a member that returns under its listed name loses its other one") {
  three_nodes x;
  x.table.apply(peer_introduced{"c:1", "other:1", baseline_level}, at(1'000));
  REQUIRE(x.table.view(at(1'000))->find("other:1"));
  x.table.apply(peer_introduced{"c:1", "c:1", baseline_level}, at(2'000));
  auto view = x.table.view(at(2'000));
  CHECK(view->members().size() == 3);
  CHECK(view->removed().empty());
  REQUIRE(view->find("c:1"));
  CHECK(view->find("c:1")->listed_as == "c:1");
}

TEST_CASE("clients of a node that was removed before the start have time to register elsewhere") {
  three_nodes x;
  CHECK_FALSE(x.table.view(at(14'999))->is_lost({"d:1", 1}));
  CHECK(x.table.view(at(15'000))->is_lost({"d:1", 1}));
}

TEST_CASE("a starting node waits for a link to a member that other nodes hear") {
  three_nodes x;
  auto awaited_at = [&](std::int64_t at_ms) {
    x.hear("b:1", at_ms, 1, telling_of("c:1", 1, at_ms));
    auto* member = x.table.view(at(at_ms))->awaited_link();
    return member ? member->address : "";
  };
  x.table.view(at(0)); // no member is known to run yet
  x.table.own.loaded = true;
  CHECK(awaited_at(100) == "c:1");
  SUBCASE("until the link opens, even if it closes again") {
    x.hear("c:1", 200);
    CHECK(awaited_at(200).empty());
    x.table.apply(link_changed{"c:1", false, link_end::closed}, at(300));
    CHECK(awaited_at(300).empty());
  }
  SUBCASE("until the member stops") {
    x.hear("b:1", 200, 1, telling_death_of("c:1", 1));
    CHECK_FALSE(x.table.view(at(200))->awaited_link());
  }
  SUBCASE("for 30 s at most") {
    CHECK(awaited_at(29'999) == "c:1");
    CHECK(awaited_at(30'000).empty());
  }
  SUBCASE("for longer while its own certificate is invalid") {
    x.table.has_invalid_certificate = true;
    CHECK(awaited_at(60'000) == "c:1");
    x.table.has_invalid_certificate = false;
    CHECK(awaited_at(60'100).empty());
  }
}

TEST_SUITE_END();
