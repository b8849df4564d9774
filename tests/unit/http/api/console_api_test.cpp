// The console API for services, nodes and namespaces, which public tools use.
#include "protocol/text/json_reader.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <string>

TEST_SUITE_BEGIN("console API");

using namespace nacre;
using namespace nacre::test;

namespace {

using enum http_method;

const std::string console = "/nacos/v3/console/";
const std::string admin = "/nacos/v3/admin/";

struct node_with_shop : http_node {
  node_with_shop() {
    for (const std::string port : {"1", "2", "3"})
      done(post, admin + "ns/instance?serviceName=shop&ip=10.0.0.1&port=" + port);
  }

  std::string read(const std::string& target) { return done(http_method::get, target); }
};

} // namespace

TEST_CASE("the console API answers queries like the admin API") {
  node_with_shop node;
  for (const std::string call :
       {"ns/service?serviceName=shop", "ns/service/list", "ns/service/list?withInstances=true",
        "ns/service/subscribers?serviceName=shop", "ns/service/selector/types"})
    CHECK(node.read(console + call) == node.read(admin + call));
  CHECK(node.read(console + "core/cluster/nodes") == node.read(admin + "core/cluster/node/list"));
  CHECK(node.read(console + "core/cluster/nodes?keyword=none").ends_with(R"("data":[]})"));
}

TEST_CASE("the console API lists instances by page") {
  node_with_shop node;
  json_document answer(
    node.read(console + "ns/instance/list?serviceName=shop&pageNo=2&pageSize=2"));
  auto page = answer.root()["data"];
  CHECK(page["totalCount"].number() == 3);
  CHECK(page["pageNumber"].number() == 2);
  CHECK(page["pagesAvailable"].number() == 2);
  REQUIRE(page["pageItems"].size() == 1);
  CHECK(page["pageItems"].elements().front()["port"].number() == 3);
  CHECK(node.get(console + "ns/instance/list?serviceName=none").status == 404);
  CHECK(node.get(console + "ns/instance/list?serviceName=shop&pageNo=0").status == 400);
}

TEST_CASE("the console API changes services, clusters and instances") {
  node_with_shop node;
  auto has = [&](const std::string& call, const std::string& text) {
    return node.read(admin + call).find(text) != std::string::npos;
  };
  node.done(post, console + "ns/service?serviceName=new");
  node.done(put, console + "ns/service?serviceName=new&protectThreshold=0.5");
  CHECK(has("ns/service?serviceName=new", R"("protectThreshold":0.5)"));
  node.done(del, console + "ns/service?serviceName=new");
  CHECK_FALSE(has("ns/service/list", R"("new")"));

  node.done(put, console
                   + "ns/service/cluster?serviceName=shop&clusterName=DEFAULT&checkPort=81"
                     "&useInstancePort4Check=false&healthChecker=%7B%22type%22:%22NONE%22%7D");
  CHECK(has("ns/service?serviceName=shop", "NONE"));
  node.done(put, console + "ns/instance?serviceName=shop&ip=10.0.0.1&port=1&weight=7");
  CHECK(has("ns/instance/list?serviceName=shop", R"("weight":7)"));
  node.done(del, console + "ns/instance?serviceName=shop&ip=10.0.0.1&port=1");
  CHECK_FALSE(has("ns/instance/list?serviceName=shop", R"("port":1,)"));
}

TEST_CASE("the console API checks the id of a namespace, and makes one if there is none") {
  node_with_shop node;
  node.done(post, console + "core/namespace?namespaceName=first");
  auto all = node.context->naming.metadata.namespaces();
  REQUIRE(all.size() == 1);
  CHECK(all.front().id.size() == 36);
  node.done(post, console + "core/namespace?namespaceName=second&namespaceId=chosen");
  auto exists = console + "core/namespace/exist?customNamespaceId=";
  CHECK(node.read(exists + "chosen").ends_with(R"("data":true})"));
  CHECK(node.read(exists + "other").ends_with(R"("data":false})"));
  CHECK(node.read(exists).ends_with(R"("data":false})"));
}
