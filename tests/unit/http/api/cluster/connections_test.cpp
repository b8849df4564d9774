#include "actors/connections/connection_client.hpp"
#include "protocol/text/json_reader.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("connections");

using namespace nacre;
using namespace nacre::test;

namespace {

/// The link of a client that acknowledges nothing.
struct deaf_link final : connection_link {
  bool send(server_request) override { return true; }
  void close(std::string_view) override {}
};

/// A node with gRPC clients.
struct connected_node : http_node {
  ~connected_node() {
    for (auto& x : clients)
      end_connection(x, change_reason::connection_closed);
    settle();
  }

  connection_ptr connect(const std::string& ip, const std::string& app) {
    connection_info info;
    info.id = std::string(app == "bridge" ? bridge_prefix : "") + std::to_string(clients.size());
    info.client_ip = info.remote_ip = ip;
    info.app = app;
    info.client_version = "v2";
    info.uses_tls = ip == "10.0.0.2";
    auto x = std::make_shared<connection>(std::move(info), std::make_shared<deaf_link>(), now());
    REQUIRE(open_connection(sys, context, x) == connection_table::admission::admitted);
    settle();
    clients.push_back(x);
    return x;
  }

  std::vector<connection_ptr> clients;
};

} // namespace

TEST_CASE("connections of one address are listed with what they publish and subscribe to") {
  connected_node node;
  auto client = node.connect("10.0.0.1", "shop");
  node.connect("10.0.0.2", "cart");
  instance one;
  one.ip = "10.0.0.1";
  one.port = 80;
  caf::anon_send(client->actor.get(), publish_instances{node.key("shop"), {one}, nullptr});
  for (auto* name : {"pay", "cart"})
    caf::anon_send(client->actor.get(), subscribe_service{node.key(name), "", "", nullptr});
  node.settle();
  auto path = "/nacre/admin/connections";
  auto text = node.done(http_method::get, std::string(path) + "?ip=10.0.0.1");
  auto service = [](const std::string& name) {
    return R"({"namespaceId":"public","service":"DEFAULT_GROUP@@)" + name + "\"}";
  };
  CHECK(text.find(R"("silentMs":0,"publishes":[)" + service("shop") + R"(],"subscribes":[)"
                  + service("cart") + ',' + service("pay") + "]}]")
        != text.npos);
  CHECK(text.ends_with(R"("found":1})"));
  CHECK(node.done(http_method::get, std::string(path) + "?ip=10.0.0.3")
          .ends_with(R"("connections":[],"found":0})"));
  auto all = node.done(http_method::get, path);
  CHECK(all.ends_with(R"("found":2})"));
  CHECK(all.find("publishes") == all.npos);
  CHECK(all.find(R"("app":"shop","version":"v2","tls":false)") != all.npos);
  CHECK(all.find(R"("app":"cart","version":"v2","tls":true)") != all.npos);
}

TEST_CASE("clients are grouped by application, with those that have been silent for too long") {
  connected_node node;
  auto silent = node.connect("10.0.0.1", "shop");
  auto other = node.connect("10.0.0.2", "shop");
  auto alone = node.connect("10.0.0.3", "cart");
  node.advance(10s);
  auto groups = [&] { return node.done(http_method::get, "/nacre/admin/connections/groups"); };
  // SDKs can be silent for this long.
  CHECK(groups().find(R"("silent":0,"ips":["10.0.0.1","10.0.0.2"])") != std::string::npos);
  other->active = alone->active = node.now();
  node.advance(1s);
  CHECK(
    groups()
    == R"({"clients":3,"groups":[{"app":"shop","version":"v2","clients":2,"withoutTls":1,"silent":1,)"
       R"("ips":["10.0.0.1","10.0.0.2"]},{"app":"cart","version":"v2","clients":1,)"
       R"("withoutTls":1,"silent":0,)"
       R"("ips":["10.0.0.3"]}],"found":2})");
}

TEST_CASE("the client of a bridge is never silent") {
  connected_node node;
  node.connect("10.0.0.1", "bridge");
  node.advance(11s);
  auto groups = node.done(http_method::get, "/nacre/admin/connections/groups");
  CHECK(groups.find(R"("clients":1,"withoutTls":1,"silent":0)") != groups.npos);
}

TEST_CASE("an answer has at most 200 groups of clients, and 12 addresses of each") {
  connected_node node;
  for (int i = 0; i < 13; ++i)
    node.connect("10.0.1." + std::to_string(i), "large");
  for (int i = 0; i < 201; ++i)
    node.connect("10.0.0.1", "app" + std::to_string(i));
  auto text = node.done(http_method::get, "/nacre/admin/connections/groups");
  json_document document(text);
  auto groups = document.root()["groups"].elements();
  REQUIRE(groups.size() == 200);
  CHECK(groups[0]["clients"].number() == 13);
  CHECK(groups[0]["ips"].size() == 12);
  CHECK(document.root()["found"].number() == 202);
}

TEST_CASE("the loader API accepts valid requests (Nacos ServerLoaderController)") {
  http_api x;
  CHECK(body_of(x.get("/nacos/v2/core/loader/current")) == "{}");
  CHECK(body_of(x.get("/nacos/v2/core/loader/reloadCurrent?count=0")) == "success");
  CHECK(body_of(x.get("/nacos/v2/core/loader/reloadClient?connectionId=none")) == "success");
  CHECK(x.get("/nacos/v2/core/loader/reloadClient").status == 400);
  CHECK(x.get("/nacos/v2/core/loader/reloadCurrent?count=1&redirectAddress=x").status == 400);
}

TEST_CASE("v3 answers with results") {
  http_api x;
  auto done = R"({"code":0,"message":"success","data":null})";
  auto path = [](std::string_view call) {
    return "/nacos/v3/admin/core/loader/" + std::string(call);
  };
  CHECK(body_of(x.get(path("current"))) == R"({"code":0,"message":"success","data":{}})");
  CHECK(body_of(x.post(path("reloadCurrent?count=0"))) == done);
  CHECK(body_of(x.post(path("reloadClient?connectionId=none"))) == done);
  CHECK(body_of(x.post(path("smartReloadCluster"))) == done);
  CHECK(x.post(path("smartReloadCluster?loaderFactor=7")).status == 400);
}

TEST_CASE("both versions count the clients of the cluster") {
  http_api x;
  auto v2 = body_of(x.get("/nacos/v2/core/loader/cluster"));
  CHECK(v2.starts_with(R"({"detail":[{"address":"10.1.1.1:8848","metric":{"conCount":"0",)"));
  CHECK(v2.ends_with(R"("memberCount":1,"metricsCount":1,"completed":true,"max":0,"min":0,"avg":0,)"
                     R"("threshold":"0.000000","total":0})"));
  auto v3 = body_of(x.get("/nacos/v3/admin/core/loader/cluster"));
  CHECK(v3.find(R"({"address":"10.1.1.1:8848","sdkConCount":0,"conCount":0,)") != v3.npos);
}

TEST_CASE("the paths of core/ops show ids and change log levels") {
  http_api x;
  CHECK(body_of(x.get("/nacos/v3/admin/core/ops/ids")).find(R"("workerId":0)")
        != std::string::npos);
  auto set = [&](std::string_view body) {
    return x.send(http_method::put, "/nacos/v3/admin/core/ops/log", "application/json", body)
      .status;
  };
  CHECK(set(R"({"logName":"naming-main","logLevel":"info"})") == 200);
  CHECK(set(R"({"logName":"naming-main","logLevel":"loud"})") == 400);
  CHECK(set("{}") == 400);
  CHECK(x.put("/nacos/v3/admin/core/cluster/lookup").status == 501);
}

TEST_CASE("Nacos' API shows a connected client, also one without services") {
  connected_node node;
  node.connect("10.0.0.1", "shop");
  auto text = node.done(http_method::get, "/nacos/v3/admin/ns/client?clientId=0");
  CHECK(text.contains(R"({"clientId":"0","ephemeral":true,)"));
  CHECK(text.contains(R"("clientType":"connection","connectType":"GRPC","appName":"shop")"));
  CHECK(node.get("/nacos/v3/admin/ns/client?clientId=1").status == 404);
}

TEST_SUITE_END();
