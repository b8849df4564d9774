#include "protocol/text/json_reader.hpp"
#include "tests/kit/node_with_users.hpp"

#include <doctest/doctest.h>

#include <string>
#include <vector>

TEST_SUITE_BEGIN("latest changes");

using namespace nacre;
using namespace nacre::test;

namespace {

using enum http_method;
const std::string path = "/nacre/admin/changes?";

/// Such as `offline shop 10.0.0.1:80, published app.yaml`.
std::string changes_in(const std::string& json) {
  json_document document(json);
  std::string result;
  for (auto& x : document.root()["changes"].elements()) {
    result += (result.empty() ? "" : ", ") + x["what"].scalar_text().value_or("") + ' '
              + x["name"].scalar_text().value_or("");
    if (auto instance = x["instance"].scalar_text())
      result += ' ' + *instance;
  }
  return result;
}

std::string changes(http_node& node, const std::string& query = "") {
  return changes_in(node.done(get, path + query));
}

/// A node where operators change services and configurations, one per second.
struct changed_node : http_node {
  void change(http_method method, const std::string& target, const std::string& from = "") {
    auto request = request_of(method, "M", target);
    if (!from.empty())
      request.remote_ip = from;
    CHECK(ask(request).status == 200);
    advance(1s);
  }

  changed_node() {
    for (auto ip : {"10.0.0.1", "10.0.0.2"}) {
      register_instance("shop", ip, {}, false);
      settle();
    }
    change(post, "/nacos/v1/cs/configs?group=G&dataId=app.yaml&content=one");
    change(put,
           overrides + "service=shop&instance=10.0.0.1:80&enabled=false&reason=new+disk&for=1h");
    change(post, "/nacos/v1/cs/configs?group=G&dataId=app.yaml&content=two", "10.0.0.1");
    change(put, overrides + "service=shop&instance=10.0.0.2:80&weight=5");
    change(del, "/nacos/v1/cs/configs?group=G&dataId=app.yaml");
    change(post, "/nacos/v1/ns/service?serviceName=cart&namespaceId=n1");
  }

  const std::string overrides = "/nacre/admin/overrides?";
};

} // namespace

TEST_CASE("changes of services and configurations are in one list, the newest first") {
  changed_node node;
  CHECK(changes(node)
        == "created cart, removed app.yaml, weight shop 10.0.0.2:80, published app.yaml, "
           "offline shop 10.0.0.1:80, created app.yaml");
  CHECK(changes(node, "limit=2") == "created cart, removed app.yaml");
  CHECK(changes(node, "namespaceId=n1") == "created cart");
  auto text = node.done(get, path + "limit=5");
  json_document document(text);
  auto all = document.root()["changes"].elements();
  REQUIRE(all.size() == 5);
  CHECK(all[1]["kind"].string() == "configuration");
  CHECK(all[1]["change"].number().value_or(0) > 0);
  CHECK(all[4]["kind"].string() == "service");
  CHECK(all[4]["by"].string() == "10.9.9.9");
  CHECK(all[4]["reason"].string() == "new disk");
  CHECK(all[4]["until"].number() == all[4]["at"].number().value() + 3'600'000);
  CHECK_FALSE(all[2]["reason"]);
}

TEST_CASE("an address selects changes of its instances, and those that were made from it") {
  changed_node node;
  CHECK(changes(node, "address=10.0.0.1") == "published app.yaml, offline shop 10.0.0.1:80");
  CHECK(changes(node, "address=10.0.0.2:80") == "weight shop 10.0.0.2:80");
  CHECK(changes(node, "address=10.0.0.3").empty());
}

TEST_CASE("a change of many instances names each of them") {
  http_node node;
  for (int i = 1; i <= 7; ++i)
    node.register_instance("shop", "10.0.0." + std::to_string(i));
  node.settle();
  std::vector<override_change> all;
  for (int i = 1; i <= 7; ++i)
    all.push_back({"10.0.0." + std::to_string(i) + ":80:DEFAULT", {1, false, {}}});
  request_change(*node.context, replicated::put_overrides{node.name("shop"), all}, "10.9.9.9");
  node.settle();
  auto found = changes(node);
  for (int i = 1; i <= 7; ++i)
    CHECK(found.find("offline shop 10.0.0." + std::to_string(i)) != found.npos);
}

TEST_CASE("a reason is shown only as long as its change applies") {
  changed_node node;
  node.change(put, node.overrides + "service=shop&instance=10.0.0.1:80&weight=3");
  auto text = node.done(get, path);
  CHECK(text.find("new disk") == text.npos);
  CHECK(text.find(R"("what":"offline")") != text.npos);
}

TEST_CASE("callers see only changes of what they may read") {
  node_with_users node({{"nacos", {}}, {"ann", {{"mine:*:*", "r"}}}});
  for (std::string space : {"mine", "other"}) {
    node.ask_as("nacos", post, "/nacos/v1/ns/service?serviceName=s&namespaceId=" + space);
    node.ask_as("nacos", post, "/nacos/v1/cs/configs?group=G&content=x&dataId=c&tenant=" + space);
  }
  auto mine = node.read_as("ann", path);
  CHECK(mine.find("mine") != mine.npos);
  CHECK(mine.find("other") == mine.npos);
  CHECK(mine.find(R"("by":"nacos@10.9.9.9")") != mine.npos);
  auto text = node.read_as("nacos", path);
  json_document all(text);
  CHECK(all.root()["changes"].size() == 4);
}

TEST_SUITE_END();
