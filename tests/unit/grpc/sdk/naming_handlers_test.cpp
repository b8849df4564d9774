// The lists that callers get over gRPC right after the start of a node.
#include "protocol/text/json_reader.hpp"
#include "tests/kit/http_api.hpp"
#include "tests/kit/rpc_node.hpp"

TEST_SUITE_BEGIN("naming handlers");

using namespace nacre;
using namespace nacre::test;

namespace {

connection_info with_version(std::string version) {
  connection_info info;
  info.client_version = std::move(version);
  return info;
}

std::string ask_for(rpc_node& node, std::string_view type, const std::string& service) {
  return node
    .call(type, R"({"namespace":"public","groupName":"DEFAULT_GROUP","subscribe":true,)"
                R"("serviceName":")"
                  + service + "\"}")
    .body;
}

std::string kind_of_list(const std::string& body) {
  json_document document(body);
  auto list = document.root()["serviceInfo"];
  if (!list)
    return "error";
  if (!list["name"])
    return "unnamed";
  bool is_outdated = list["lastRefTime"].number() == 0.0 && list["valid"].boolean() == false;
  return is_outdated ? "outdated" : "as Nacos";
}

double time_of_list(const std::string& body) {
  json_document document(body);
  auto list = document.root()["serviceInfo"];
  return *(list ? list : document.root())["lastRefTime"].number();
}

/// A node that has just restarted, and a known SDK that has subscribed again.
struct restarted_node : rpc_node {
  restarted_node() : rpc_node({}, with_version("Nacos-Go-Client:v2.3.5")) {
    remember("shop");
    ask_for(*this, "SubscribeServiceRequest", "shop");
  }

  void set_override(const std::string& ip, instance_override values) {
    request_change(
      *context, replicated::put_overrides{name("shop"), {{ip + ":80:DEFAULT", std::move(values)}}});
    settle();
  }

  /// Also checks that pushes agree with queries.
  bool withholds() {
    advance(2s);
    bool is_withheld = kind_of_list(ask_for(*this, "ServiceQueryRequest", "shop")) == "outdated";
    CHECK(take_push().empty() == is_withheld);
    return is_withheld;
  }
};

} // namespace

TEST_CASE("only known SDKs get a placeholder, and only for a remembered service") {
  const std::pair<std::string, std::string> callers[] = {
    {"Nacos-Java-Client:v2.5.1", "unnamed"},
    {"Nacos-Go-Client:v2.3.5", "outdated"},
    {"Nacos-Python-Client:v3.2.0", "outdated"},
    {"Nacos-CSharp-Client:v1.3.10", "as Nacos"},
    {"", "as Nacos"},
  };
  for (auto& caller : callers) {
    CAPTURE(caller.first);
    rpc_node node({}, with_version(caller.first));
    node.remember("shop");
    node.advance(11s); // subscriptions no longer wait for a provider
    for (auto type : {"ServiceQueryRequest", "SubscribeServiceRequest"})
      CHECK(kind_of_list(ask_for(node, type, "shop")) == caller.second);
    node.await_first_pushes();
    CHECK(node.take_push().empty() == (caller.second != "as Nacos"));
    for (auto type : {"ServiceQueryRequest", "SubscribeServiceRequest"})
      CHECK(kind_of_list(ask_for(node, type, "new")) == "as Nacos");
    node.await_first_pushes();
    CHECK(kind_of_list(node.take_push()) == "as Nacos");
  }
}

TEST_CASE(
  "a subscription to an unchanged service gets the current time, and no caller an older one") {
  rpc_node node;
  router routes{{node.context, "10.1.1.1"}};
  auto time_over_http = [&] {
    auto request =
      request_of(http_method::get, "GET", "/nacos/v1/ns/instance/list?serviceName=shop");
    return time_of_list(body_of(*routes.handle(request, std::make_shared<keeping_sink>())));
  };
  node.register_instance("shop", "1.1.1.1");
  node.advance(3s);
  auto of_change = time_over_http();
  auto of_response = time_of_list(ask_for(node, "SubscribeServiceRequest", "shop"));
  CHECK(of_response > of_change + 2'000);
  node.await_first_pushes();
  auto of_push = time_of_list(node.take_push());
  CHECK(of_push > of_response);
  CHECK(time_over_http() == of_push);
  CHECK(static_cast<double>(to_ms(node.find("shop")->changed_at)) == of_change);
}

TEST_CASE("after a restart, known SDKs keep their lists until a usable instance is back") {
  restarted_node node;
  SUBCASE("offline") { node.set_override("1.1.1.1", {1, false, {}}); }
  SUBCASE("with weight 0") { node.set_override("1.1.1.1", {0, true, {}}); }
  node.register_instance("shop", "1.1.1.1");
  CHECK(node.withholds());
  node.deregister("shop", "1.1.1.1"); // the rolling deployment continues
  CHECK(node.withholds());
  node.register_instance("shop", "1.1.1.2");
  CHECK_FALSE(node.withholds());
}

TEST_CASE("the last usable instance can be taken out during the warm-up") {
  restarted_node node;
  node.register_instance("shop", "1.1.1.1");
  CHECK_FALSE(node.withholds());
  SUBCASE("by an operator") { node.set_override("1.1.1.1", {1, false, {}}); }
  SUBCASE("by its client") { node.deregister("shop", "1.1.1.1"); }
  CHECK_FALSE(node.withholds());
}

TEST_CASE("during the warm-up, a query waits as long as a push for a provider to register again") {
  restarted_node node;
  auto list = [&] { return kind_of_list(ask_for(node, "ServiceQueryRequest", "shop")); };
  bool is_warming_up = true;
  SUBCASE("during the warm-up") {}
  SUBCASE("after it") { is_warming_up = false; }
  node.context->warm_up.is_over = !is_warming_up;
  node.register_instance("shop", "1.1.1.1");
  CHECK_FALSE(node.withholds());
  node.deregister("shop", "1.1.1.1");
  node.settle();
  CHECK((list() == "outdated") == is_warming_up);
  node.advance(node.context->options.push.merge_window);
  CHECK(list() != "outdated");
  CHECK_FALSE(node.take_push().empty());
}

TEST_CASE("a list without a usable instance is only withheld during the warm-up") {
  restarted_node node;
  node.set_override("1.1.1.1", {1, false, {}});
  node.register_instance("shop", "1.1.1.1", {{"preserved.ip.delete.timeout", "900000"}});
  CHECK(node.withholds());
  node.advance(node.context->options.push.warm_up - 3s, 500ms);
  CHECK_FALSE(node.withholds());
}

TEST_CASE("an instance that a starting node gets before its override has never been usable") {
  restarted_node node;
  node.context->store.is_shown = false;
  node.register_instance("shop", "1.1.1.1");
  node.settle();
  node.set_override("1.1.1.1", {1, false, {}});
  node.take_push(); // a real node has no subscribers yet
  CHECK(node.withholds());
}

TEST_SUITE_END();
