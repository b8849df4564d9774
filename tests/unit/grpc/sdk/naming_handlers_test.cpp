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

TEST_SUITE_END();
