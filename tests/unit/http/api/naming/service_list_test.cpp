#include "http/metrics/service_outages.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/text.hpp"
#include "tests/kit/node_with_users.hpp"

#include <doctest/doctest.h>

#include <set>
#include <string>

TEST_SUITE_BEGIN("list of services with problems");

using namespace nacre;
using namespace nacre::test;

namespace {

using enum http_method;
const std::string path = "/nacre/admin/services?";

/// The names in an answer, such as `cart shop`.
std::string names_in(const std::string& json) {
  json_document document(json);
  std::string result;
  for (auto& x : document.root()["services"].elements())
    result += (result.empty() ? "" : " ") + x["name"].scalar_text().value_or("");
  return result;
}

std::string names(http_node& node, const std::string& query) {
  return names_in(node.done(http_method::get, path + query));
}

/// One service for each problem, and two without any.
struct node_with_problems : http_node {
  node_with_problems() {
    register_instance("fine", "10.0.0.1");
    register_instance("also-fine", "10.0.0.1");
    register_instance("also-fine", "10.0.0.2");
    register_instance("sick", "10.0.0.1");
    done(post, "/nacos/v1/ns/service?serviceName=empty&groupName=spare");
    done(post, "/nacos/v1/ns/instance?serviceName=resting&ip=10.0.0.1&port=80&enabled=false");
    settle();
    advance(10s);
    for (std::string name : {"fine", "also-fine", "resting"})
      for (auto ip : {"10.0.0.1", "10.0.0.2"})
        beat(name, ip);
    advance(10s);
  }
};

} // namespace

TEST_CASE("services that need attention come first, with the totals of the namespace") {
  node_with_problems node;
  auto text = node.done(http_method::get, path);
  CHECK(names_in(text) == "sick empty resting also-fine fine");
  CHECK(text.starts_with(R"({"namespaceId":"public","totals":{"services":5,"instances":5,)"
                         R"("unhealthy":1,"offline":1,"empty":1},"found":5,"services":[)"
                         R"({"groupName":"DEFAULT_GROUP","name":"sick","instances":1,)"
                         R"("foreignInstances":0,"unhealthy":1,"offline":0,"clusters":1,)"
                         R"("protected":false,"subscribers":0,"changedAt":)"));
  CHECK(names(node, "only=problems") == "sick empty resting");
}

TEST_CASE("an instance that an operator has taken offline doesn't count as unhealthy") {
  node_with_problems node;
  node.done(http_method::put,
            "/nacre/admin/overrides?service=sick&instance=10.0.0.1:80&enabled=false");
  node.done(http_method::put,
            "/nacre/admin/overrides?service=resting&instance=10.0.0.1:80&enabled=true");
  auto text = node.done(http_method::get, path);
  CHECK(names_in(text) == "empty sick also-fine fine resting");
  CHECK(text.find(R"("unhealthy":0,"offline":1,"empty":1})") != text.npos);
}

TEST_CASE("services are found by a part of their name or group, in upper or lower case") {
  node_with_problems node;
  CHECK(names(node, "text=FINE") == "also-fine fine");
  CHECK(names(node, "text=spar") == "empty");
  CHECK(names(node, "text=fine&only=problems").empty());
}

TEST_CASE("each order has stable pages") {
  node_with_problems node;
  struct {
    std::string query, expected;
  } const orders[] = {
    {"sort=name", "also-fine empty fine resting sick"},
    {"sort=name&descending=true", "sick resting fine empty also-fine"},
    {"sort=instances&descending=true", "also-fine fine resting sick empty"},
    {"sort=state&descending=true", "also-fine fine resting empty sick"},
  };
  for (auto& [given_query, expected] : orders) {
    auto& query = given_query;
    CAPTURE(query);
    CHECK(names(node, query) == expected);
    std::string pages;
    for (int offset = 0; offset < 5; offset += 2)
      pages += (pages.empty() ? "" : " ")
               + names(node, query + "&limit=2&offset=" + std::to_string(offset));
    CHECK(pages == expected);
  }
  CHECK(names(node, "offset=9").empty());
  CHECK(names(node, "sort=changed&descending=true&limit=1") == "sick"); // became unhealthy last
}

TEST_CASE("an order or a selection that doesn't exist is refused") {
  http_node node;
  for (std::string query : {"sort=size", "only=unhealthy"}) {
    CAPTURE(query);
    auto answer = node.get(path + query);
    CHECK(answer.status == 400);
    CHECK(body_of(answer).find(query.substr(0, 4) + " must be ") != std::string::npos);
  }
}

TEST_CASE("callers see and count only services that they may read") {
  node_with_users node({{"nacos", {}},
                        {"ann", {{"public:DEFAULT_GROUP:naming/shop*", "r"}}},
                        {"bob", {{"other:*:*", "rw"}}}});
  for (std::string name : {"shop", "shop-admin", "cart"})
    node.register_instance(name, "10.0.0.1");
  node.settle();
  CHECK(names_in(node.read_as("nacos", path)) == "cart shop shop-admin");
  auto text = node.read_as("ann", path);
  CHECK(names_in(text) == "shop shop-admin");
  CHECK(text.find(R"("totals":{"services":2,)") != text.npos);
  CHECK(names_in(node.read_as("bob", path)).empty());
  const std::string counts = "/nacre/admin/services/subscribers?service=shop&service=cart";
  CHECK(node.read_as("ann", counts) == R"({"subscribers":[0,null]})");
  CHECK(node.ask(http_method::get, path).status == 403);
}

TEST_CASE("subscribers are counted in the order of the request") {
  http_node node;
  node.register_instance("shop", "10.0.0.1");
  node.subscribe("shop", "10.0.0.7", 5000);
  node.subscribe("shop", "10.0.0.8", 5000);
  node.subscribe("cart", "10.0.0.7", 5001);
  node.settle();
  const std::string counts = "/nacre/admin/services/subscribers?";
  CHECK(
    node.done(http_method::get, counts + "service=DEFAULT_GROUP@@cart&service=unknown&service=shop")
    == R"({"subscribers":[1,0,2]})");
  CHECK(node.done(http_method::get, counts) == R"({"subscribers":[]})");
  std::string many;
  for (int i = 0; i <= 100; ++i)
    many += "service=s&";
  CHECK(node.get(counts + many).status == 400);
}

TEST_CASE("services without a usable instance are listed, and empty ones only for a while") {
  node_with_problems node;
  auto listed = [&] {
    auto text = names_in(node.done(http_method::get, "/nacre/admin/services/unavailable"));
    auto all = split(text, ' ');
    return std::set<std::string>(all.begin(), all.end());
  };
  CHECK_FALSE(listed().contains("empty")); // it was created in advance
  for (auto method : {post, http_method::del})
    node.done(method,
              "/nacos/v1/ns/"
              "instance?serviceName=empty&groupName=spare&ip=10.0.0.1&port=80&ephemeral=false");
  node.settle();
  CHECK(listed() == std::set<std::string>{"empty", "resting", "sick"});
  node.advance(20s); // the instance of `sick` expires
  node.advance(45s);
  CHECK(listed().contains("sick"));
  node.advance(20s);
  CHECK_FALSE(listed().contains("sick"));
  CHECK(listed().contains("empty")); // it has stored settings
  node.advance(2h);
  CHECK_FALSE(listed().contains("empty"));
}

TEST_CASE("the list of unavailable services shows each change at once") {
  http_node node;
  const std::string instance = "/nacos/v1/ns/instance?ip=10.0.0.1&port=80&serviceName=shop";
  for (bool enabled : {true, false, true, false}) {
    node.done(post, instance + (enabled ? "&enabled=true" : "&enabled=false"));
    node.settle();
    for (int i = 0; i < 2; ++i)
      CHECK(names_in(node.done(http_method::get, "/nacre/admin/services/unavailable"))
            == (enabled ? "" : "shop"));
  }
}

TEST_CASE("a service that is down stays unavailable while it has subscribers") {
  http_node node;
  const std::string instance = "/nacos/v1/ns/instance?ip=10.0.0.1&port=80&serviceName=";
  auto subscribe_for = [&](std::chrono::seconds time) {
    for (; time > 0s; time -= 10s) {
      for (auto name : {"down", "never", "resting"})
        node.subscribe(name, "10.9.9.9");
      node.advance(10s, 1s);
    }
  };
  auto check = [&](const std::string& listed, std::size_t outages) {
    CHECK(names_in(node.done(http_method::get, "/nacre/admin/services/unavailable")) == listed);
    CHECK(count_outages(*node.context) == outages);
  };
  node.done(post, instance + "resting&ephemeral=false");
  node.done(http_method::put, instance + "resting&ephemeral=false&enabled=false");
  for (auto name : {"down", "job"})
    node.done(post, instance + name);
  subscribe_for(20s);
  CHECK(count_outages(*node.context) == 1); // its instance is unhealthy
  subscribe_for(120s);
  check("down resting", 1);
  CHECK(names(node, "") == "resting");

  node.advance(120s, 1s);
  REQUIRE_FALSE(node.find("down"));
  check("resting", 0);
  subscribe_for(10s); // as if its subscribers had moved here
  check("down resting", 1);

  const std::string service = "/nacos/v1/ns/service?serviceName=";
  node.done(http_method::del, service + "down");
  check("resting", 0);
  for (auto name : {"down", "never"})
    CHECK(node.ask(http_method::del, service + name).status == 400);
}

TEST_CASE("a service is no outage if its last instance was taken offline and then stopped") {
  http_node node;
  const std::string instance = "/nacos/v1/ns/instance?serviceName=s&ip=10.0.0.1&port=";
  node.subscribe("s", "10.9.9.9");
  node.done(post, instance + "1");
  node.done(http_method::put, instance + "1&enabled=false");
  node.done(http_method::del, instance + "1");
  CHECK(count_outages(*node.context) == 0);
  for (auto method : {post, http_method::del})
    node.done(method, instance + "2");
  CHECK(count_outages(*node.context) == 1);

  node.done(post, instance + "1");
  CHECK_MESSAGE(count_outages(*node.context) == 1, "an offline instance hides no crash of another");
  node.done(http_method::del, instance + "1");

  auto& history = node.context->naming.history;
  for (int i = 0; history.had_instances(node.key("s")->view()); ++i)
    history.add(node.key(std::to_string(i)), {});
  CHECK_MESSAGE(count_outages(*node.context) == 1, "an outage outlasts its history");
}

TEST_SUITE_END();
