#include "tests/kit/check_reply.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <string>
#include <string_view>

TEST_SUITE_BEGIN("instances");

using namespace nacre;
using namespace nacre::test;

TEST_CASE("an invalid v1 registration gets the error text of Nacos (InstanceController)") {
  http_api node;
  const auto path = "/nacos/v1/ns/instance?";
  struct row {
    std::string_view query, text;
  };
  const row rows[] = {
    {"", "Param 'serviceName' is required."},
    {"serviceName=", "Param 'serviceName' is required."},
    {"port=80&serviceName=mi-38", "Param 'ip' is required."},
    {"ip=1.1.1.1&serviceName=s", "Param 'port' is required."},
    {"ip=1.1.1.1&port=80&serviceName=s&weight=abc", "For input string: \"abc\""},
    {"ip=1.1.1.1&port=80&serviceName=s&weight=-3",
     "instance format invalid: The weights range from 0.0 to 10000.0"},
    {"ip=1.1.1.1&port=80&serviceName=s&weight=10000.1",
     "instance format invalid: The weights range from 0.0 to 10000.0"},
    {"ip=1.1.1.1&port=80&serviceName=s&metadata=a", "metadata format incorrect:a"},
    {"ip=1.1.1.1&port=80&serviceName=s&metadata=%7Bbad", "metadata format incorrect:{bad"},
    {"ip=10.0.0.1&port=8080&serviceName=bc-23&clusterName=ok-1_2",
     "Instance 'clusterName' should be characters with only 0-9a-zA-Z-. (current: ok-1_2)"},
    {"ip=1.1.1.1&port=80&serviceName=s&metadata=preserved.heart.beat.timeout%3D1",
     "Instance 'heart beat interval' must less than 'heart beat timeout' and 'ip delete "
     "timeout'."},
  };
  for (auto& x : rows) {
    CAPTURE(x.query);
    check_text(node.post(path + std::string(x.query)), 400, x.text);
  }
  check_param_error(node.post("/nacos/v1/ns/instance?ip=1.1.1.1&port=80&serviceName=s&metadata=k%3D"
                              + std::string(1024, 'v')),
                    "Param 'Metadata' is illegal, the param length should not exceed 1024.");
}

TEST_CASE("invalid v2 requests get a result object with Nacos' code and text") {
  http_api node;
  const auto path = "/nacos/v2/ns/instance?";
  const auto missing = [](std::string_view name, std::string_view type) {
    return R"({"code":10000,"message":"parameter missing","data":"Required parameter ')"
           + std::string(name) + "' type " + std::string(type) + R"( is not present"})";
  };
  check_result(node.post(path + std::string("ip=10.0.0.1&port=80")), 400,
               missing("serviceName", "String"));
  check_result(node.post(path + std::string("serviceName=%20&ip=10.0.0.1&port=80")), 400,
               missing("serviceName", "String"));
  check_result(node.post(path + std::string("serviceName=s&port=80")), 400,
               missing("ip", "String"));
  check_result(node.post(path + std::string("serviceName=s&ip=1.1.1.1")), 400,
               missing("port", "Integer"));
  check_result(node.post(path + std::string("serviceName=s&ip=1.1.1.1&port=80&weight=-3")), 400,
               R"({"code":21001,"message":"weight error","data":"instance format invalid: The )"
               R"(weights range from 0.0 to 10000.0"})");
  check_result(node.post(path + std::string("serviceName=s&ip=1.1.1.1&port=80&metadata=x")), 400,
               R"({"code":21002,"message":"instance metadata error","data":"metadata format )"
               R"(incorrect:x"})");
  check_result(node.post(path + std::string("serviceName=s&ip=1.1.1.1&port=80&clusterName=a_b")),
               400,
               R"({"code":21004,"message":"instance error","data":"Instance 'clusterName' should )"
               R"(be characters with only 0-9a-zA-Z-. (current: a_b))"
               "\"}");
  check_result(node.get("/nacos/v2/ns/instance/list"), 400,
               R"({"code":10000,"message":"parameter missing","data":"Required request parameter )"
               R"('serviceName' for method parameter type String is not present"})");
  check_result(node.get("/nacos/v2/ns/instance?serviceName=s&ip=1.1.1.1&port=80"), 404,
               R"({"code":20004,"message":"resource not found","data":"no ips found for cluster )"
               R"(DEFAULT in service DEFAULT_GROUP@@s"})");
  check_result(node.get("/nacos/v2/ns/service?serviceName=s"), 400,
               R"({"code":21008,"message":"service not exist","data":"service not found, )"
               R"(namespace: public, serviceName: DEFAULT_GROUP@@s"})");
}

TEST_CASE("without a kind, deleting an instance removes the only one with this address") {
  for (std::string path : {"/nacos/v1/ns/instance", "/nacos/v2/ns/instance",
                           "/nacos/v3/client/ns/instance", "/nacos/v3/admin/ns/instance"})
    for (bool ephemeral : {true, false}) {
      CAPTURE(path);
      CAPTURE(ephemeral);
      http_node node;
      for (auto ip : {"10.0.0.1", "10.0.0.2"})
        node.register_instance("s", ip, {}, ephemeral);
      node.settle();
      auto remove = [&](const std::string& more) {
        node.done(http_method::del, path + "?serviceName=s&ip=10.0.0.1&port=80" + more);
        return node.find("s")->instances;
      };
      CHECK(remove(ephemeral ? "&ephemeral=false" : "&ephemeral=true") == 2);
      CHECK(remove("") == 1);
      CHECK(remove("") == 1);
    }
}

TEST_CASE("the list of a missing service has all fields and no hosts") {
  http_api node;
  const auto list = [](std::string_view clusters) {
    return R"({"name":"DEFAULT_GROUP@@none-13","groupName":"DEFAULT_GROUP","clusters":")"
           + std::string(clusters)
           + R"(","cacheMillis":10000,"hosts":[],"lastRefTime":1795219402626,"checksum":"",)"
             R"("allIPs":false,"reachProtectionThreshold":false,"valid":true})";
  };
  check_result(node.get("/nacos/v1/ns/instance/list?serviceName=none-13"), 200, list(""));
  check_result(node.get("/nacos/v1/ns/instance/list?serviceName=none-13&clusters=c1,c2&"
                        "healthyOnly=true&namespaceId=nons"),
               200, list("c1,c2"));
  check_text(node.get("/nacos/v1/ns/instance/list"), 400, "Param 'serviceName' is required.");
  check_result(node.get("/nacos/v2/ns/instance/list?serviceName=none-13"), 200,
               R"({"code":0,"message":"success","data":)" + list("") + "}");
  // Without an agent that supports pushes, this is an ordinary query.
  check_result(node.get("/nacos/v1/ns/instance/list?serviceName=none-13&clientIP=127.0.0.1&"
                        "udpPort=40000"),
               200, list(""));
}

TEST_CASE("every refused write gets exactly one response") {
  http_api node;
  struct row {
    std::string_view path;
    std::string_view methods; // pOst, pUt, Delete, pAtch
  };
  const row rows[] = {
    {"/nacos/v1/ns/instance", "OUDA"},
    {"/nacos/v1/ns/instance/metadata/batch", "UD"},
    {"/nacos/v1/ns/instance/beat", "U"},
    {"/nacos/v1/ns/service", "OUD"},
    {"/nacos/v1/ns/cluster", "U"},
    {"/nacos/v1/ns/health", "U"},
    {"/nacos/v1/ns/operator/switches", "U"},
    {"/nacos/v1/ns/operator/log", "U"},
    {"/nacos/v1/console/namespaces", "OUD"},
    {"/nacos/v2/ns/instance", "OUDA"},
    {"/nacos/v2/ns/instance/metadata/batch", "UD"},
    {"/nacos/v2/ns/instance/beat", "U"},
    {"/nacos/v2/ns/service", "OUD"},
    {"/nacos/v2/ns/health", "U"},
    {"/nacos/v2/ns/operator/switches", "U"},
    {"/nacos/v2/console/namespace", "UD"},
    {"/nacos/v3/client/ns/instance", "OD"},
    {"/nacos/v3/admin/ns/instance", "OUD"},
    {"/nacos/v3/admin/ns/instance/partial", "U"},
    {"/nacos/v3/admin/ns/instance/metadata/batch", "UD"},
    {"/nacos/v3/admin/ns/service", "OUD"},
    {"/nacos/v3/admin/ns/cluster", "U"},
    {"/nacos/v3/admin/ns/health/instance", "U"},
    {"/nacos/v3/admin/ns/ops/switches", "U"},
    {"/nacos/v3/admin/core/namespace", "OUD"},
  };
  for (auto& x : rows)
    for (auto letter : x.methods) {
      auto method = letter == 'O'   ? http_method::post
                    : letter == 'U' ? http_method::put
                    : letter == 'D' ? http_method::del
                                    : http_method::patch;
      CAPTURE(x.path);
      CAPTURE(letter);
      CHECK(node.ask(method, "M", x.path).status
            == 400); // `ask` checks that there is no second response
    }
}

TEST_CASE("the client list of v3 has all clusters, unless the request names some") {
  http_node node;
  const std::string path = "/nacos/v3/client/ns/instance";
  node.done(http_method::post, path + "?serviceName=s&ip=10.0.0.1&port=80&clusterName=east");
  auto lists_it = [&](const std::string& more) {
    auto list = node.done(http_method::get, path + "/list?serviceName=s" + more);
    return list.find("10.0.0.1") != list.npos;
  };
  CHECK(lists_it(""));
  CHECK(lists_it("&clusterName=east"));
  CHECK_FALSE(lists_it("&clusterName=DEFAULT"));
}

TEST_SUITE_END();
