// Commands only believe answers that a node gives.
#include <doctest/doctest.h>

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
    CHECK(node.requests().at(3) == "/nacos/v3/auth/user?username=eve");
  }
}

TEST_CASE("configs remove only believes current data") {
  mock_node node([](std::string_view target) {
    return target.ends_with("consistency=linearizable") ? http_answer{503, "no leader"}
                                                        : http_answer{404, R"({"code":20004})"};
  });
  CHECK_THROWS_WITH(run_command(node, {"configs", "remove", "a", "--yes"}), "no leader");
}

TEST_CASE("a write that a proxy has given up on may still take effect") {
  for (auto& answer : {http_answer{502, "late"}, http_answer{504, "late"}}) {
    mock_node node([&](std::string_view) { return answer; });
    CHECK_THROWS_WITH(run_command(node, {"users", "unlink", "a"}),
                      "late; a write may still take effect");
    CHECK_THROWS_WITH(run_command(node, {"configs", "get", "a"}), "late");
  }
}

TEST_SUITE_END();
