#include "protocol/text/json_reader.hpp"
#include "tests/kit/node_with_users.hpp"

#include <doctest/doctest.h>

#include <string>
#include <string_view>

TEST_SUITE_BEGIN("search");

using namespace nacre;
using namespace nacre::test;

namespace {

using enum http_method;
const std::string path = "/nacre/admin/search?text=";

/// The kinds and names in an answer, such as `service:shop address:10.0.0.1(2)`.
std::string found_in(const std::string& json) {
  json_document document(json);
  std::string result;
  for (auto& x : document.root()["found"].elements()) {
    auto kind = x["kind"].scalar_text().value_or("");
    auto name = kind == "configuration" ? "dataId"
                : kind == "address"     ? "address"
                : kind == "namespace"   ? "namespaceId"
                                        : "name";
    result += (result.empty() ? "" : " ") + kind + ':' + x[name].scalar_text().value_or("");
    if (kind == "address")
      result += '(' + x["services"].scalar_text().value_or("") + ')';
  }
  return result;
}

std::string found(http_node& node, const std::string& query) {
  return found_in(node.done(get, path + query));
}

void publish(http_node& node, const std::string& data_id, const std::string& more = "") {
  node.done(post, "/nacos/v1/cs/configs?group=G&content=x&dataId=" + data_id + more);
}

} // namespace

TEST_CASE("a search finds names of all kinds, first those that start with the text") {
  http_node node;
  node.register_instance("shop-orders", "10.0.0.1");
  node.register_instance("Orders", "10.0.0.1");
  node.settle();
  publish(node, "orders.yaml", "&type=yaml");
  node.done(post, "/nacos/v1/console/namespaces?customNamespaceId=n1&namespaceName=orders-test");
  auto text = node.done(get, path + "orders");
  CHECK(found_in(text)
        == "service:Orders configuration:orders.yaml namespace:n1 service:shop-orders");
  CHECK(text.starts_with(
    R"({"found":[{"kind":"service","namespaceId":"public","groupName":"DEFAULT_GROUP",)"
    R"("name":"Orders","instances":1},{"kind":"configuration","namespaceId":"public",)"
    R"("groupName":"G","dataId":"orders.yaml","type":"yaml"})"));
  CHECK(found(node, "DEFAULT_GROUP@@shop-o") == "service:shop-orders");
  CHECK(found(node, "orders&namespaceId=n1") == "namespace:n1");
  CHECK(found(node, "nothing").empty());
}

TEST_CASE("many matches of one kind leave room for the others") {
  http_node node;
  for (int i = 0; i < 20; ++i)
    node.register_instance("app" + std::to_string(i), "10.0.0.1");
  node.settle();
  publish(node, "app.yaml");
  publish(node, "my-app.yaml");
  CHECK(found(node, "app&limit=4")
        == "service:app0 service:app1 service:app10 configuration:app.yaml");
  CHECK(found(node, "app&limit=1") == "service:app0");
  auto all = found(node, "app&limit=100");
  CHECK(all.ends_with(" configuration:app.yaml configuration:my-app.yaml"));
}

TEST_CASE("a part of an IP address finds it, with the number of its services") {
  http_node node;
  node.register_instance("shop", "10.20.3.14");
  node.register_instance("cart", "10.20.3.14");
  node.register_instance("cart", "10.20.3.15");
  node.register_instance("cart", "110.20.3.1");
  node.settle();
  node.done(post, "/nacos/v1/ns/instance?serviceName=cart&ip=10.20.3.14&port=81");
  CHECK(found(node, "10.20.")
        == "address:10.20.3.14(2) address:10.20.3.15(1) address:110.20.3.1(1)");
  CHECK(found(node, "10.20.3.14:80") == "address:10.20.3.14(2)");
  CHECK(found(node, "3.15") == "address:10.20.3.15(1)");
  CHECK(found(node, "10.20.&limit=1").find(' ') == std::string::npos);
  CHECK(found(node, "14").empty()); // could be a part of any name
  node.done(post, "/nacos/v1/ns/instance?serviceName=cart&ip=2001:db8::1&port=81");
  CHECK(found(node, "2001:") == "address:2001:db8::1(1)");
}

TEST_CASE("an exact match comes first, however many names start with it") {
  http_node node;
  for (int i = 0; i < 5; ++i)
    node.register_instance("app" + std::to_string(i), "10.0.0.1" + std::to_string(i));
  node.register_instance("late", "10.0.0.1");
  node.settle();
  publish(node, "app");
  CHECK(found(node, "app&limit=1") == "configuration:app");
  CHECK(found(node, "10.0.0.1&limit=1") == "address:10.0.0.1(1)");
}

TEST_CASE("a search finds host names") {
  http_node node;
  node.register_instance("shop", "mysql-0.example.test");
  node.settle();
  for (const auto* text : {"mysql", "MySQL-0.example", "mysql-0.example.test:80"})
    CHECK(found(node, text) == "address:mysql-0.example.test(1)");
}

TEST_CASE("a search finds addresses and services that have expired") {
  using namespace std::chrono_literals;
  node_with_users node({{"nacos", {}}, {"bob", {{"n1:*:*", "r"}}}});
  node.register_instance("shop", "10.0.0.1");
  node.register_instance("shop", "10.0.0.2");
  node.advance(180s, 1s);
  REQUIRE_FALSE(node.find("shop"));
  node.register_instance("shop-new", "10.0.0.11");
  node.settle();
  auto text = [&](const std::string& x) { return node.read_as("nacos", path + x); };
  CHECK(found_in(text("10.0.0.1")) == "address:10.0.0.1(0) address:10.0.0.11(1)");
  CHECK(text("10.0.0.1:80&limit=1").ends_with(R"("10.0.0.1","services":0,"removed":true}]})"));
  CHECK(found_in(text("sho")) == "service:shop-new service:shop");
  for (const auto* x : {"10.0.0.1", "shop"})
    CHECK(found_in(node.read_as("bob", path + x)).empty());
}

TEST_CASE("callers find only what they may read") {
  node_with_users node({{"nacos", {}},
                        {"ann", {{"public:DEFAULT_GROUP:naming/shop", "r"}}},
                        {"bob", {{"n1:*:*", "r"}}}});
  node.register_instance("shop", "10.0.0.1");
  node.register_instance("shop-admin", "10.0.0.1");
  node.register_instance("cart", "10.0.0.2");
  node.settle();
  node.ask_as("nacos", post, "/nacos/v1/cs/configs?group=G&content=x&dataId=shop.yaml");
  auto found_by = [&](const std::string& user, const std::string& text) {
    return found_in(node.read_as(user, path + text));
  };
  CHECK(found_by("nacos", "shop") == "service:shop service:shop-admin configuration:shop.yaml");
  CHECK(found_by("ann", "shop") == "service:shop");
  CHECK(found_by("ann", "10.0.") == "address:10.0.0.1(1)");
  CHECK(found_by("ann", "public") == "namespace:public");
  CHECK(found_by("bob", "shop").empty());
  CHECK(found_by("bob", "10.0.").empty());
  CHECK(found_by("bob", "public").empty());
  node.ask_as("nacos", post, "/nacos/v1/cs/configs?tenant=n1&group=G&content=x&dataId=shop.json");
  CHECK(found_by("bob", "shop") == "configuration:shop.json");
  CHECK(found_by("nacos", "shop&namespaceId=n1") == "configuration:shop.json");
}

TEST_CASE("a search needs a text") {
  http_node node;
  CHECK(node.get("/nacre/admin/search").status == 400);
  CHECK(node.get(path + "+").status == 400);
}

TEST_SUITE_END();
