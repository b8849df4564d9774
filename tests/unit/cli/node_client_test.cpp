// Commands only believe answers that a node gives.
#include <doctest/doctest.h>

#include <atomic>
#include <csignal>

#include "tests/kit/mock_node.hpp"

TEST_SUITE_BEGIN("cli");

using namespace nacre;
using namespace nacre::test;
using cli::exit_status;
using cli::words;

namespace {

exit_status status_after(const http_answer& answer, const words& line) {
  mock_node node([&](std::string_view) { return answer; });
  try {
    return run_command(node, line).status;
  } catch (const cli::failure& x) {
    return x.status();
  }
}

/// A node with this status for its readiness, and another one for all other requests.
mock_node node_with(unsigned readiness, unsigned others) {
  return mock_node([=](std::string_view target) {
    return http_answer{target.ends_with("/readiness") ? readiness : others, R"({"done":true})"};
  });
}

cli::node_client client_of(std::initializer_list<std::string> addresses) {
  std::vector<cli::server> all;
  for (auto& x : addresses)
    all.push_back(cli::parse_server(x));
  return {all, std::chrono::seconds(60)};
}

std::ptrdiff_t changes_at(const mock_node& node) {
  return std::ranges::count(node.requests(), "/nacre/change");
}

} // namespace

TEST_CASE("the status 200 of a proxy confirms no change") {
  for (auto* body : {"", "<html>Sign in</html>", "{}", "false"})
    for (auto& line : {words{"drain", "--wait"}, words{"review", "off", "--yes"},
                       words{"users", "unlink", "ann"}, words{"users", "add", "group:a"}})
      CHECK_MESSAGE(status_after({200, body}, line) == exit_status::failed, line.front(), body);
  CHECK(status_after({200, R"({"message":"sign in"})"}, {"users", "add", "group:a"})
        == exit_status::failed);
}

TEST_CASE("a drain needs the node's word that it can be stopped") {
  for (auto& line : {words{"drain"}, words{"drain", "--wait"}, words{"drain", "--undo"}})
    CHECK(status_after({200, R"({"message":"sign in"})"}, line) == exit_status::failed);
  CHECK(status_after({200, R"({"draining":false,"waitsFor":[],"canStop":false})"}, {"drain"})
        == exit_status::failed);
  CHECK(status_after({200, R"({"draining":true,"canStop":true})"}, {"drain", "--wait"})
        == exit_status::success);
}

TEST_CASE("the status 404 only means that something is missing in the forms of a node") {
  for (auto* body : {"", "<html>Not Found</html>", R"({"code":404,"message":"no route"})",
                     R"({"status":404,"error":"Not Found","path":"/"})"})
    for (auto& line : {words{"status"}, words{"configs", "get", "a"}})
      CHECK_MESSAGE(status_after({404, body}, line) == exit_status::failed, line.front(), body);
  CHECK(status_after({404, R"({"code":20004})"}, {"configs", "get", "a"})
        == exit_status::not_found);
  CHECK(status_after({404, R"({"code":30000})"}, {"instances", "a"}) == exit_status::not_found);
  CHECK(status_after({404, R"({"error":"no link"})"}, {"users", "unlink", "a"})
        == exit_status::not_found);
}

TEST_CASE("a revocation is sent even if the node doesn't list the user or the permission") {
  for (auto& list : {http_answer{200, R"({"code":0,"data":{"pageItems":[]}})"},
                     http_answer{503, R"({"code":30000,"data":"no current data"})"}}) {
    mock_node node([&](std::string_view target) {
      bool is_wording = target.find("/list?") != target.npos
                        && target.find("role/list") == target.npos
                        && target.find("role=eve") == target.npos;
      return is_wording ? list : http_answer{200, R"({"code":0})"};
    });
    run_command(node, {"users", "forbid", "bob", "x", "r"});
    CHECK(node.requests().back() == "/nacos/v3/auth/permission?role=bob&resource=x&action=r");
    run_command(node, {"users", "remove", "eve", "--yes"});
    CHECK(std::ranges::contains(node.requests(), "/nacre/admin/users?username=eve"));
  }
}

TEST_CASE("configs remove only believes current data") {
  mock_node node([](std::string_view target) {
    return target.ends_with("consistency=linearizable") ? http_answer{503, "no leader"}
                                                        : http_answer{404, R"({"code":20004})"};
  });
  CHECK_THROWS_WITH(run_command(node, {"configs", "remove", "a", "--yes"}), "no leader");
}

TEST_CASE("a refusal of v1 is shown without its wrapper") {
  for (const std::string body : {"caused: one; two;", "one; two"}) {
    mock_node node([&](std::string_view) { return http_answer{400, body}; });
    CHECK_THROWS_WITH(run_command(node, {"configs", "get", "a"}), "one; two");
  }
}

TEST_CASE("a write that a proxy has given up on may still take effect") {
  for (auto& answer : {http_answer{502, "late"}, http_answer{504, "late"}}) {
    mock_node node([&](std::string_view) { return answer; });
    CHECK_THROWS_WITH(run_command(node, {"users", "unlink", "a"}),
                      "late; a write may still take effect");
    CHECK_THROWS_WITH(run_command(node, {"configs", "get", "a"}), "late");
  }
}

TEST_CASE("of several nodes, commands use the first one that is ready") {
  collected_errors errors;
  auto stopped = node_with(200, 200).address();
  auto drained = node_with(500, 200), ready = node_with(200, 200);
  client_of({stopped, drained.address(), ready.address()}).send("POST", "/nacre/change");
  CHECK(changes_at(ready) == 1);
  CHECK(errors.text().find(stopped + " can't be reached") != std::string::npos);
  // The status of a cluster matters most when no node is ready.
  client_of({stopped, drained.address()}).send("POST", "/nacre/change");
  CHECK(changes_at(drained) == 1);
  CHECK_THROWS_AS(client_of({stopped, stopped}).get("/nacre/read"), cli::failure);
}

TEST_CASE("a request only goes to another node if it can't have changed anything") {
  collected_errors errors;
  auto failing = node_with(200, 503), working = node_with(200, 200);
  auto client = [&] { return client_of({failing.address(), working.address()}); };
  CHECK_NOTHROW(client().get("/nacre/read"));
  CHECK_NOTHROW(client().send("PUT", "/nacre/dry-run", {{"preview", "true"}}));
  CHECK_THROWS_AS(client().send("POST", "/nacre/change"), cli::server_failure);
  CHECK(changes_at(failing) == 1);
  CHECK(changes_at(working) == 0);

  std::optional<mock_node> first(std::in_place, [](auto) { return http_answer{200, "{}"}; });
  auto moving = client_of({first->address(), working.address()});
  moving.get("/nacre/read");
  first.reset();
  moving.send("POST", "/nacre/change");
  CHECK(changes_at(working) == 1);
}

TEST_CASE("a command logs in again if its token has expired, but not for a missing permission") {
  for (std::string reason : {"token expired!", "authorization failed!"}) {
    int requests = 0;
    mock_node node([&](std::string_view target) {
      return target.ends_with("/login") ? http_answer{200, R"({"accessToken":"t"})"}
             : ++requests == 1          ? http_answer{403, R"({"message":")" + reason + "\"}"}
                                        : http_answer{200, "{}"};
    });
    auto server = cli::parse_server(node.address());
    server.user = "ann";
    cli::node_client client({server}, std::chrono::seconds(60));
    if (reason == "token expired!")
      CHECK_NOTHROW(client.get("/nacre/read"));
    else
      CHECK_THROWS_AS(client.get("/nacre/read"), cli::not_permitted);
  }
}

TEST_CASE("commands about one node refuse a list") {
  static const auto table = cli::all_commands([](cli::command_table&) {});
  auto node = node_with(200, 200);
  for (auto line : {words{"drain"}, words{"actors", "7", "--restart"}, words{"top"},
                    words{"limits"}, words{"connections"}, words{"connections", "move", "1"}}) {
    line.insert(line.end(), {"--server", node.address() + ',' + node.address()});
    std::ostringstream out;
    auto* what = cli::find_command(table, line);
    cli::call one(table, cli::parse(*what, line), out);
    CHECK_THROWS_AS(what->run(one), cli::failure);
  }
  CHECK(node.requests().empty());
}

TEST_CASE("a node that can't write comes after those that can") {
  collected_errors errors;
  mock_node cut_off([](auto) { return http_answer{200, "OK, but replicated writes fail: why"}; });
  auto working = node_with(200, 200);
  client_of({cut_off.address(), working.address()}).send("POST", "/nacre/change");
  CHECK(changes_at(working) == 1);
}

TEST_CASE("after a change without an answer, the next request goes to another node") {
  collected_errors errors;
  auto broken = node_with(200, 1), working = node_with(200, 200);
  auto client = client_of({broken.address(), working.address()});
  CHECK_THROWS_AS(client.send("POST", "/nacre/change"), cli::failure);
  CHECK(changes_at(working) == 0);
  client.send("POST", "/nacre/change");
  CHECK(changes_at(working) == 1);
}

TEST_CASE("a job that is cancelled during its change still checks it") {
  static std::atomic<int> requests, requests_at_signal;
  auto* usual = std::signal(SIGTERM, [](int) { requests_at_signal = requests.load(); });
  constexpr int change = 2, check = 3;
  mock_node node([command = pthread_self()](auto) {
    if (++requests == change)
      pthread_kill(command, SIGTERM); // NOLINT(bugprone-bad-signal-to-kill-thread): it's handled
    return http_answer{200, R"({"services":[{"service":"a"}]})"};
  });
  run_command(node, {"offline", "shop", "10.0.0.1"});
  std::signal(SIGTERM, usual);
  CHECK(requests_at_signal == check);
}

TEST_SUITE_END();
