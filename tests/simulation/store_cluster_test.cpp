// The stores of several nodes in virtual time: how the Raft group starts and changes, and that no
// acknowledged write is lost if nodes, disks, links or actors fail.
#include <doctest/doctest.h>

#include <set>

#include "actors/tables/store_standing.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/wire/cluster_codec.hpp"
#include "tests/kit/captured_log.hpp"
#include "tests/kit/hanging_disk.hpp"
#include "tests/kit/simulated_cluster.hpp"

TEST_SUITE_BEGIN("store cluster");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

namespace {

class store_cluster : public simulated_cluster {
public:
  explicit store_cluster(std::uint64_t seed, std::size_t count = 3)
    : simulated_cluster(seed, count) {
    node_options.cluster.rejoin_patience = node_options.cluster.load_patience;
  }

  node_context& context(std::size_t i) const { return *nodes[i].context; }

  pending_write put(std::size_t i, const std::string& ip) {
    return register_instance(i, "p", ip, {}, false);
  }
  pending_write take_back(std::size_t i, const std::string& ip) {
    return deregister(i, "p", ip, false);
  }

  template <class Message>
  pending_write ask_store(std::size_t i, Message message) {
    pending_write write;
    message.answer = write.ticket();
    caf::anon_send(context(i).store.raft.get(), std::move(message));
    return write;
  }

  /// The report about a node's store for operators.
  struct report {
    std::string self;
    std::string group;
    std::string role;
    std::set<std::string> voters;
    std::set<std::string> learners;
  };

  std::string text_of(std::size_t i) {
    auto write = ask_store(i, describe_store{});
    run(step_length);
    return write.results->empty() ? "silent" : write.results->at(0).text;
  }

  report report_of(std::size_t i) {
    json_document text(text_of(i));
    auto root = text.root();
    auto string = [](json_value x) { return std::string(x.string().value_or("")); };
    report x{string(root["self"]), string(root["group"]), string(root["role"]), {}, {}};
    for (auto& member : root["members"].elements())
      (*member["votes"].boolean() ? x.voters : x.learners).insert(string(member["id"]));
    return x;
  }

  std::optional<std::size_t> leader() {
    for (std::size_t i = 0; i < nodes.size(); ++i)
      if (up(i) && report_of(i).role == "leader")
        return i;
    return std::nullopt;
  }

  /// Whether the running nodes are the only voters of one group.
  bool is_one_group() {
    std::set<std::string> ids;
    std::set<std::string> groups;
    std::set<std::set<std::string>> voters;
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      if (!up(i))
        continue;
      auto x = report_of(i);
      ids.insert(x.self);
      groups.insert(x.group);
      voters.insert(x.voters);
      if (!x.learners.empty())
        return false;
    }
    return groups.size() == 1 && *groups.begin() != "0" && voters.size() == 1
           && *voters.begin() == ids;
  }

  /// Whether a write on this node succeeds.
  bool takes_writes(std::size_t i) {
    auto write = put(i, "10.9.9." + std::to_string(++probes_));
    return run_until([&] { return write.done(); }, 5s) && write.code() == ec::none;
  }

  bool all_show_the_same() {
    std::set<std::string> texts;
    for (std::size_t i = 0; i < nodes.size(); ++i)
      if (up(i))
        texts.insert(shown(i, "p"));
    return texts.size() == 1;
  }

  /// What a node shows of the instances of the service `p`.
  std::string metadata_shown(std::size_t i) const {
    std::string text;
    if (auto view = context(i).naming.directory.find(key("p")->view()))
      view->for_each_instance([&](const publication&, const instance& x) {
        text += x.ip + '=' + find_metadata(x.metadata, "k")->substr(40'000) + ' ';
      });
    return text;
  }

  void restart(std::size_t i) {
    crash(i);
    start(i);
  }

  store_view view_of(std::size_t i) const {
    auto view = context(i).store.view.get();
    return view ? *view : store_view{};
  }

  /// Whether the readiness probe of Kubernetes succeeds.
  bool is_reliable(std::size_t i) const { return ready(i) && view_of(i).ready; }

  /// Stops a node like SIGTERM does. @returns how long it took
  std::chrono::milliseconds stop(std::size_t i) {
    auto began = now_ms();
    auto prepared = ask_store(i, prepare_to_leave{});
    CHECK(run_until([&] { return prepared.done(); }, 30s));
    leave(i);
    return std::chrono::milliseconds(now_ms() - began);
  }

  std::string describe() {
    std::string text;
    for (std::size_t i = 0; i < nodes.size(); ++i)
      text += "\n" + std::to_string(i) + ": " + (up(i) ? text_of(i) : "down");
    return text;
  }

  /// Delivers a message as if node `from` had sent it.
  void receive(std::size_t to, std::size_t from, store_message x) {
    cluster_frame frame{context(from).cluster->now()->incarnation(), std::move(x)};
    receive_frame(context(to), nodes[from].address, encode_frame(frame));
  }

private:
  int probes_ = 0;
};

} // namespace

TEST_CASE("store of a cluster: nodes without data form one group, and remember it") {
  under_seeds(
    [](std::uint64_t seed) {
      store_cluster cluster(seed);
      cluster.start_all();
      REQUIRE(cluster.is_one_group());
      auto group = cluster.report_of(0).group;
      for (std::size_t i = 0; i < 3; ++i)
        CHECK(cluster.takes_writes(i));
      for (std::size_t i = 0; i < 3; ++i)
        cluster.crash(i);
      cluster.start_all();
      CHECK(cluster.report_of(0).group == group);
      CHECK(cluster.is_one_group());
      CHECK(cluster.all_show("p", "10.9.9.1+ 10.9.9.2+ 10.9.9.3+"));
      CHECK(cluster.takes_writes(0));
    },
    50);
}

TEST_CASE("store of a cluster: a majority of empty nodes waits for the last one") {
  under_seeds(
    [](std::uint64_t seed) {
      store_cluster cluster(seed);
      for (auto i : {(seed + 1) % 3, (seed + 2) % 3}) {
        cluster.start(i);
        CHECK_FALSE(cluster.run_until([&] { return cluster.leader().has_value(); }, 10s));
        CHECK(cluster.report_of(i).group == "0");
      }
      cluster.start(seed % 3);
      REQUIRE(cluster.run_until([&] { return cluster.is_one_group(); }, 10s));
      CHECK(cluster.takes_writes(0));
      CHECK(cluster.run_until([&] { return cluster.all_show("p", "10.9.9.1+"); }, 5s));
      CHECK(cluster.takes_writes(1));
    },
    50);
}

TEST_CASE("store of a cluster: a node without a majority refuses only persistent writes") {
  store_cluster cluster(1);
  cluster.node_options.cluster.load_patience = 1s;
  cluster.start(0);
  CHECK(cluster.run_until([&] { return cluster.ready(0); }, 10s));
  auto ephemeral = cluster.register_instance(0, "e", "10.0.0.1");
  auto persistent = cluster.put(0, "10.0.0.2");
  cluster.run(200ms);
  CHECK(ephemeral.code() == ec::none);
  CHECK_FALSE(persistent.done());
  cluster.run(3s);
  CHECK(persistent.code() == ec::unavailable);
  CHECK(persistent.results->at(0).text.find("no leader") != std::string::npos);
}

TEST_CASE("store of a cluster: a node that lost its disk returns under another name") {
  under_seeds(
    [](std::uint64_t seed) {
      store_cluster cluster(seed);
      cluster.start_all();
      CHECK(cluster.takes_writes(0));
      auto lost = seed % 3;
      auto before = cluster.report_of(lost).self;
      cluster.crash(lost);
      CHECK(cluster.run_until([&] { return cluster.takes_writes((lost + 1) % 3); }, 10s));
      cluster.nodes[lost].disk = std::make_shared<memory_disk>();
      cluster.start(lost);
      CHECK(cluster.run_until([&] { return cluster.is_one_group(); }, 60s));
      CHECK(cluster.report_of(lost).self != before);
      CHECK(cluster.run_until([&] { return cluster.all_show_the_same(); }, 5s));
      CHECK(cluster.takes_writes(lost));
    },
    30);
}

TEST_CASE("store of a cluster: a single node can become the first member, and keeps its data") {
  auto disk = std::make_shared<memory_disk>();
  {
    node_fixture lone(1, {}, 2, disk);
    lone.register_instance("p", "10.0.0.1", {}, false);
    lone.settle();
    REQUIRE(lone.shown("p") == "10.0.0.1+");
  }
  store_cluster cluster(1);
  cluster.nodes[1].disk = disk;
  cluster.start_all();
  CHECK(cluster.run_until([&] { return cluster.is_one_group(); }, 20s));
  CHECK(cluster.run_until([&] { return cluster.all_show("p", "10.0.0.1+"); }, 5s));
  CHECK(cluster.takes_writes(2));
}

TEST_CASE("store of a cluster: listed nodes join, and nodes that are no longer listed leave") {
  store_cluster cluster(1, 4);
  cluster.node_options.cluster.unlisted_voters_after = 0ms;
  for (std::size_t i : {0, 1, 2})
    cluster.start(i, {0, 1, 2});
  REQUIRE(cluster.run_until([&] { return cluster.is_one_group(); }, 10s));
  CHECK(cluster.takes_writes(0));
  cluster.start(3);
  for (std::size_t i : {0, 1, 2})
    cluster.list(i, {});
  CHECK(cluster.run_until([&] { return cluster.is_one_group(); }, 20s));
  CHECK(cluster.report_of(0).voters.size() == 4);
  auto gone = *cluster.leader(); // also the leader can be removed
  cluster.crash(gone);
  std::vector<std::size_t> rest;
  for (std::size_t i = 0; i < 4; ++i)
    if (i != gone)
      rest.push_back(i);
  for (auto i : rest)
    cluster.list(i, rest);
  CHECK(cluster.run_until([&] { return cluster.is_one_group(); }, 10s));
  CHECK(cluster.report_of(rest[0]).voters.size() == 3);
  CHECK(cluster.all_show_the_same());
}

// Kubernetes' peer-finder removes a pod from the member list while it restarts.
TEST_CASE("store of a cluster: a restarting node keeps its vote while it is not listed") {
  under_seeds(
    [](std::uint64_t seed) {
      store_cluster cluster(seed);
      cluster.start_all();
      captured_log log;
      for (std::size_t i = 0; i < 3; ++i) {
        seed % 2 == 0 ? cluster.crash(i) : void(cluster.stop(i));
        std::vector<std::size_t> rest{(i + 1) % 3, (i + 2) % 3};
        for (auto other : rest)
          cluster.list(other, rest);
        cluster.run(20s);
        CHECK(cluster.takes_writes(rest[0]));
        cluster.start(i);
        cluster.run(2s);
        CHECK_FALSE(cluster.is_reliable(i));
        for (auto other : rest)
          cluster.list(other, {});
        REQUIRE(cluster.run_until([&] { return cluster.is_reliable(i); }, 10s));
        CHECK(cluster.view_of(i).votes_here);
      }
      CHECK(log.count("store-group-changed") == 0);
      CHECK(log.count("majority-lost") == 0);
    },
    10);
}

TEST_CASE("store of a cluster: a node that stays unlisted loses its vote if enough others remain") {
  for (std::size_t replicas : {0, 2, 3}) {
    CAPTURE(replicas);
    store_cluster cluster(1);
    cluster.node_options.cluster.unlisted_voters_after = 30s;
    cluster.node_options.cluster.replicas = replicas;
    cluster.start_all();
    cluster.crash(2);
    for (std::size_t i : {0, 1})
      cluster.list(i, {0, 1});
    cluster.run(28s);
    CHECK(cluster.report_of(0).voters.size() == 3);
    cluster.run(10s);
    CHECK(cluster.report_of(0).voters.size() == (replicas == 3 ? 3 : 2));
  }
}

TEST_CASE("store of a cluster: an unlisted node gives its vote to a new one, or to nobody") {
  store_cluster cluster(1, 4);
  for (std::size_t i : {0, 1, 2})
    cluster.start(i, {0, 1, 2});
  REQUIRE(cluster.run_until([&] { return cluster.is_one_group(); }, 10s));
  cluster.crash(2);
  cluster.start(3, {0, 1, 3});
  for (std::size_t i : {0, 1})
    cluster.list(i, {0, 1, 3});
  CHECK(cluster.run_until([&] { return cluster.is_one_group(); }, 10s));
  cluster.crash(3);
  auto remove = [&] {
    auto removal =
      cluster.ask_store(*cluster.leader(), remove_member{cluster.nodes[3].address, nullptr});
    cluster.run(1s);
    return removal.code();
  };
  REQUIRE(cluster.run_until([&] { return cluster.leader().has_value(); }, 10s));
  CHECK(remove() == ec::illegal_value); // it is still listed
  for (std::size_t i : {0, 1})
    cluster.list(i, {0, 1});
  cluster.run(1s);
  CHECK(cluster.report_of(0).voters.size() == 3);
  CHECK(remove() == ec::none);
  CHECK(cluster.is_one_group());
}

TEST_CASE("store of a cluster: all addresses can change between two starts") {
  store_cluster cluster(1);
  cluster.start_all();
  CHECK(cluster.takes_writes(0));
  auto before = cluster.report_of(0);
  for (std::size_t i = 0; i < 3; ++i)
    cluster.crash(i);
  for (std::size_t i = 0; i < 3; ++i)
    cluster.nodes[i].address = "10.0.7." + std::to_string(9 - i) + ":8848";
  cluster.start_all();
  CHECK(cluster.is_one_group());
  auto after = cluster.report_of(0);
  CHECK(after.self == before.self);
  CHECK(after.voters == before.voters);
  CHECK(cluster.all_show("p", "10.9.9.1+"));
  CHECK(cluster.takes_writes(2));
}

TEST_CASE("store of a cluster: leaders transfer leadership, or step down if their disk fails") {
  store_cluster cluster(1);
  cluster.start_all();
  auto first = *cluster.leader();
  auto handed = cluster.ask_store(first, transfer_leadership{});
  cluster.run(200ms);
  CHECK(handed.code() == ec::none);
  auto second = cluster.leader();
  REQUIRE(second);
  CHECK(*second != first);
  auto refused = cluster.ask_store(first, transfer_leadership{});
  cluster.run(50ms);
  CHECK(refused.code() == ec::illegal_value);

  cluster.nodes[*second].disk->fails = "no space left";
  auto write = cluster.put(first, "10.0.0.1");
  CHECK(cluster.run_until([&] { return write.done(); }, 3s));
  CHECK(write.code() == ec::none);
  CHECK(cluster.leader() != second);
  auto there = cluster.put(*second, "10.0.0.2");
  cluster.run(50ms);
  CHECK(there.code() == ec::unavailable);
  CHECK(there.results->at(0).text.find("no space left") != std::string::npos);
  cluster.nodes[*second].disk->fails.clear();
  CHECK(cluster.run_until([&] { return cluster.takes_writes(*second); }, 5s));
  CHECK(cluster.run_until([&] { return cluster.all_show_the_same(); }, 5s));
}

TEST_CASE("store of a cluster: linearizable reads include acknowledged writes of other nodes") {
  under_seeds(
    [](std::uint64_t seed) {
      store_cluster cluster(seed);
      cluster.start_all();
      cluster.net->now.delay_max_ms = 60;
      for (std::size_t n = 0; n < 9; ++n) {
        auto ip = "10.0.0." + std::to_string(n + 1);
        auto writer = n % 3;
        auto write = cluster.put(writer, ip);
        REQUIRE(cluster.run_until([&] { return write.done(); }, 3s));
        REQUIRE(write.code() == ec::none);
        auto reader = cluster.rng() % 3;
        if (reader != writer && cluster.rng() % 2) {
          // Committed changes that were not published yet are lost with the actor.
          for (auto steps = cluster.rng() % 40; steps > 0; --steps)
            cluster.step();
          caf::anon_send_exit(cluster.context(reader).store.publisher.get(),
                              caf::exit_reason::kill);
        }
        std::optional<std::string> seen;
        auto see = [&](const outcome& result) {
          seen = result.ok() ? cluster.shown(reader, "p") : result.text;
        };
        caf::anon_send(cluster.context(reader).store.raft.get(),
                       confirm_reads{std::make_shared<called_ticket>(see)});
        REQUIRE(cluster.run_until([&] { return seen.has_value(); }, 4s));
        CHECK(seen->find(ip + '+') != std::string::npos);
      }
      cluster.isolate(0);
      auto read = cluster.ask_store(0, confirm_reads{});
      cluster.run(4s);
      CHECK(read.code() == ec::unavailable);
    },
    50);
}

TEST_CASE("store of a cluster: a follower that was away for long gets the whole state") {
  store_cluster cluster(1);
  cluster.start_all();
  auto away = (*cluster.leader() + 1) % 3;
  cluster.crash(away);
  std::string text(40'000, 'x');
  for (int i = 0; i < 600; ++i) {
    cluster.register_instance((away + 1) % 3, "p", "10.0.0." + std::to_string(i % 20),
                              {{"k", text + std::to_string(i)}}, false);
    cluster.run(50ms);
  }
  cluster.run(2s);
  cluster.start(away);
  // The node must not show its own old data as if it were that of the group.
  auto wanted = cluster.metadata_shown((away + 1) % 3);
  int seen = 0;
  auto see = [&](const outcome& result) {
    if (!result.ok())
      return;
    ++seen;
    CHECK(cluster.metadata_shown(away) == wanted);
  };
  for (int i = 0; i < 100; ++i) {
    caf::anon_send(cluster.context(away).store.raft.get(),
                   confirm_reads{std::make_shared<called_ticket>(see)});
    cluster.run(50ms);
  }
  CHECK(seen > 50);
  CHECK(cluster.all_show_the_same());
  CHECK(cluster.nodes[away].disk->load()->member.base.index > 0);
  CHECK(cluster.takes_writes(away));
  cluster.restart(away);
  CHECK(cluster.run_until([&] { return cluster.all_show_the_same(); }, 10s));
}

TEST_CASE("store of a cluster: a vote in a group that never started doesn't block the start") {
  store_cluster cluster(1);
  auto& disk = *cluster.nodes[0].disk;
  disk.found({7, 70}, {{7, 8, 9}, {}});
  raft::disk_round round;
  round.vote = raft::vote_state{1, 7};
  disk.write(round);
  for (std::size_t i = 0; i < 3; ++i)
    cluster.start(i);
  CHECK(cluster.run_until([&] { return cluster.is_one_group(); }, 60s));
  CHECK(cluster.takes_writes(0));
}

TEST_CASE("store of a cluster: retrying while the disk is blocked doesn't create a second group") {
  store_cluster cluster(1);
  for (std::size_t i = 0; i < 3; ++i)
    cluster.start(i);
  {
    hanging_disk hangs(cluster.sys, cluster.nodes[0].context);
    cluster.run(1s);
    caf::anon_send(cluster.context(0).store.raft.get(), ask_disk_again{});
    cluster.run(1s);
  }
  CHECK(cluster.run_until([&] { return cluster.is_one_group(); }, 10s));
  CHECK(cluster.report_of(0).group
        == std::to_string(cluster.nodes[0].disk->load()->identity.group));
}

TEST_CASE("store of a cluster: a leader with a blocked disk is replaced, and returns later") {
  store_cluster cluster(1);
  cluster.start_all();
  auto first = *cluster.leader();
  {
    hanging_disk hangs(cluster.sys, cluster.nodes[first].context);
    cluster.put(first, "10.0.0.1");
    auto other_leads = [&] {
      auto x = cluster.leader();
      return x && *x != first;
    };
    CHECK(cluster.run_until(other_leads, 5s));
    CHECK(cluster.text_of(first).find("running for more than 3 s") != std::string::npos);
    auto refused = cluster.put(first, "10.0.0.2");
    cluster.run(50ms);
    REQUIRE(refused.done());
    CHECK(refused.code() == ec::unavailable);
    CHECK(cluster.takes_writes((first + 1) % 3));
  }
  CHECK(cluster.run_until([&] { return cluster.takes_writes(first); }, 5s));
  CHECK(cluster.run_until([&] { return cluster.all_show_the_same(); }, 5s));
}

TEST_CASE("store of a cluster: a node that starts with a full disk serves its instances") {
  store_cluster cluster(1);
  cluster.start_all();
  REQUIRE(cluster.takes_writes(0));
  cluster.run(2s);
  cluster.crash(2);
  REQUIRE(cluster.takes_writes(0));
  cluster.nodes[2].disk->fails = "no space left";
  cluster.nodes[2].disk->is_full = true;
  cluster.start(2);
  CHECK(cluster.run_until([&] { return cluster.ready(2); }, 10s));
  CHECK(cluster.shown(2, "p") == "10.9.9.1+");
  CHECK_FALSE(cluster.is_reliable(2)); // it has missed a write
  CHECK_FALSE(cluster.view_of(2).votes_here);
  CHECK(cluster.view_of(2).problem.find("no space left") != std::string::npos);
  cluster.nodes[2].disk->fails.clear();
  CHECK(cluster.run_until([&] { return cluster.view_of(2).votes_here; }, 5s));
  CHECK(cluster.takes_writes(2));
}

TEST_CASE("store of a cluster: nodes with copies of one data folder wait until one is stopped") {
  store_cluster cluster(1, 4);
  for (std::size_t i : {0, 1, 2})
    cluster.start(i, {0, 1, 2});
  REQUIRE(cluster.run_until([&] { return cluster.leader().has_value(); }, 10s));
  auto twin = *cluster.leader();
  cluster.nodes[3].disk = std::make_shared<memory_disk>(*cluster.nodes[twin].disk);
  for (std::size_t i : {0, 1, 2})
    cluster.list(i, {});
  cluster.start(3);
  cluster.run(2s);
  for (auto i : {twin, std::size_t{3}}) {
    CHECK(cluster.report_of(i).role != "leader");
    CHECK(cluster.text_of(i).find("\"copyAt\":\"" + cluster.nodes[i == 3 ? twin : 3].address)
          != std::string::npos);
    auto refused = cluster.put(i, "10.0.0.1");
    cluster.run(50ms);
    REQUIRE(refused.done());
    CHECK(refused.code() == ec::unavailable);
  }
  CHECK(cluster.takes_writes((twin + 1) % 3));
  cluster.crash(3);
  CHECK(cluster.run_until([&] { return cluster.takes_writes(twin); }, 10s));
}

TEST_CASE("store of a cluster: removing a member is answered when it is committed or reverted") {
  store_cluster cluster(1, 5);
  cluster.start_all();
  auto first = *cluster.leader();
  auto gone = (first + 1) % 5;
  auto id = cluster.report_of(gone).self;
  std::vector<std::size_t> rest;
  for (std::size_t i = 0; i < 5; ++i)
    if (i != gone)
      rest.push_back(i);
  cluster.crash(gone);
  for (auto i : rest)
    cluster.list(i, rest);
  cluster.run(200ms);
  cluster.isolate(first);
  auto undone = cluster.ask_store(first, remove_member{id, nullptr});
  cluster.run(100ms);
  CHECK_FALSE(undone.done());
  CHECK(cluster.takes_writes((first + 2) % 5));
  cluster.net->heal();
  REQUIRE(cluster.run_until([&] { return undone.done(); }, 3s));
  CHECK(undone.code() == ec::unavailable);
  CHECK(undone.results->at(0).text.find("undone") != std::string::npos);
  auto leader = *cluster.leader();
  CHECK(cluster.report_of(leader).voters.size() == 5);
  auto done = cluster.ask_store(leader, remove_member{id, nullptr});
  REQUIRE(cluster.run_until([&] { return done.done(); }, 1s));
  CHECK(done.code() == ec::none);
  CHECK(cluster.report_of(leader).voters.size() == 4);
}

TEST_CASE("store of a cluster: a node that lost its disk waits for others, but not forever") {
  for (bool one_comes_back : {true, false}) {
    CAPTURE(one_comes_back);
    store_cluster cluster(1);
    cluster.start_all();
    REQUIRE(cluster.takes_writes(0));
    cluster.crash(1);
    cluster.crash(2);
    cluster.run(1s); // without a leader
    cluster.nodes[1].disk = std::make_shared<memory_disk>();
    cluster.start(1);
    cluster.run(30s);
    CHECK_FALSE(cluster.ready(1));
    if (one_comes_back)
      cluster.start(2);
    CHECK(cluster.run_until([&] { return cluster.ready(1); }, one_comes_back ? 10s : 40s));
    CHECK(cluster.shown(1, "p") == (one_comes_back ? "10.9.9.1+" : ""));
  }
}

TEST_CASE("store of a cluster: responses to reads of an earlier process run are ignored") {
  store_cluster cluster(1);
  cluster.start_all();
  auto leader = *cluster.leader();
  auto reader = (leader + 1) % 3;
  auto from = cluster.report_of(leader);
  cluster.isolate(reader);
  auto read = cluster.ask_store(reader, confirm_reads{});
  cluster.run(50ms);
  for (std::uint64_t id = 1; id < 10; ++id)
    cluster.receive(reader, leader,
                    {std::stoull(from.group), std::stoull(from.self), store_read_answer{id, 0}});
  cluster.run(100ms);
  CHECK_FALSE(read.done());
}

TEST_CASE("store of a cluster: a write waits briefly if the leader is known to have ended") {
  under_seeds(
    [](std::uint64_t seed) {
      for (bool has_crashed : {true, false}) {
        store_cluster cluster(seed);
        cluster.node_options.cluster.election_timeout = seed % 2 == 0 ? 10s : 1s;
        cluster.net->now.delay_max_ms = 0; // real links keep the order of hellos and heartbeats
        cluster.start_all();
        auto first = *cluster.leader();
        if (has_crashed)
          cluster.crash(first);
        else
          cluster.nodes[first].disk->fails = "no space left";
        auto write = cluster.put((first + 1) % 3, "10.0.0.1");
        REQUIRE(cluster.run_until([&] { return write.done(); }, 900ms));
        CHECK(write.code() == ec::none);
      }
    },
    20);
}

TEST_CASE("store of a cluster: a crashed leader is replaced soon even if its address vanishes") {
  store_cluster cluster(1);
  cluster.node_options.cluster.election_timeout = 10s;
  cluster.start_all();
  auto first = *cluster.leader();
  cluster.net->reset(cluster.nodes[first].address);
  cluster.isolate(first);
  CHECK(cluster.takes_writes((first + 1) % 3));
}

TEST_CASE("store of a cluster: a write succeeds after the leader has fallen silent") {
  under_seeds(
    [](std::uint64_t seed) {
      store_cluster cluster(seed);
      cluster.start_all();
      auto first = *cluster.leader();
      cluster.isolate(first);
      CHECK(cluster.takes_writes((first + 1) % 3));
    },
    20);
}

TEST_CASE("store of a cluster: short pauses, resets and one broken link cause no election") {
  store_cluster cluster(1);
  cluster.start_all();
  auto first = *cluster.leader();
  auto term = cluster.view_of(first).term;
  SUBCASE("pauses") {
    for (int i = 0; i < 12; ++i) {
      cluster.stall(first);
      cluster.run(400ms);
      cluster.resume(first);
      cluster.run(1'650ms);
    }
  }
  SUBCASE("resets") {
    for (int i = 0; i < 5; ++i) {
      cluster.net->reset(cluster.nodes[first].address);
      cluster.run(2s);
    }
  }
  SUBCASE("a link") {
    cluster.cut(first, (first + 1) % 3);
    cluster.run(60s);
  }
  CHECK(cluster.leader() == first);
  CHECK(cluster.view_of(first).term == term);
}

TEST_CASE("store of a cluster: a pause of 1.7 s causes no doubt, whenever it starts") {
  store_cluster cluster(1);
  cluster.start_all();
  auto follower = (*cluster.leader() + 1) % 3;
  for (int i = 0; i < 10; ++i) {
    cluster.stall(follower);
    cluster.run(1'700ms);
    cluster.resume(follower);
    cluster.run(350ms);
    CHECK_FALSE(may_be_outdated(cluster.context(follower)));
  }
}

TEST_CASE("store of a cluster: an isolated node doubts its data 3 s after its last contact") {
  for (bool leads : {true, false}) {
    store_cluster cluster(1);
    cluster.start_all();
    auto node = (*cluster.leader() + (leads ? 0 : 1)) % 3;
    cluster.isolate(node);
    cluster.run(2'500ms);
    CHECK_FALSE(may_be_outdated(cluster.context(node)));
    cluster.run(600ms);
    CHECK(may_be_outdated(cluster.context(node)));
  }
}

TEST_CASE("store of a cluster: a follower without its leader serves old data for only 3 s") {
  store_cluster cluster(1);
  cluster.start_all();
  auto first = *cluster.leader();
  auto follower = (first + 1) % 3;
  cluster.cut(first, follower);
  REQUIRE(cluster.takes_writes(first));
  CHECK(cluster.run_until([&] { return !cluster.serves_configs(follower); }, 3'200ms));
}

TEST_CASE("store of a cluster: with the longest election timeout, a group forms and fails over") {
  under_seeds(
    [](std::uint64_t seed) {
      captured_log log;
      store_cluster cluster(seed);
      cluster.node_options.cluster.election_timeout = 10s;
      cluster.start_all();
      CHECK(cluster.takes_writes(0));
      auto first = *cluster.leader();
      cluster.isolate(first);
      cluster.run(9s);
      CHECK(cluster.view_of((first + 1) % 3).leader == cluster.nodes[first].address);
      cluster.run(2s);
      CHECK(cluster.takes_writes((first + 1) % 3));
      CHECK(log.count("store-group-created") == 1);
      CHECK(log.count("store-no-leader") == 0);
    },
    20);
}

TEST_CASE("store of a cluster: a follower that lags serves reads during a long election") {
  store_cluster cluster(1);
  cluster.node_options.cluster.election_timeout = 4s;
  cluster.start_all();
  auto first = *cluster.leader();
  auto follower = (first + 1) % 3;
  cluster.cut_way(first, follower);
  CHECK(cluster.takes_writes(first));
  cluster.run(500ms);
  cluster.crash(first);
  CHECK_FALSE(cluster.run_until(
    [&] { return cluster.context(follower).store.standing != store_standing::current; }, 20s));
  CHECK(cluster.all_show_the_same());
}

TEST_CASE("store of a cluster: a transfer to a hung node fails no write, whatever the timeout") {
  store_cluster cluster(1);
  cluster.node_options.cluster.election_timeout = 10s;
  cluster.start_all();
  auto first = *cluster.leader();
  auto hung = (first + 1) % 3;
  cluster.stall(hung);
  transfer_leadership order;
  order.to = cluster.nodes[hung].address;
  auto transfer = cluster.ask_store(first, std::move(order));
  CHECK(cluster.takes_writes(first));
  REQUIRE(cluster.run_until([&] { return transfer.done(); }, 2s));
  CHECK(transfer.code() == ec::unavailable);
  cluster.resume(hung);
}

TEST_CASE("store of a cluster: only losses of the leadership without a known cause count") {
  store_cluster cluster(1);
  cluster.start_all();
  auto losses = [&] {
    std::size_t sum = 0;
    for (std::size_t i = 0; i < 3; ++i)
      sum += cluster.view_of(i).lost_leaderships;
    return sum;
  };
  auto first = *cluster.leader();
  SUBCASE("a transfer") {
    cluster.ask_store(first, transfer_leadership{});
    cluster.run(3s);
    CHECK(cluster.leader() != first);
  }
  SUBCASE("a failing disk") {
    cluster.nodes[first].disk->fails = "no space left";
    CHECK(cluster.takes_writes((first + 1) % 3));
    CHECK(cluster.leader() != first);
  }
  SUBCASE("a crash of the others") {
    for (auto i : {(first + 1) % 3, (first + 2) % 3})
      cluster.crash(i);
    cluster.run(3s);
    CHECK(!cluster.leader());
    for (auto i : {(first + 1) % 3, (first + 2) % 3})
      cluster.start(i);
    cluster.run(3s);
  }
  SUBCASE("a pause, for a while") {
    cluster.stall(first);
    cluster.run(1'500ms);
    cluster.resume(first);
    cluster.run(1s);
    CHECK(losses() == 1);
    cluster.run(lost_leadership_term);
  }
  CHECK(losses() == 0);
}

TEST_CASE("store of a cluster: the log names each new leader once, and the lack of one once") {
  captured_log log;
  store_cluster cluster(1);
  cluster.start_all();
  auto leader = *cluster.leader();
  auto line = "store-leader " + cluster.nodes[leader].address + " of term";
  CHECK(log.count(line) == 3);
  CHECK(log.count("store-no-leader") == 0);
  cluster.crash((leader + 1) % 3);
  cluster.crash((leader + 2) % 3);
  cluster.run(10s);
  CHECK(log.count("store-no-leader") == 1);
  cluster.start((leader + 1) % 3);
  cluster.run(5s);
  CHECK(log.count("store-no-leader") == 1);
  CHECK(log.count("store-leader ") == 5);
}

TEST_CASE("store of a cluster: messages from unknown nodes and invalid messages have no effect") {
  under_seeds(
    [](std::uint64_t seed) {
      store_cluster cluster(seed);
      auto& rng = cluster.rng;
      cluster.start_all();
      REQUIRE(cluster.takes_writes(0));
      auto before = cluster.report_of(0);
      auto group = std::stoull(before.group);
      for (int n = 0; n < 300; ++n) {
        auto to = rng() % 3;
        auto from = (to + 1 + rng() % 2) % 3;
        store_message x;
        x.from = rng() % 2 ? rng() : std::stoull(before.self);
        x.group = rng();
        raft::position far{1'000'000, 1'000'000};
        auto receiver = std::stoull(cluster.report_of(to).self);
        switch (rng() % 7) {
          case 0:
            x.what = store_hello_with_report{{{}, rng() % 2 == 0, rng()}, {}};
            break;
          case 1:
            x.what = store_offer{{{receiver}, {}}};
            break;
          case 2:
            x.what = store_raft{receiver, 1'000'000, raft::vote_request{false, true, far}};
            break;
          case 3:
            x.what = store_raft{receiver, 1'000'000, raft::append_request{far, {}, 1'000'000, 1}};
            break;
          case 4:
            x.what = store_raft{receiver, 1'000'000, raft::transfer_order{}};
            break;
          case 5:
            x.group = group;
            x.what = store_request{{"", "no request", std::string(1'000, '\xff')}};
            break;
          default:
            x.group = group;
            x.what = store_read_answer{rng() % 10, 0};
            break;
        }
        cluster.receive(to, from, std::move(x));
        if (n % 10 == 0)
          cluster.run(50ms);
      }
      cluster.run(2s);
      CHECK(cluster.is_one_group());
      CHECK(cluster.report_of(0).voters == before.voters);
      for (std::size_t i = 0; i < 3; ++i)
        CHECK(cluster.takes_writes(i));
      CHECK(cluster.run_until([&] { return cluster.all_show_the_same(); }, 5s));
    },
    20);
}

TEST_CASE("store of a cluster: nodes can start one by one, each when the previous one is ready") {
  for (std::size_t size : {2, 3, 5})
    under_seeds(
      [size](std::uint64_t seed) {
        store_cluster cluster(seed, size);
        for (int round = 0; round < 3; ++round) {
          CAPTURE(round);
          for (std::size_t i = 0; i < size; ++i) {
            CAPTURE(i);
            cluster.start(i);
            REQUIRE(cluster.run_until([&] { return cluster.is_reliable(i); }, 20s));
            auto needed = round == 1 ? size / 2 + 1 : size; // only round 1 starts with a group
            CHECK(cluster.view_of(i).votes_here == (i + 1 >= needed));
          }
          CHECK(cluster.run_until([&] { return cluster.is_one_group(); }, 1s));
          CHECK(cluster.takes_writes(0));
          for (std::size_t i = 0; i < size; ++i) {
            cluster.crash(i);
            if (round == 1)
              cluster.lose_disk(i);
          }
        }
      },
      10);
}

TEST_CASE("store of a cluster: if all disks are lost one after another, no data is lost") {
  for (std::size_t size : {2, 3, 4, 5})
    under_seeds(
      [size](std::uint64_t seed) {
        store_cluster cluster(seed, size);
        cluster.start_all();
        REQUIRE(cluster.takes_writes(0));
        for (std::size_t n = 0; n < 2 * size; ++n) {
          auto i = seed % 2 == 0 ? n % size : size - 1 - n % size;
          CAPTURE(i);
          if (size > 2 && cluster.rng() % 3 == 0)
            cluster.crash(i);
          else
            CHECK(cluster.stop(i) < 2s);
          cluster.run(std::chrono::milliseconds(50 * (cluster.rng() % 40)));
          cluster.lose_disk(i);
          cluster.start(i);
          bool comes_back = cluster.run_until([&] { return cluster.is_reliable(i); }, 15s);
          if (!comes_back)
            MESSAGE(cluster.describe());
          REQUIRE(comes_back);
          CHECK(cluster.view_of(i).votes_here);
        }
        CHECK(cluster.run_until([&] { return cluster.is_one_group(); }, 10s));
        CHECK(cluster.all_show("p", "10.9.9.1+"));
        CHECK(cluster.takes_writes(0));
      },
      10);
}

TEST_CASE("store of a cluster: nodes that stop keep their votes, so a minority can't write") {
  for (std::size_t size : {3, 4, 5}) {
    store_cluster cluster(size, size);
    cluster.start_all();
    captured_log log;
    for (std::size_t i = 0; i + 1 < size; ++i) {
      CHECK(cluster.stop(i) < 1s);
      CHECK(cluster.takes_writes(size - 1) == (size - i - 1 > size / 2));
    }
    CHECK(log.count("store-group-changed") == 0);
  }
}

TEST_CASE("store of a cluster: a group that has shrunk reports it, and grows again") {
  store_cluster cluster(1);
  cluster.node_options.cluster.shrinks_on_stop = true;
  cluster.start_all();
  cluster.stop(0);
  cluster.stop(1);
  CHECK(cluster.takes_writes(2));
  CHECK(cluster.view_of(2).has_too_few_voters());
  cluster.crash(2);
  cluster.node_options.cluster.shrinks_on_stop = false;
  cluster.start_all();
  CHECK(cluster.run_until([&] { return cluster.is_one_group(); }, 10s));
  CHECK_FALSE(cluster.view_of(2).has_too_few_voters());
}

TEST_CASE("store of a cluster: a write that a lost leader may have says so") {
  store_cluster cluster(1);
  cluster.start_all();
  auto first = *cluster.leader();
  cluster.isolate(first);
  auto sent = cluster.put(first, "10.0.0.1");
  cluster.run(4s);
  auto unsent = cluster.put(first, "10.0.0.2");
  cluster.run(4s);
  CHECK(sent.results->at(0).text.ends_with("reach each other; a write may still take effect"));
  CHECK(unsent.results->at(0).text.ends_with("reach each other"));
}

TEST_CASE(
  "store of a cluster: with shrink-on-stop, nodes can leave for good before the list says so") {
  under_seeds(
    [](std::uint64_t seed) {
      store_cluster cluster(seed, 5);
      cluster.node_options.cluster.shrinks_on_stop = true;
      cluster.start_all();
      REQUIRE(cluster.takes_writes(0));
      CHECK(cluster.stop(4) < 1s);
      CHECK(cluster.stop(3) < 1s);
      for (std::size_t i : {2, 1, 0}) {
        CAPTURE(i);
        CHECK(cluster.stop(i) < 2s);
        CHECK(cluster.takes_writes((i + 1) % 3));
        cluster.start(i, {0, 1, 2});
        REQUIRE(cluster.run_until([&] { return cluster.is_reliable(i); }, 15s));
      }
      CHECK(cluster.run_until([&] { return cluster.is_one_group(); }, 10s));
      CHECK(cluster.shown(0, "p").find("10.9.9.1+") == 0);
      // The stopped nodes can return.
      for (std::size_t i : {0, 1, 2})
        cluster.list(i, {});
      cluster.start(3);
      cluster.start(4);
      CHECK(cluster.run_until([&] { return cluster.is_one_group(); }, 15s));
    },
    20);
}

TEST_CASE("store of a cluster: no write is lost while members join, leave and lose their disks") {
  under_seeds(
    [](std::uint64_t seed) {
      store_cluster cluster(seed, 6);
      cluster.node_options.cluster.unlisted_voters_after = 0ms;
      auto& rng = cluster.rng;
      std::vector<std::size_t> listed{0, 1, 2};
      auto all_vote = [&] {
        return std::all_of(listed.begin(), listed.end(), [&](std::size_t i) {
          return cluster.is_reliable(i) && cluster.view_of(i).votes_here;
        });
      };
      for (auto i : listed)
        cluster.start(i, listed);
      REQUIRE(cluster.run_until(all_vote, 20s));
      for (int turn = 0; turn < 12; ++turn) {
        CAPTURE(turn);
        CHECK(cluster.takes_writes(listed[rng() % listed.size()]));
        auto i = listed[rng() % listed.size()];
        auto change = rng() % 5;
        if (change == 0 && listed.size() < 5) {
          for (i = 0; cluster.up(i);)
            ++i;
          listed.push_back(i);
        } else if (change == 1 && listed.size() > 2) {
          cluster.stop(i);
          std::erase(listed, i);
        } else if (change == 2 && listed.size() > 2) {
          cluster.crash(i);
        } else {
          CHECK(cluster.stop(i) < 2s);
          cluster.lose_disk(i);
        }
        for (auto x : listed)
          cluster.up(x) ? cluster.list(x, listed) : cluster.start(x, listed);
        bool goes_on = cluster.run_until(all_vote, 20s);
        if (!goes_on)
          MESSAGE(cluster.describe());
        REQUIRE(goes_on);
        cluster.run(5s); // nodes that leave the list also leave the group
      }
      CHECK(cluster.run_until([&] { return cluster.is_one_group(); }, 10s));
      for (int n = 1; n <= 12; ++n)
        CHECK(cluster.shown(listed[0], "p").find("10.9.9." + std::to_string(n) + '+')
              != std::string::npos);
      CHECK(cluster.all_show_the_same());
    },
    20);
}

TEST_CASE("store of a cluster: nodes that all stop don't wait for each other") {
  under_seeds(
    [](std::uint64_t seed) {
      auto size = 2 + seed % 4;
      store_cluster cluster(seed, size);
      cluster.start_all();
      std::vector<pending_write> prepared;
      for (std::size_t i = 0; i < size; ++i) {
        prepared.push_back(cluster.ask_store(i, prepare_to_leave{}));
        cluster.run(std::chrono::milliseconds(50 * (cluster.rng() % 4)));
      }
      std::vector<bool> left(size);
      auto all_left = [&] {
        for (std::size_t i = 0; i < size; ++i)
          if (!left[i] && prepared[i].done()) {
            cluster.leave(i);
            left[i] = true;
          }
        return std::find(left.begin(), left.end(), false) == left.end();
      };
      bool ended = cluster.run_until(all_left, 3s);
      if (!ended)
        MESSAGE(cluster.describe());
      CHECK(ended);
      cluster.start_all();
      CHECK(cluster.run_until([&] { return cluster.is_one_group(); }, 10s));
    },
    50);
}

TEST_CASE("store of a cluster: the node that stopped last starts alone with the last write") {
  under_seeds(
    [](std::uint64_t seed) {
      store_cluster cluster(seed);
      cluster.start_all();
      REQUIRE(cluster.run_until([&] { return cluster.is_one_group(); }, 10s));
      cluster.stop(2);
      REQUIRE(cluster.takes_writes(seed % 2));
      cluster.stop(1);
      cluster.stop(0);
      cluster.start(0);
      REQUIRE(cluster.run_until([&] { return cluster.is_reliable(0); }, 20s));
      CHECK(cluster.shown(0, "p") == "10.9.9.1+");
    },
    100);
}

TEST_CASE("store of a cluster: a stop during a slow write keeps the commit index") {
  store_cluster cluster(1);
  cluster.start_all();
  auto leader = *cluster.leader();
  auto slow = (leader + 1) % 3;
  {
    hanging_disk hangs(cluster.sys, cluster.nodes[slow].context);
    REQUIRE(cluster.takes_writes(leader));
    cluster.run(500ms);
    cluster.isolate(slow);
    cluster.context(slow).stopping = true;
    caf::anon_send_exit(cluster.context(slow).store.raft.get(), caf::exit_reason::user_shutdown);
    cluster.run(500ms);
  }
  cluster.settle();
  cluster.crash(slow);
  cluster.start(slow);
  REQUIRE(cluster.run_until([&] { return cluster.is_reliable(slow); }, 60s));
  CHECK(cluster.shown(slow, "p") == "10.9.9.1+");
}

TEST_CASE("store of a cluster: a stop doesn't wait for a disk that hangs") {
  store_cluster cluster(1);
  cluster.start_all();
  auto leader = *cluster.leader();
  auto slow = (leader + 1) % 3;
  hanging_disk hangs(cluster.sys, cluster.nodes[slow].context);
  REQUIRE(cluster.takes_writes(leader));
  bool has_ended = false;
  auto store = cluster.context(slow).store.raft.get();
  store->attach_functor([&] { has_ended = true; });
  cluster.context(slow).stopping = true;
  caf::anon_send_exit(store, caf::exit_reason::user_shutdown);
  CHECK(cluster.run_until([&] { return has_ended; }, 4s));
}

TEST_CASE("store of a cluster: a rolling restart doesn't change the group") {
  under_seeds(
    [](std::uint64_t seed) {
      store_cluster cluster(seed);
      cluster.start_all();
      captured_log log;
      for (std::size_t i = 0; i < 3; ++i) {
        seed % 2 == 0 ? cluster.crash(i) : void(cluster.stop(i));
        cluster.run(500ms);
        cluster.start(i);
        REQUIRE(cluster.run_until([&] { return cluster.is_reliable(i); }, 10s));
      }
      CHECK(log.count("store-group-changed") == 0);
    },
    10);
}

TEST_CASE(
  "store of a cluster: with shrink-on-stop, a minority continues if the others stop at once") {
  under_seeds(
    [](std::uint64_t seed) {
      store_cluster cluster(seed, 5);
      cluster.node_options.cluster.shrinks_on_stop = true;
      cluster.start_all();
      std::vector<pending_write> prepared;
      for (std::size_t i = 0; i < 3; ++i)
        prepared.push_back(cluster.ask_store((seed + i) % 5, prepare_to_leave{}));
      for (std::size_t i = 0; i < 3; ++i) {
        CHECK(cluster.run_until([&] { return prepared[i].done(); }, 3s));
        cluster.leave((seed + i) % 5);
      }
      CHECK(cluster.takes_writes((seed + 3) % 5));
      for (std::size_t i = 0; i < 3; ++i)
        cluster.start((seed + i) % 5);
      CHECK(cluster.run_until([&] { return cluster.is_one_group(); }, 10s));
    },
    20);
}

TEST_CASE("store of a cluster: two nodes that started separately merge if their data allows it") {
  for (int with_data = 0; with_data < 4; ++with_data)
    under_seeds(
      [with_data](std::uint64_t seed) {
        CAPTURE(with_data);
        captured_log log;
        store_cluster cluster(seed, 2);
        for (std::size_t i : {0, 1}) {
          cluster.start(i, {i});
          REQUIRE(cluster.run_until([&] { return cluster.is_reliable(i); }, 10s));
          if ((with_data & (1 << i)) == 0)
            continue;
          auto write = cluster.put(i, "10.0.0." + std::to_string(i));
          REQUIRE(cluster.run_until([&] { return write.done(); }, 1s));
          REQUIRE(write.code() == ec::none);
        }
        for (std::size_t i : {0, 1})
          cluster.list(i, {});
        if (with_data != 3) {
          CHECK(cluster.run_until([&] { return cluster.is_one_group(); }, 15s));
          CHECK(cluster.takes_writes(0));
          CHECK(cluster.takes_writes(1));
          CHECK(cluster.run_until([&] { return cluster.all_show_the_same(); }, 5s));
          auto kept = with_data == 0 ? "" : "10.0.0." + std::to_string(with_data - 1) + "+ ";
          CHECK(cluster.shown(0, "p") == kept + "10.9.9.1+ 10.9.9.2+");
          return;
        }
        cluster.run(10s);
        for (std::size_t i : {0, 1}) {
          CHECK(cluster.takes_writes(i));
          CHECK(cluster.view_of(i).ready);
          CHECK(cluster.view_of(i).problem.find(cluster.nodes[1 - i].address) == 0);
          CHECK(cluster.text_of(i).find("belongs to another cluster") != std::string::npos);
        }
        CHECK(log.count("data-from-another-cluster") == 2);
        cluster.crash(1);
        cluster.lose_disk(1);
        cluster.start(1);
        CHECK(cluster.run_until([&] { return cluster.is_one_group(); }, 15s));
        CHECK(cluster.view_of(0).problem.empty());
      },
      10);
}

TEST_CASE("store of a cluster: a group that lost most of its disks tells operators what to do") {
  store_cluster cluster(1, 2);
  cluster.start_all();
  REQUIRE(cluster.takes_writes(0));
  cluster.crash(1);
  cluster.lose_disk(1);
  cluster.start(1);
  cluster.run(10s);
  CHECK(cluster.view_of(0).problem.find("more than half of the voters have lost their disks") == 0);
  CHECK(cluster.shown(0, "p") == "10.9.9.1+");
}

TEST_CASE("store of a cluster: clusters without data join a cluster that has data") {
  under_seeds(
    [](std::uint64_t seed) {
      store_cluster cluster(seed, 5);
      std::vector<std::size_t> left{0, 1, 2};
      std::vector<std::size_t> right{3, 4};
      for (auto* part : {&left, &right})
        for (auto i : *part)
          cluster.start(i, *part);
      REQUIRE(cluster.run_until([&] { return cluster.all_ready(); }, 20s));
      auto data = seed % 3; // 0: no group has data, 1: the left one, 2: the right one
      if (data != 0)
        REQUIRE(cluster.takes_writes(data == 1 ? 0 : 3));
      for (std::size_t i = 0; i < 5; ++i) {
        cluster.list(i, {});
        cluster.run(std::chrono::milliseconds(50 * (cluster.rng() % 10)));
      }
      bool is_one = cluster.run_until([&] { return cluster.is_one_group(); }, 30s);
      if (!is_one)
        MESSAGE(cluster.describe());
      CHECK(is_one);
      for (std::size_t i = 0; i < 5; ++i)
        CHECK(cluster.takes_writes(i));
      CHECK(cluster.run_until([&] { return cluster.all_show_the_same(); }, 5s));
      CHECK(cluster.shown(0, "p").find("10.9.9.1+") == 0);
    },
    30);
}

TEST_CASE("store of a cluster: no acknowledged write is lost, and all nodes agree after faults") {
  under_seeds(
    [](std::uint64_t seed) {
      store_cluster cluster(seed);
      auto& rng = cluster.rng;
      cluster.mixes_election_timeouts = seed % 3 != 0;
      cluster.start_all();
      cluster.net->now.delay_max_ms = static_cast<std::int64_t>(1 + rng() % 80);
      cluster.net->now.loss = static_cast<double>(rng() % 20) / 100;
      cluster.net->now.doubled = 0.05;
      std::vector<std::pair<std::string, pending_write>> put;
      std::vector<std::pair<std::string, pending_write>> taken;
      for (int turn = 0; turn < 120; ++turn) {
        auto i = rng() % 3;
        switch (rng() % 24) {
          case 0:
            if (cluster.up(i))
              cluster.crash(i);
            break;
          case 1:
            cluster.isolate(i);
            break;
          case 2:
            cluster.cut_way(i, rng() % 3);
            break;
          case 3:
          case 4:
            cluster.net->heal();
            break;
          case 5:
            cluster.nodes[i].disk->fails = "broken";
            break;
          case 6:
            if (cluster.up(i))
              caf::anon_send_exit(cluster.context(i).store.raft.get(), caf::exit_reason::kill);
            break;
          case 7:
            if (cluster.up(i))
              caf::anon_send_exit(cluster.context(i).store.writer.get(), caf::exit_reason::kill);
            break;
          case 8:
            if (cluster.up(i))
              caf::anon_send_exit(cluster.context(i).store.change_keeper.get(),
                                  caf::exit_reason::kill);
            break;
          case 11:
            if (cluster.up(i))
              caf::anon_send_exit(cluster.context(i).store.publisher.get(), caf::exit_reason::kill);
            break;
          case 9:
          case 10:
            for (auto& x : cluster.nodes)
              x.disk->fails.clear();
            break;
          default:
            for (std::size_t k = 0; k < 3; ++k)
              if (!cluster.up(k) && rng() % 4 == 0)
                cluster.start(k);
            break;
        }
        if (cluster.up(i)) {
          auto ip = "10.0." + std::to_string(turn / 200) + '.' + std::to_string(turn % 200);
          put.emplace_back(ip, cluster.put(i, ip));
          auto& old = put[rng() % put.size()];
          if (rng() % 3 == 0 && old.second.done() && old.second.code() == ec::none) {
            taken.emplace_back(old.first, cluster.take_back(i, old.first));
          }
        }
        cluster.run(std::chrono::milliseconds(50 * (rng() % 8)));
      }
      for (auto& x : cluster.nodes)
        x.disk->fails.clear();
      cluster.net->heal();
      cluster.net->now.loss = 0;
      for (std::size_t i = 0; i < 3; ++i)
        if (!cluster.up(i))
          cluster.start(i);
      bool heals = cluster.run_until([&] { return cluster.all_ready() && cluster.leader(); }, 20s);
      for (std::size_t i = 0; i < 3 && !heals; ++i)
        MESSAGE(cluster.ready(i), " ", cluster.text_of(i));
      REQUIRE(heals);
      cluster.run(5s);
      for (std::size_t i = 0; i < 3; ++i)
        CHECK(cluster.takes_writes(i));
      CHECK(cluster.run_until([&] { return cluster.all_show_the_same(); }, 10s));
      auto shown = " " + cluster.shown(0, "p");
      std::set<std::string> maybe_taken;
      for (auto& [given_ip, write] : taken) {
        auto& ip = given_ip;
        CAPTURE(ip);
        maybe_taken.insert(ip);
        REQUIRE(write.done());
        if (write.code() == ec::none)
          CHECK(shown.find(" " + ip + "+") == std::string::npos);
      }
      for (auto& [given_ip, write] : put) {
        auto& ip = given_ip;
        CAPTURE(ip);
        REQUIRE(write.done());
        if (write.code() == ec::none && maybe_taken.count(ip) == 0)
          CHECK(shown.find(" " + ip + "+") != std::string::npos);
      }
    },
    100);
}

TEST_SUITE_END();
