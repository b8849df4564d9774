#include "tests/kit/check_reply.hpp"
#include "tests/kit/node_with_users.hpp"

#include <doctest/doctest.h>

#include <string>

TEST_SUITE_BEGIN("namespaces");

using namespace nacre;
using namespace nacre::test;

TEST_CASE("the list of namespaces contains the stored ones and always the public one") {
  http_api node;
  node.context->naming.metadata.set_namespace({"n1", "first", "desc"});
  for (std::string id : {"public", "n1"})
    node.context->configs.table.set({id, "g", "a"}, std::make_shared<config_entry>());
  node.context->configs.table.set({"n1", "g", "b"}, std::make_shared<config_entry>());
  CHECK(body_of(node.get("/nacos/v1/console/namespaces"))
        == R"({"code":200,"message":null,"data":[{"namespace":"","namespaceShowName":"public",)"
           R"("namespaceDesc":"Default Namespace","quota":200,"configCount":1,"type":0},)"
           R"({"namespace":"n1","namespaceShowName":"first","namespaceDesc":"desc","quota":200,)"
           R"("configCount":2,"type":2}]})");
  check_result(node.get("/nacos/v2/console/namespace?namespaceId=none"), 404,
               R"({"code":22001,"message":"namespace not exist","data":"namespaceId [ none ] not )"
               R"(exist"})");
  CHECK(node.get("/nacos/v2/console/namespace?namespaceId=n1").status == 200);
}

TEST_CASE("an empty namespace name is refused like any other invalid name") {
  http_node node;
  const std::string v1 = "/nacos/v1/console/namespaces?customNamespaceId=n&namespaceName";
  CHECK(node.done(http_method::post, v1 + "=") == "false");
  CHECK(node.ask(http_method::post, "/nacos/v1/console/namespaces?customNamespaceId=n").status
        == 400);
  auto v2 = node.ask(http_method::post, "/nacos/v2/console/namespace?namespaceId=n&namespaceName=");
  CHECK(v2.status == 400);
  CHECK(body_of(v2).find("22000") != std::string::npos);
  CHECK(node.done(http_method::post, v1 + "=x") == "true");
  // For a missing namespace, Nacos answers `true` although it changes nothing.
  CHECK(
    node.done(http_method::put, "/nacos/v1/console/namespaces?namespace=none&namespaceShowName=x")
    == "false");
}

TEST_CASE("no other namespace can have a name of the public one") {
  http_node node;
  const std::string v1 = "/nacos/v1/console/namespaces";
  auto before = node.done(http_method::get, v1);
  for (std::string id : {"public", "Public", "PUBLIC", "null"}) {
    CAPTURE(id);
    auto form = "?customNamespaceId=" + id + "&namespaceName=x";
    CHECK(node.done(http_method::get, v1 + "?checkNamespaceIdExist=true&customNamespaceId=" + id)
          == "true");
    CHECK(node.done(http_method::post, v1 + form) == "false");
    for (std::string path : {"/v2/console/namespace", "/v3/admin/core/namespace"}) {
      auto refused = node.ask(http_method::post, "/nacos" + path + form);
      CHECK(refused.status != 200);
      CHECK(body_of(refused).find("is existed") != std::string::npos);
    }
  }
  CHECK(node.done(http_method::get, v1) == before);
  CHECK(node.done(http_method::get, v1 + "?checkNamespaceIdExist=true") == "false");
}

TEST_CASE("callers see the namespaces in which they may read something, with its number") {
  node_with_users node({{"nacos", {}},
                        {"ann", {{"n1:*:*", "r"}}},
                        {"bob", {{"*:G:naming/shop*", "r"}, {"used:*:config/*", "w"}}}});
  const std::string path = "/nacre/admin/namespaces";
  node.context->naming.metadata.set_namespace({"n1", "first", "desc"});
  for (std::string name : {"shop", "shop-admin", "cart"})
    node.ask_as("nacos", http_method::post,
                "/nacos/v1/ns/service?groupName=G&namespaceId=used&serviceName=" + name);
  node.ask_as("nacos", http_method::post,
              "/nacos/v1/cs/configs?group=G&dataId=app&content=x&tenant=used");
  const std::string n1 =
    R"({"namespaceId":"n1","name":"first","description":"desc","services":0,"configurations":0,)"
    R"("drafts":0,"version":"7c3cb315a3b6"})";
  CHECK(node.read_as("nacos", path)
        == R"({"namespaces":[{"namespaceId":"public","name":"public","description":"",)"
           R"("services":0,"configurations":0,"drafts":0,"version":"none"},)"
             + n1
             + R"(,{"namespaceId":"used","name":"used","description":"","services":3,)"
               R"("configurations":1,"drafts":0,"version":"none"}]})");
  CHECK(node.read_as("ann", path) == R"({"namespaces":[)" + n1 + "]}");
  CHECK(node.read_as("bob", path)
        == R"({"namespaces":[{"namespaceId":"used","name":"used","description":"","services":2,)"
           R"("configurations":0,"drafts":0,"version":"none"}]})");
}

TEST_SUITE_END();
