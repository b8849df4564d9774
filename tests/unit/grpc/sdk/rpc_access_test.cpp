// What clients may do over gRPC if authentication is enabled.
#include "grpc/sdk/rpc_access.hpp"

#include <doctest/doctest.h>

#include "protocol/text/json_reader.hpp"
#include "tests/kit/access.hpp"
#include "tests/kit/captured_log.hpp"
#include "tests/kit/rpc_node.hpp"

TEST_SUITE_BEGIN("rpc access");

using namespace nacre;
using namespace nacre::test;

namespace {

struct answer {
  std::string type;
  int error = 0;
  std::string message;
  std::string body;
};

/// A node whose users are set by the test.
class guarded_node : public rpc_node {
public:
  guarded_node() : rpc_node(with_access({})) {}

  void set_users(const users& all) { test::set_users(context->access.table, all); }

  answer ask(std::string_view type, const std::string& body, const headers& with) {
    auto x = call(type, body, with);
    CAPTURE(x.body);
    json_document document(x.body);
    auto root = document.root();
    REQUIRE(root["errorCode"].number());
    return {std::string(x.type), static_cast<int>(*root["errorCode"].number()),
            std::string(root["message"].string().value_or("")), x.body};
  }

  /// Sends a request with the token of `user`.
  answer ask_as(const std::string& user, std::string_view type, const std::string& body) {
    return ask(type, body, {{"accessToken", token_of(user, context->clock.wall())}});
  }
};

void check_refused(const answer& x, std::string_view why) {
  CAPTURE(x.body);
  CHECK(x.error == 403);
  CHECK(x.message == why);
  CHECK(x.body.find("\"resultCode\":500") != x.body.npos);
  CHECK(x.body.find("\"success\":false") != x.body.npos);
}

/// Names the same service or configuration in the fields of each type of request.
const std::string any_body = R"({
  "namespace":"ns1","groupName":"g","serviceName":"orders","type":"registerInstance",
  "instance":{"ip":"10.0.0.1","port":80},"instances":[{"ip":"10.0.0.1","port":80}],
  "groupKeyPattern":"ns1>>g>>orders","watchType":"WATCH",
  "tenant":"ns1","group":"g","dataId":"orders",
  "namespaceId":"ns1","mcpName":"orders","agentName":"orders","promptKey":"orders",
  "configListenContexts":[{"tenant":"ns1","group":"g","dataId":"orders"}]})";

} // namespace

TEST_CASE("each type of request is answered only if its sender may send it") {
  guarded_node node;
  for (auto& [given_type, handler] : node.handlers) {
    auto& type = given_type;
    CAPTURE(type);
    auto& rule = handler.rule();
    bool is_open = rule.needed.what == protection::kind::open;
    bool is_naming = rule.needed.what == protection::kind::naming;
    bool is_ai = rule.needed.what == protection::kind::ai;
    REQUIRE((is_open || is_naming || is_ai || rule.needed.what == protection::kind::config));
    std::string own = is_naming ? "g:naming" : is_ai ? "DEFAULT_GROUP:ai" : "g:config";
    std::string other = is_naming ? "config" : "naming";
    bool reads = rule.action == access_action::read;
    node.set_users({{"enough", {{"ns1:" + own + "/*", reads ? "r" : "w"}}},
                    {"too-little",
                     {{"*:*:*", reads ? "w" : "r"},
                      {"ns1:g:" + other + "/*", "rw"},
                      {"ns1:other:*", "rw"},
                      {"ns2:*:*", "rw"},
                      {":*:*", "rw"}}}});
    auto answered = node.ask_as("enough", type, any_body);
    CHECK(answered.error != 403);
    auto check = [&](const rpc_node::headers& login, std::string_view refusal) {
      auto x = node.ask(type, any_body, login);
      if (is_open) {
        CHECK(x.error == 0);
      } else {
        check_refused(x, refusal);
        CHECK((x.type == answered.type || answered.type == "ErrorResponse"));
      }
    };
    auto with_token = [&](const std::string& token, std::string_view refusal) {
      check({{"accessToken", token}}, refusal);
    };
    auto now = node.context->clock.wall();
    check({}, "user not found!");
    with_token("", "user not found!");
    with_token("no token", "token invalid!");
    with_token(token_of("enough", now, 600, std::string(32, 'x')), "Invalid signature");
    with_token(token_of("enough", now, -1), "token expired!");
    with_token(token_of("deleted", now), "authorization failed!");
    with_token(token_of("too-little", now), "authorization failed!");
  }
}

TEST_CASE("a refusal contains the fields that SDKs expect in the response") {
  guarded_node node;
  auto refused = [&](std::string_view type) { return node.ask(type, any_body, {}).body; };
  const std::string codes = R"({"resultCode":500,"errorCode":403,"message":"user not found!",)";
  CHECK(refused("ServiceListRequest") == codes + R"("success":false,"count":0})");
  CHECK(refused("ConfigQueryRequest")
        == codes + R"("success":false,"lastModified":0,"beta":false})");
  CHECK(refused("ConfigBatchListenRequest") == codes + R"("success":false,"changedConfigs":[]})");
}

TEST_CASE("a token is accepted wherever Nacos accepts it") {
  guarded_node node;
  node.set_users({{"reader", {{"ns1:*:*", "r"}}}});
  auto token = token_of("reader", node.context->clock.wall());
  auto error = [&](const rpc_node::headers& with, const std::string& body = any_body) {
    return node.ask("ServiceQueryRequest", body, with).error;
  };
  auto in_body = [](const std::string& header, const std::string& value) {
    return R"({"namespace":"ns1","serviceName":"orders","headers":{")" + header + "\":\"" + value
           + "\"}}";
  };
  CHECK(error({{"accessToken", token}}) == 0);
  CHECK(error({{"Authorization", "Bearer " + token}}) == 0);
  CHECK(error({}, in_body("accessToken", token)) == 0);
  CHECK(error({}, in_body("Authorization", "Bearer " + token)) == 0);
  CHECK(error({{"Authorization", token}}) == 403);
  CHECK(error({{"authorization", "Bearer " + token}}) == 403);
  CHECK(error({{"accesstoken", token}}) == 403);
}

TEST_CASE("a password that was not checked recently is checked first") {
  guarded_node node;
  node.set_users({{"reader", {{"ns1:*:*", "r"}}}});
  auto ask = [&](const std::string& password) {
    return node.ask("ServiceQueryRequest", any_body,
                    {{"username", "reader"}, {"password", password}});
  };
  CHECK_THROWS_AS(ask("right"), unchecked_login);
  auto now = node.context->clock.steady();
  node.context->access.logins.add("reader", "right", "", true, now);
  node.context->access.logins.add("reader", "wrong", "", false, now);
  CHECK(ask("right").error == 0);
  check_refused(ask("wrong"), "user not found!");
}

TEST_CASE("a list of services needs a permission for the whole group") {
  guarded_node node;
  node.set_users({{"one", {{"ns1:g:naming/orders", "rw"}}}, {"all", {{"ns1:g:naming/*", "r"}}}});
  check_refused(node.ask_as("one", "ServiceListRequest", any_body), "authorization failed!");
  CHECK(node.ask_as("all", "ServiceListRequest", any_body).error == 0);
}

TEST_CASE("a fuzzy watch needs a permission for everything that it could show") {
  guarded_node node;
  node.set_users({{"some", {{"ns1:g:naming/order*", "r"}, {"ns2:*:*", "r"}}}});
  auto error = [&](const std::string& pattern) {
    return node
      .ask_as("some", "NamingFuzzyWatchRequest",
              R"({"watchType":"WATCH","groupKeyPattern":")" + pattern + "\"}")
      .error;
  };
  for (auto allowed : {"ns1>>g>>order", "ns1>>g>>order*", "ns1>>g>>orders-*", "ns2>>*>>*"}) {
    CAPTURE(allowed);
    CHECK(error(allowed) == 0);
  }
  for (auto refused : {"ns1>>g>>*", "ns1>>g>>ord*", "ns1>>g>>*order", "ns1>>*>>order", "ns1>>*>>*",
                       "public>>*>>*"}) {
    CAPTURE(refused);
    CHECK(error(refused) == 403);
  }
}

TEST_CASE("each configuration in a batch needs a permission") {
  guarded_node node;
  node.set_users({{"reader", {{"ns1:*:*", "r"}}}});
  auto error = [&](const std::string& configs) {
    return node
      .ask_as("reader", "ConfigBatchListenRequest",
              R"({"listen":true,"configListenContexts":[)" + configs + "]}")
      .error;
  };
  const std::string mine = R"({"tenant":"ns1","group":"g","dataId":"a"})";
  const std::string foreign = R"({"tenant":"ns2","group":"g","dataId":"a"})";
  CHECK(error("") == 0);
  CHECK(error(mine + ',' + mine) == 0);
  CHECK(error(mine + ',' + foreign) == 403);
}

TEST_CASE("a refused registration is logged once, however often the client repeats it") {
  guarded_node node;
  node.set_users({{"reader", {{"ns1:*:*", "r"}}}});
  captured_log log;
  for (int i = 0; i < 10; ++i) {
    node.ask("InstanceRequest", any_body, {});
    node.ask_as("reader", "InstanceRequest", any_body);
    node.advance(3s);
  }
  node.ask("BatchInstanceRequest", any_body + std::string(short_body_bytes, ' '), {});
  node.ask("ServiceQueryRequest", any_body, {});
  CHECK(node.context->access.refused_registrations.total == 21);
  auto lines = log.lines("registration-refused 10.0.0.1 of ns1@@g@@orders");
  REQUIRE(lines.size() == 2);
  CHECK(lines[0].find("user not found!") != lines[0].npos);
  CHECK(lines[1].find("reader") != lines[1].npos);
  CHECK(node.context->naming.directory.find({"ns1", "g", "orders"}) == nullptr);
}

TEST_CASE("a refused query for a configuration is logged once, since SDKs hide the error") {
  guarded_node node;
  node.set_users({{"reader", {{"ns1:*:*", "r"}}}});
  captured_log log;
  for (int i = 0; i < 3; ++i) {
    node.ask_as("reader", "ConfigQueryRequest", R"({"tenant":"ns2","group":"g","dataId":"a"})");
    node.ask_as("reader", "ConfigQueryRequest", R"({"tenant":"ns1","group":"g","dataId":"a"})");
    node.ask_as("reader", "ConfigRemoveRequest", R"({"tenant":"ns1","group":"g","dataId":"a"})");
  }
  CHECK(log.count("config-query-refused") == 1);
  CHECK(log.count("10.0.0.1 of ns2@@g@@a: the user reader has no permission to read") == 1);
}

TEST_CASE("the history of a service names the user who changed it") {
  guarded_node node;
  node.set_users({{"alice", {{"ns1:*:*", "rw"}}}});
  auto write = [&](std::string_view request, const std::string& type) {
    auto body = R"({"namespace":"ns1","groupName":"g","serviceName":"orders","type":")" + type
                + R"(","instance":{"ip":"10.0.0.1","port":80},"instances":[{"ip":"10.0.0.2"}]})";
    CHECK(node.ask_as("alice", request, body).error == 0);
  };
  write("InstanceRequest", "registerInstance");
  write("BatchInstanceRequest", "batchRegisterInstance");
  write("InstanceRequest", "deregisterInstance");
  write("PersistentInstanceRequest", "registerInstance");
  auto events = node.context->naming.history.events({"ns1", "g", "orders"});
  CHECK(events.size() >= 4);
  for (auto& x : events)
    CHECK(x.by == "alice@10.0.0.1");
}

TEST_CASE("pushes continue when the token expires, and pause while the permission is missing") {
  guarded_node node;
  auto pushes = [&](const std::string& ip) {
    node.register_instance("orders", ip);
    node.advance(2s);
    return node.last_push().find(ip) != std::string::npos;
  };
  node.set_users({{"reader", {{":*:*", "r"}}}});
  auto short_token = token_of("reader", node.context->clock.wall(), 1);
  auto subscribed =
    node.ask("SubscribeServiceRequest", R"({"serviceName":"orders","subscribe":true})",
             {{"accessToken", short_token}});
  CHECK(subscribed.error == 0);
  node.advance(2s);
  CHECK(pushes("10.0.0.2"));
  node.set_users({{"reader", {{":*:*", "w"}}}});
  CHECK(!pushes("10.0.0.3"));
  node.set_users({{"reader", {{":*:*", "r"}}}});
  node.advance(2s);
  CHECK(node.last_push().find("10.0.0.3") != std::string::npos);
  node.set_users({});
  CHECK(!pushes("10.0.0.4"));
}

TEST_CASE("a fuzzy watch pauses while the permission is missing") {
  guarded_node node;
  node.set_users({{"reader", {{":*:*", "r"}}}});
  auto watched = node.ask_as("reader", "NamingFuzzyWatchRequest",
                             R"({"watchType":"WATCH","groupKeyPattern":"public>>*>>*"})");
  CHECK(watched.error == 0);
  auto shows = [&](const std::string& service) {
    node.advance(2s);
    return node.last_push().find(service) != std::string::npos;
  };
  node.set_users({});
  node.register_instance("orders", "10.0.0.2");
  CHECK(!shows("orders"));
  node.set_users({{"reader", {{":*:*", "r"}}}});
  CHECK(shows("orders"));
}

TEST_CASE("without authentication, a login is ignored") {
  rpc_node node;
  auto answer = node.call("ServiceQueryRequest", any_body, {{"accessToken", "no token"}});
  CHECK(answer.body.find("\"success\":true") != answer.body.npos);
}

TEST_SUITE_END();
