// What the audit log contains of HTTP requests.
#include "http/server/audit.hpp"

#include "protocol/access/access_change.hpp"
#include "protocol/text/json_reader.hpp"
#include "tests/kit/http_api.hpp"
#include "tests/kit/node_audit.hpp"

#include <doctest/doctest.h>

#include <memory>
#include <string>

TEST_SUITE_BEGIN("audit of HTTP");

using namespace nacre;
using namespace nacre::test;

namespace {

options with_access() {
  options opts;
  opts.access.enabled = true;
  opts.access.token_key = "dG9rZW4ga2V5IGZvciB0ZXN0cywgMzIgYnl0ZXMgb3IgbW9yZQ==";
  return opts;
}

struct fixture {
  http_node node;
  node_audit audit{node.context};

  explicit fixture(options opts = {}) : node(std::move(opts)) {}

  /// Creates the administrator `nacos`, and `ann` without permissions.
  void add_users() const {
    auto state = std::make_shared<access_state>();
    REQUIRE(!apply(*state, access::create_user{"nacos", "", true}, 0));
    REQUIRE(!apply(*state, access::create_user{"ann", ""}, 0));
    node.context->access.table.set(state);
  }

  reply ask_as(const std::string& user, http_method method, std::string_view target) {
    auto token = issue_token(*node.context, user);
    auto request = request_of(method, "M", target);
    request.access_token = token;
    return node.ask(request);
  }
};

/// A line of the log about a call from 10.9.9.9.
std::string line(const std::string& action, const std::string& parameters,
                 const std::string& result, const std::string& user = "") {
  return (user.empty() ? "" : "\"user\":\"" + user + "\",") + R"("address":"10.9.9.9","action":")"
         + action + R"(","parameters":{)" + parameters + R"(},"result":)" + result + '}';
}

} // namespace

TEST_CASE("changes are recorded with their result, whoever knows it first") {
  fixture x;
  x.node.ask(http_method::post, "/nacos/v1/ns/service?serviceName=a&metadata=k%3Dsecret");
  CHECK(x.audit.take_one() == line("M /nacos/v1/ns/service", R"("serviceName":"a")", R"("ok")"));
  x.node.ask(http_method::post, "/nacos/v1/ns/service?serviceName=a");
  CHECK(x.audit.take_one()
        == line("M /nacos/v1/ns/service", R"("serviceName":"a")",
                R"("refused","why":"specified service DEFAULT_GROUP@@a already exists!")"));
  x.node.ask(http_method::put, "/nacos/v1/ns/operator/log?logName=x&logLevel=loud");
  CHECK(x.audit.take_one()
        == line("M /nacos/v1/ns/operator/log", R"("logName":"x","logLevel":"loud")",
                R"("refused","why":"400 Bad Request")"));
  x.node.ask(http_method::put, "/nacre/admin/log?subject=store&level=loud");
  CHECK(x.audit.take_one().ends_with(
    R"("action":"M /nacre/admin/log","parameters":{"subject":"store","level":"loud"},"result":"refused","why":"400 Bad Request"})"));
  auto store = x.node.context->store.raft.get();
  x.node.context->store.raft.set({});
  x.node.ask(http_method::del, "/nacos/v1/ns/service?serviceName=a");
  x.node.context->store.raft.set(store);
  CHECK(x.audit.take_one()
        == line("M /nacos/v1/ns/service", R"("serviceName":"a")",
                R"("failed","why":"the store is starting, try again")"));
}

TEST_CASE("a change is also recorded if the node can't confirm its view first") {
  fixture x;
  auto store = x.node.context->store.raft.get();
  x.node.context->store.raft.set({});
  x.node.ask(http_method::post, "/nacre/admin/rollouts/stop?id=1");
  x.node.context->store.raft.set(store);
  CHECK(x.audit.take_one()
        == line("M /nacre/admin/rollouts/stop", R"("id":"1")",
                R"("failed","why":"the write was interrupted, please try again")"));
}

TEST_CASE("of ephemeral instances, only refused registrations are recorded, and each one once") {
  fixture x;
  const std::string instance = "/nacos/v1/ns/instance?serviceName=a&port=80&ip=";
  const std::string beat = "/nacos/v1/ns/instance/beat?serviceName=a&port=80&ip=";
  x.node.done(http_method::post, instance + "10.0.0.1");
  x.node.done(http_method::put, beat + "10.0.0.1");
  x.node.done(http_method::put, beat + "10.0.0.2"); // unknown
  x.node.done(http_method::get, instance + "10.0.0.1");
  x.node.done(http_method::del, instance + "10.0.0.1");
  CHECK(x.audit.take().empty());
  for (int i = 0; i < 100; ++i)
    CHECK(x.node.ask(http_method::post, instance + "10.0.0.1&weight=-1").status == 400);
  CHECK(x.audit.take().size() == 1);
  x.node.done(http_method::post, instance + "10.0.0.1&ephemeral=false");
  CHECK(x.audit.take_one()
        == line("M /nacos/v1/ns/instance",
                R"("serviceName":"a","ip":"10.0.0.1","port":"80","ephemeral":"false")", R"("ok")"));
}

TEST_CASE("the log shows the user, also if the call was refused") {
  fixture x(with_access());
  x.add_users();
  constexpr std::string_view switches =
    "/nacos/v1/ns/operator/switches?entry=pushEnabled&value=true";
  const std::string parameters = R"("entry":"pushEnabled","value":"true")";
  const std::string action = "M /nacos/v1/ns/operator/switches";
  CHECK(x.ask_as("nacos", http_method::put, switches).status == 200);
  CHECK(x.audit.take_one() == line(action, parameters, R"("ok")", "nacos"));
  CHECK(x.ask_as("ann", http_method::put, switches).status == 403);
  CHECK(x.audit.take_one()
        == line(action, parameters, R"("refused","why":"authorization failed!")", "ann"));
  CHECK(x.node.ask(http_method::put, switches).status == 403);
  CHECK(x.audit.take_one() == line(action, parameters, R"("refused","why":"user not found!")"));
}

TEST_CASE("names of unknown users are not recorded, as they may be passwords") {
  fixture x(with_access());
  x.add_users();
  const std::string target = "/nacos/v1/ns/operator/log?logLevel=info&password=secret-1&username=";
  x.node.ask(http_method::put, target + "secret-2");
  CHECK(x.audit.take_one().find("secret") == std::string::npos);
}

TEST_CASE("refused logins are recorded, and successful ones are not") {
  fixture x(with_access());
  x.add_users();
  const std::string login = "/nacos/v1/auth/login?password=secret&username=";
  CHECK(x.node.ask(http_method::post, login + "ann").status == 403);
  CHECK(x.audit.take_one()
        == line("M /nacos/v1/auth/login", R"("username":"ann")",
                R"("refused","why":"user not found!")"));
  for (int i = 0; i < 2; ++i) // repetitions add no entry
    CHECK(x.node.ask(http_method::post, login + "ann").status == 403);
  auto token = issue_token(*x.node.context, "ann");
  CHECK(x.node.ask(http_method::post, login + "ann&accessToken=" + token).status == 200);
  CHECK(x.audit.take().empty());
}

TEST_CASE("reads are recorded if they need an administrator") {
  fixture x(with_access());
  x.add_users();
  CHECK(x.ask_as("ann", http_method::get, "/nacre/admin/store/copy").status == 403);
  CHECK(x.audit.take().size() == 1);
  x.ask_as("nacos", http_method::get, "/nacre/admin/store/copy");
  CHECK(x.audit.take().size() == 1);
  CHECK(x.ask_as("ann", http_method::get, "/nacos/v1/ns/service/list?pageNo=1&pageSize=1").status
        == 403);
  CHECK(x.audit.take().empty());
}

TEST_CASE("the address of a proxy and the client that it reports are both recorded") {
  fixture x;
  auto request = request_of(http_method::post, "POST", "/nacos/v1/ns/service?serviceName=a");
  request.forwarded_for = "10.0.0.7, 10.0.0.8";
  x.node.ask(request);
  CHECK(x.audit.take_one().starts_with(
    R"("address":"10.9.9.9","forwardedFor":"10.0.0.7","action":"POST /nacos)"));
}

TEST_CASE("a change that a page of another origin requested is recorded") {
  fixture x;
  auto request = request_of(http_method::post, "POST", "/nacos/v1/ns/service?serviceName=a");
  request.origin = "http://evil.example";
  CHECK(x.node.ask(request).status == 403);
  CHECK(x.audit.take_one().find(R"("refused","why":"web pages from http://evil.example )")
        != std::string::npos);
}

TEST_CASE("parameters in a JSON body are recorded like others") {
  fixture x;
  auto request = request_of(http_method::post, "POST", "/nacos/v1/core/ops/raft");
  request.body = R"({"groupId":"g","command":"removePeer","value":"7","password":"secret"})";
  x.node.ask(request);
  CHECK(x.audit.take_one().find(R"("parameters":{"value":"7","command":"removePeer"})")
        != std::string::npos);
}

TEST_CASE("/nacre/admin/audit finds entries, and adds none") {
  fixture x;
  x.node.done(http_method::post, "/nacos/v1/ns/service?serviceName=a");
  x.node.done(http_method::del, "/nacos/v1/ns/service?serviceName=a");
  auto find = [&](const std::string& query) {
    auto text = x.node.done(http_method::get, "/nacre/admin/audit?" + query);
    json_document document(text);
    return document.root()["entries"].size();
  };
  CHECK(find("") == 2);
  CHECK(find("") == 2);
  CHECK(find("action=/v1/ns/service&address=10.9.9.9&result=ok&from=1&to=99999999999999") == 2);
  CHECK(find("limit=1") == 1);
  CHECK(find("user=ann") == 0);
  for (std::string query : {"from=yesterday", "limit=-1", "result=good", "node=all&limit=-1"})
    CHECK(x.node.get("/nacre/admin/audit?" + query).status == 400);
}

TEST_SUITE_END();
