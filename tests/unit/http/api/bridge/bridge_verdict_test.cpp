#include "http/api/bridge/bridge_verdict.hpp"

#include <doctest/doctest.h>

#include "config/join_list.hpp"

TEST_SUITE_BEGIN("bridge verdict");

using namespace nacre;

namespace {

/// The parts of the reports that decide a verdict. The defaults are those of a healthy bridge.
struct bridge_facts {
  std::string node{};
  std::string bridge{};
  std::string services = R"("comparison":{"ageMs":360000},"delayMs":5000)";
  std::string configs = R"("ageMs":360000)";
  std::string clients = R"("reachable":true)";
  bool lacks_node = false;

  /// `canMove`, `canStop` and the obstacles with their counts, as in "move - clients:2".
  std::string verdict() const {
    auto first = [](const std::string& fields) { return fields.empty() ? "" : fields + ','; };
    json_answer report('{' + first(node) + R"("bridges":[{)" + first(bridge)
                       + R"("name":"old","services":)"
                       + (services.empty() ? "null" : '{' + services + '}')
                       + R"(,"configurations":{)" + configs + "}}]}");
    peer_answers nodes{{{"a:1", report.root()}}, {}};
    if (lacks_node)
      nodes.missing.push_back({"b:1", "not connected"});
    auto x = bridge_verdict::of_all(nodes).at("old");
    x.add_clients(json_answer('{' + clients + '}').root());
    json_writer out;
    x.write(out.begin_object());
    json_answer written(out.end_object().take());
    auto word = [&](auto key, std::string yes) {
      return written.root()[key].boolean() == true ? yes : "-";
    };
    return word("canMove", "move") + ' ' + word("canStop", "stop")
           + join_list(x.obstacles(), "", [](auto& one) {
               return ' ' + std::string(one.code) + ':' + std::to_string(one.count);
             });
  }
};

} // namespace

TEST_CASE("each obstacle of a bridge has its code, and prevents the stop of Nacos") {
  auto services = [](const std::string& more) {
    return bridge_facts{.services = R"("comparison":{"ageMs":0},)" + more};
  };
  auto configs = [](const std::string& more) {
    return bridge_facts{.configs = R"("ageMs":0,)" + more};
  };
  const std::pair<bridge_facts, std::string> rows[] = {
    {{}, "move stop"},
    {{.bridge = R"("paused":true)"}, "- - paused:0"},
    {{.lacks_node = true}, "- - node-missing:0"},
    {{.services = ""}, "- - node-missing:0 not-compared:0"},
    {{.node = R"("diskFails":true)"}, "- - disk-fails:0"},
    {services(R"("problem":"no connection")"), "- - services-problem:0"},
    {services(R"("refused":[{"instance":"i","why":"a"},{"instance":"i","why":"b"}])"),
     "- - refused-by-nacos:0"},
    {services(R"("rejected":["i"])"), "- - refused-by-nacre:0"},
    {services(R"("doubtfulRemovals":[{"instances":2},{"instances":1}])"), "- - removals-held:3"},
    {services(R"("waitingLists":1,"waitingPublications":2)"), "- - copying:3"},
    {services(R"("delayMs":7000)"), "- - slow:7"},
    {{.services = R"("comparison":{"ageMs":0,"found":2})"}, "- - differences:2"},
    {{.services = R"("comparison":{"ageMs":0,"unconfirmed":2})"}, "move stop"},
    {{.services = R"("comparison":null)"}, "- - not-compared:0"},
    {{.services = R"("comparison":{"ageMs":360001})"}, "- - not-compared:0"},
    {{.configs = R"("ageMs":null)"}, "- - not-compared:0"},
    {configs(R"("waiting":4)"), "- - copying:4"},
    {configs(R"("conflicts":[{},{}])"), "- - conflicts:2"},
    {configs(R"("refused":[{}])"), "- - configs-refused:1"},
    {configs(R"("problem":"a","problems":["a","b"])"), "- - configs-problem:0 configs-problem:0"},
    {{.clients = R"("clients":[{},{}])"}, "move - clients:2"},
    {{.clients = R"("missing":[{"server":"s"}],"reachable":false)"}, "move - clients-unknown:0"},
    {{.bridge = R"("open":{"severity":"error","what":"a"})"}, "move - open:0"},
    {{.bridge = R"("open":{"severity":"warning","what":"a"})"}, "move stop"},
  };
  for (const auto& row : rows)
    CHECK(row.first.verdict() == row.second);
}

TEST_CASE("a missing node is an obstacle of a bridge until the move is finished") {
  CHECK(bridge_facts{.bridge = R"("finished":true)", .lacks_node = true}.verdict() == "move stop");
}

TEST_CASE("after a finished move, a stopped Nacos is no obstacle, but an open node is") {
  bridge_facts x{.bridge = R"("finished":true)",
                 .services = R"("problem":"no connection")",
                 .clients = R"("missing":[{"server":"s"}],"reachable":false)"};
  CHECK(x.verdict() == "- -"); // it may only be cut off
  x.bridge += R"(,"open":{"severity":"error","what":"a"})";
  CHECK(x.verdict() == "- - open:0");
}

TEST_SUITE_END();
