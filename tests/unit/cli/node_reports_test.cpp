// The commands that report what all nodes, or one of them, are doing.
#include "tests/kit/mock_node.hpp"

#include <doctest/doctest.h>
#include <unistd.h>

#include "cli/failure.hpp"
#include "tests/kit/has.hpp"

TEST_SUITE_BEGIN("cli");

using namespace nacre::cli;
using namespace nacre::test;

namespace {

constexpr auto audit_path = "/nacre/admin/audit";

constexpr auto entry_of_ann = R"({"at":3000,"user":"ann","address":"10.0.0.7",)"
                              R"("action":"DELETE /nacos/v1/ns/service",)"
                              R"("parameters":{"serviceName":"shop"},"result":"ok"})";
constexpr auto entry_of_nobody = R"({"at":2000,"address":"10.0.0.9",)"
                                 R"("action":"POST /nacos/v1/ns/instance","parameters":{},)"
                                 R"("result":"refused","why":"user not found!"})";
constexpr auto first_entry = R"({"at":1000,"user":"ben","address":"10.0.0.8","action":"PUT /x",)"
                             R"("parameters":{},"result":"ok"})";

std::string log_of(const std::vector<std::string>& entries) {
  std::string text;
  for (auto& x : entries)
    text += (text.empty() ? "" : ",") + x;
  return R"({"entries":[)" + text + R"(],"continueTo":null})";
}

/// The lines of a text, with single spaces between words.
std::vector<std::string> lines_of(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream in(text);
  for (std::string line; std::getline(in, line);) {
    std::istringstream words(line);
    auto& words_of_line = lines.emplace_back();
    for (std::string word; words >> word;)
      words_of_line += (words_of_line.empty() ? "" : " ") + word;
  }
  return lines;
}

} // namespace

TEST_CASE("the audit logs of all nodes are merged, the newest entry first") {
  mock_node node(fixed_answers{{audit_path, R"({"nodes":[{"node":"a:1","status":200,"answer":)"
                                              + log_of({entry_of_ann, first_entry})
                                              + R"(},{"node":"b:1","status":200,"answer":)"
                                              + log_of({entry_of_nobody})
                                              + R"(},{"node":"c:1","error":"not connected"}]})"}});
  auto done = run_command(node, {"audit", "--action", "ns"});
  auto lines = lines_of(done.output);
  REQUIRE(lines.size() == 4);
  CHECK(lines[1].ends_with("ann@10.0.0.7 DELETE /nacos/v1/ns/service serviceName=shop ok a:1"));
  CHECK(lines[2].ends_with("10.0.0.9 POST /nacos/v1/ns/instance refused: user not found! b:1"));
  CHECK(lines[3].ends_with("ben@10.0.0.8 PUT /x ok a:1"));
  CHECK(done.errors == "nacre: c:1 is missing: not connected\n");
  CHECK(node.requests() == words{std::string(audit_path) + "?node=all&limit=100&action=ns"});
  CHECK(lines_of(run_command(node, {"audit", "--limit", "1"}).output).size() == 2);
}

TEST_CASE("a node whose answer is an error is missing from the audit log") {
  mock_node node(fixed_answers{{audit_path, R"({"nodes":[{"node":"a:1","status":503,)"
                                            R"("answer":{"error":"the node is starting"}}]})"}});
  CHECK(has(run_command(node, {"audit"}).errors, "a:1 is missing: the node is starting"));
}

TEST_CASE("the search in an audit log continues until it has reached the limit or the start") {
  auto page = [](const std::string& entries, const std::string& next) {
    return R"({"entries":[)" + entries + R"(],"continueTo":)" + next + '}';
  };
  mock_node node([&](std::string_view target) -> nacre::http_answer {
    if (target.find("node=all") != target.npos)
      return {200, R"({"nodes":[{"node":"a","status":200,"answer":)" + page(entry_of_ann, "3000")
                     + R"(},{"node":"b","status":200,"answer":)" + page("", "500") + "}]}"};
    if (target.find("node=b") != target.npos)
      return {200, page("", "500")};
    return {200, target.ends_with("to=3000") ? page(entry_of_ann, "1500") : log_of({first_entry})};
  });
  auto done = run_command(node, {"audit", "--result", "ok"});
  auto lines = lines_of(done.output);
  REQUIRE(lines.size() == 3);
  CHECK(has(lines[1], "ann@"));
  CHECK(has(lines[2], "ben@"));
  CHECK(node.requests().at(2).ends_with("?result=ok&node=a&limit=99&to=1500"));
  CHECK(has(done.errors, "b is missing: the search doesn't get beyond"));
  auto json = run_command(node, {"audit", "-o", "json"}).output;
  CHECK(has(json, log_of({entry_of_ann, first_entry})));
  CHECK(nacre::json_document(json).root().is_object());
  CHECK_FALSE(has(run_command(node, {"audit", "--limit", "1", "-o", "json"}).output, "1500"));
}

TEST_CASE("lists of all nodes name a missing node in every output format") {
  constexpr auto silent = R"({"nodes":[{"node":"c:1","error":"not connected"}],"joined":{}})";
  mock_node node(fixed_answers{{audit_path, silent},
                               {"/nacre/admin/connections/groups", silent},
                               {"/nacre/admin/configs", silent},
                               {"/nacre/admin/configs/missing", silent},
                               {"/nacre/admin/bridges", silent},
                               {"/nacos/v3/admin/ns/service/subscribers",
                                R"({"code":0,"data":{"pageItems":[],"incomplete":["c:1"]}})"}});
  for (auto& command : std::vector<words>{{"audit"},
                                          {"connections", "--apps"},
                                          {"subscribers", "shop"},
                                          {"configs", "clients", "a"},
                                          {"configs", "missing"},
                                          {"bridge", "status"},
                                          {"bridge", "diff"}})
    for (auto* format : {"table", "name", "json"}) {
      auto line = command;
      line.insert(line.end(), {"-o", format});
      auto done = run_command(node, line);
      CHECK_MESSAGE(done.errors.starts_with("nacre: c:1 is missing: "), command.front());
      // There is no bridge whose state could be in doubt.
      CHECK((done.status == exit_status::success) == (command.front() == "bridge"));
    }
}

TEST_CASE("a bridge is only removed after a question while a node is missing") {
  mock_node node(fixed_answers{
    {"/nacre/admin/bridges", R"({"done":true})"},
    {"/nacre/admin/bridges/verdict", R"({"onlyInNacos":0,"missingNodes":[{"node":"c:1"}]})"}});
  if (isatty(STDIN_FILENO) == 0) // otherwise it asks
    CHECK_THROWS_WITH_AS(run_command(node, {"bridge", "remove"}),
                         doctest::Contains("c:1 doesn't answer"), failure);
  CHECK(has(run_command(node, {"bridge", "remove", "--yes"}).output, "removed the bridge"));
}

TEST_CASE("a list that lacks rows has a warning") {
  mock_node node(
    fixed_answers{{"/nacre/admin/connections", R"({"connections":[{"id":"a"}],"found":3})"},
                  {"/nacre/admin/actors", R"({"actors":[{"id":1}],"count":3})"},
                  {"/nacre/admin/configs/compare",
                   R"({"configs":[{"state":"differs","from":{},"to":{}}],"differing":3})"}});
  for (auto& line : {words{"connections"}, words{"actors"}, words{"configs", "compare", "a", "b"}})
    CHECK(run_command(node, line).errors == "warning: only 1 of 3 rows are listed\n");
}

TEST_CASE("the audit command refuses a limit that nodes don't accept") {
  mock_node node(fixed_answers{});
  for (auto* limit : {"0", "-1", "1001", "many"})
    CHECK_THROWS_AS(run_command(node, {"audit", "--limit", limit}), failure);
  CHECK(node.requests().empty());
}

TEST_CASE("the list of applications shows the sums of the node, with the first addresses") {
  mock_node node(fixed_answers{
    {"/nacre/admin/connections/groups",
     R"({"nodes":[],"joined":{"groups":[)"
     R"({"app":"shop","version":"v2","clients":5,"silent":1,"withoutTls":3,"ips":["a","b","c","d"]},)"
     R"({"app":"cart","version":"v2","clients":4,"silent":0,"withoutTls":0,"ips":["e"]}]}})"}});
  auto lines = lines_of(run_command(node, {"connections", "--apps"}).output);
  REQUIRE(lines.size() == 3);
  CHECK(lines[1] == "shop v2 5 1 a, b, c, … 3");
  CHECK(lines[2] == "cart v2 4 0 e 0");
}

TEST_CASE("the list of connections shows which ones use TLS") {
  mock_node node(
    fixed_answers{{"/nacre/admin/connections",
                   R"({"connections":[{"id":"1","tls":true},{"id":"2","tls":false}],"found":2})"}});
  auto lines = lines_of(run_command(node, {"connections"}).output);
  REQUIRE(lines.size() == 3);
  CHECK(lines[1].ends_with(" yes"));
  CHECK(lines[2].ends_with(" no"));
}

TEST_CASE("the list of applications warns if a node has more than it reports") {
  mock_node node(
    fixed_answers{{"/nacre/admin/connections/groups",
                   R"({"nodes":[],"joined":{"unlisted":2,"groups":[{"app":"shop"}]}})"}});
  CHECK(run_command(node, {"connections", "--apps"}).errors
        == "warning: the list lacks 2 small groups\n");
}

TEST_CASE("commands say that a node is too old for them") {
  mock_node node(fixed_answers{});
  CHECK_THROWS_WITH_AS(run_command(node, {"actors", "1", "--restart"}),
                       doctest::Contains("may be older"), failure);
}

TEST_CASE("diff without a service lists the services that differ between nodes") {
  constexpr auto path = "/nacre/admin/cluster/differing";
  mock_node differing(fixed_answers{
    {path, R"({"mode":"cluster","equal":false,"services":[)"
           R"({"namespaceId":"test","service":"g@@shop","nodes":["b:1","c:1"]}],"found":3,)"
           R"("missingNodes":[{"node":"d:1","why":"older release"}]})"}});
  auto done = run_command(differing, {"diff"});
  CHECK(done.status == exit_status::unhealthy);
  CHECK(has(done.output, "test: g@@shop b:1, c:1"));
  CHECK(has(done.output, "2 more are left out"));
  CHECK(has(done.output, "d:1 was not compared: older release"));
  CHECK(run_command(differing, {"diff", "-o", "name"}).output == "test: g@@shop\n");
  mock_node equal(fixed_answers{{path, R"({"mode":"cluster","equal":true,"services":[],"found":0,)"
                                       R"("missingNodes":[]})"}});
  done = run_command(equal, {"diff"});
  CHECK(done.status == exit_status::success);
  CHECK(done.output == "No service differs.\n");
  mock_node alone(fixed_answers{{path, R"({"mode":"standalone","equal":true})"}});
  CHECK_THROWS_AS(run_command(alone, {"diff"}), failure);
}

TEST_CASE("top starts with the load of the node if the node reports it") {
  const fixed_answers old_release{{"/nacos/actuator/prometheus", ""},
                                  {"/nacre/admin/actors", R"({"actors":[]})"}};
  auto release = old_release;
  release["/nacre/admin/charts"] = R"({"series":[{"name":"requests","values":[null,4180.2]},)"
                                   R"({"name":"slow-requests","values":[0.04]},)"
                                   R"({"name":"push","values":[1,null]},)"
                                   R"({"name":"memory","values":[1230000000]}]})";
  const words line{"top", "--interval", "0.5"};
  CHECK(run_command(mock_node(release), line)
          .output.starts_with("4180 requests per second, 99 % within 0.1 ms, memory 1.2 GB\n\n"));
  CHECK(run_command(mock_node(old_release), line).output.starts_with("PER SECOND"));
}

TEST_SUITE_END();
