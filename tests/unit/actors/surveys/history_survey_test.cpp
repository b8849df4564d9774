#include "actors/surveys/history_survey.hpp"

#include <doctest/doctest.h>

#include "protocol/wire/cluster_codec.hpp"
#include "tests/kit/simulated_cluster.hpp"

TEST_SUITE_BEGIN("history survey");

using namespace nacre;
using namespace std::chrono_literals;

namespace {

history_row row(std::int64_t at_ms, std::string what, std::string why) {
  return {at_ms,          "public", "DEFAULT_GROUP@@s", std::move(what),
          std::move(why), "c",      "1.1.1.1:80",       ""};
}

} // namespace

TEST_CASE("a change that all nodes know is reported once, with its real reason") {
  auto merged = merged_history({
    {"a", "", {row(1'000, "registered", "peer"), row(9'000, "removed", "request")}},
    {"b", "", {row(1'100, "registered", "request"), row(9'050, "removed", "request")}},
    {"c", "no answer", {}},
  });
  CHECK(merged
        == std::vector{row(1'100, "registered", "request"), row(9'000, "removed", "request")});
}

TEST_CASE("changes that one node reports several times are all kept") {
  auto rows = std::vector{row(1'000, "offline", "request"), row(1'500, "offline", "request")};
  CHECK(merged_history({{"a", "", rows}, {"b", "", rows}}) == rows);
}

TEST_CASE("an instance that a restarted node loads again was not registered again") {
  auto first = row(1'000, "registered", "request");
  auto removed = row(70'000, "removed", "request");
  auto again = row(80'000, "registered", "request");
  auto merged = merged_history(
    {{"a", "", {first, removed, again}}, {"b", "", {row(60'000, "registered", "request")}}});
  CHECK(merged == std::vector{first, removed, again});
}

TEST_CASE("changes of the same millisecond are all reported, in the order in which they happened") {
  test::node_fixture node;
  std::vector<std::string> happened;
  for (std::size_t i = 0; i < history_book::events_max; ++i) { // more than a service keeps itself
    node.register_instance("s", "10.0.0.1");
    node.settle();
    node.deregister("s", "10.0.0.1");
    node.settle();
    happened.insert(happened.end(), {"registered", "removed"});
  }
  for (auto& wanted : {history_filter{"public", "DEFAULT_GROUP", "s", ""},
                       history_filter{"", "", "", "10.0.0.1"}}) {
    auto rows = merged_history({{"a", "", history_here(*node.context, wanted)}});
    std::vector<std::string> reported;
    for (auto& x : rows) {
      reported.push_back(x.what);
      CHECK(x.at_ms == rows.front().at_ms);
    }
    CHECK(reported == happened);
  }
}

TEST_CASE("a question about the history can be sent to other nodes") {
  for (const cluster_message& x :
       {cluster_message(history_query{7, {"public", "g", "s", "1.1.1.1"}}),
        cluster_message(history_answer{7, {row(1, "removed", "request")}})}) {
    auto bytes = encode_frame({3, x});
    auto back = decode_frame(bytes);
    CHECK(back.message.index() == x.index());
    CHECK(encode_frame(back) == bytes);
  }
}

TEST_CASE("a node that has lost its history reports what the others remember") {
  test::simulated_cluster cluster(1);
  cluster.start_all();
  cluster.register_instance(0, "s", "10.0.0.1");
  cluster.run(1s);
  cluster.deregister(0, "s", "10.0.0.1");
  cluster.run(1s);
  cluster.crash(2);
  cluster.run(1s);
  cluster.start(2);
  REQUIRE(cluster.run_until([&] { return cluster.all_ready(); }, 60s));
  CHECK(history_here(*cluster.nodes[2].context, {}).empty());

  std::vector<std::string> what;
  std::vector<std::string> missing;
  survey_history(
    *cluster.nodes[2].context, {"public", "DEFAULT_GROUP", "s", ""},
    [&](const std::vector<node_history>& nodes) {
      for (auto& x : merged_history(nodes))
        what.push_back(x.what);
      for (auto& x : nodes)
        if (!x.missing.empty())
          missing.push_back(x.node);
      return outcome{};
    },
    test::pending_write().ticket());
  cluster.run(5s);
  CHECK(what == std::vector<std::string>{"registered", "removed"});
  CHECK(missing.empty());
}

TEST_CASE("a change names the user, and not the node that has passed it on") {
  auto copy = row(1'000, "removed", "request"), original = copy;
  copy.by = "b";
  original.by = "ann@10.0.0.7";
  CHECK(merged_history({{"a", "", {copy}}, {"b", "", {original}}, {"c", "", {copy}}})
        == std::vector{original});
}

TEST_SUITE_END();
