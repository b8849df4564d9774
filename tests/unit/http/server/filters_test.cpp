#include "http/server/filters.hpp"

#include "tests/kit/check_reply.hpp"
#include "tests/kit/echo_api.hpp"

#include <doctest/doctest.h>

#include <string>
#include <string_view>

TEST_SUITE_BEGIN("filters");

using namespace nacre;
using namespace nacre::test;

TEST_CASE("the group comes from the service name or its own parameter (Nacos ServiceNameFilter)") {
  echo_api node;
  auto service = [&](std::string_view query) {
    auto text = body_of(node.get("/nacos/v1/ns/echo?" + std::string(query)));
    auto at = text.find("service=");
    return at == text.npos ? "none" : text.substr(at + 8);
  };
  CHECK(service("serviceName=s") == "DEFAULT_GROUP|s");
  CHECK(service("serviceName=s&groupName=G") == "G|s");
  CHECK(service("serviceName=s&groupName=") == "DEFAULT_GROUP|s");
  CHECK(service("serviceName=s&groupName=++") == "DEFAULT_GROUP|s");
  CHECK(service("serviceName=s&groupName=+G+") == "G|s");
  CHECK(service("serviceName=+s+") == "DEFAULT_GROUP|s");
  CHECK(service("serviceName=G%40%40s") == "G|s");
  CHECK(service("serviceName=G@@s&groupName=H") == "G|s"); // the parameter is ignored
  CHECK(service("groupName=G") == "none");
  CHECK(service("serviceName=") == "none");
}

TEST_CASE("service names with an empty group or name are refused") {
  echo_api node;
  const auto path = "/nacos/v1/ns/instance";
  auto refused = [&](std::string_view name) {
    return node.post("/nacos/v1/ns/instance?ip=10.0.0.1&port=8080&serviceName="
                     + std::string(name));
  };
  check_container_error(refused("@@x-25"), 400, "Bad Request",
                        "Service name filter error,caused: Param 'serviceName' is illegal, "
                        "groupName can't be empty;",
                        path);
  check_container_error(refused("g@@"), 400, "Bad Request",
                        "Service name filter error,caused: Param 'serviceName' is illegal, it "
                        "should be format as 'groupName@@serviceName';",
                        path);
  check_text(refused("%20"), 400,
             "Param 'serviceName' is illegal, it should be format as 'groupName@@serviceName'");
  // This filter runs before the route is searched.
  CHECK(node.get("/nacos/v1/ns/nosuch?serviceName=g@@").status == 400);
  CHECK(node.get("/nacos/v2/ns/echo?serviceName=g@@").status == 200);
}

TEST_CASE("v1 parameters are checked, with the error texts of Nacos (ParamCheckerFilter)") {
  echo_api node;
  struct row {
    std::string_view query, text;
  };
  const auto name = "Param 'serviceName' is illegal, illegal characters should not appear in the "
                    "param.";
  const auto group = "Param 'group' is illegal, illegal characters should not appear in the param.";
  const auto cluster = "Param 'cluster' is illegal, illegal characters should not appear in the "
                       "param.";
  const auto port = "Param 'port' is illegal, the value should be between 0 and 65535.";
  const row rows[] = {
    {"serviceName=bad%20name-25", name},
    {"serviceName=中文-25", name},
    {"serviceName=g@@a@@b", name}, // more than two parts
    {"serviceName=g@@@b", name},
    {"serviceName=s&groupName=a@@b", group},
    {"serviceName=s&groupName=a/b", group},
    {"serviceName=a/b@@s", group},
    {"serviceName=s&clusterName=a%20b", cluster},
    {"serviceName=s&clusterName=c/1", cluster},
    {"serviceName=s&cluster=c/1", cluster},
    {"serviceName=s&clusterName=a,b", cluster},
    {"serviceName=s&clusters=a,b%20", cluster},
    {"serviceName=s&port=abc", port},
    {"serviceName=s&port=-1", port},
    {"serviceName=s&port=70000", port},
    {"serviceName=s&port=%2080%20", port}, // the check doesn't trim
    {"serviceName=s&checkPort=65536", port},
    {"serviceName=s&ip=%201.1.1.1", "Param 'ip' is illegal, illegal characters should not appear "
                                    "in the param."},
    {"namespaceId=a.b", "Param 'namespaceId/tenant' is illegal, illegal characters should not "
                        "appear in the param."},
    {"namespaceName=a@b", "Param 'namespaceShowName' is illegal, illegal characters should not "
                          "appear in the param."},
  };
  for (auto& x : rows) {
    CAPTURE(x.query);
    check_param_error(node.get("/nacos/v1/ns/echo?" + std::string(x.query)), x.text);
  }
  check_param_error(node.get("/nacos/v1/ns/echo?serviceName=" + std::string(513, 'a')),
                    "Param 'serviceName' is illegal, the param length should not exceed 512.");
  for (std::string_view query :
       {"serviceName=a:b.c-d_e-25", "serviceName=s&clusters=a,b,", "serviceName=s&port=0",
        "serviceName=s&clusterName=ok-1_2", "serviceName=s&ip=host.name&namespaceId="}) {
    CAPTURE(query);
    CHECK(node.get("/nacos/v1/ns/echo?" + std::string(query)).status == 200);
  }
}

TEST_CASE("v2 parameters are checked in the same way and get the same errors") {
  echo_api node;
  check_param_error(node.post("/nacos/v2/ns/instance?serviceName=v2b-68&ip=10.0.0.1&port=abc"),
                    "Param 'port' is illegal, the value should be between 0 and 65535.");
  check_param_error(node.get("/nacos/v2/ns/instance/list?serviceName=s&clusterName=a,b%20c"),
                    "Param 'cluster' is illegal, illegal characters should not appear in the "
                    "param.");
  check_param_error(node.get("/nacos/v2/ns/echo?serviceName=a@@b@@c"),
                    "Param 'serviceName' is illegal, illegal characters should not appear in the "
                    "param.");
  check_param_error(node.get("/nacos/v2/console/namespace?namespaceId=" + std::string(65, 'a')),
                    "Param 'namespaceId/tenant' is illegal, the param length should not exceed "
                    "64.");
  // nacre's own paths have no such check.
  CHECK(node.get("/nacre/admin/echo?port=abc&serviceName=a%20b").status == 200);
}

TEST_CASE("the parameter check can be disabled (nacos.core.param.check.enabled)") {
  options opts;
  opts.limits.param_check_enabled = false;
  echo_api node(opts);
  CHECK(node.get("/nacos/v1/ns/echo?serviceName=bad%20name&port=abc").status == 200);
  CHECK(node.get("/nacos/v1/ns/echo?serviceName=g@@").status
        == 400); // not part of the parameter check
}

TEST_CASE("limited URLs get their status and an empty body (Nacos TrafficReviseFilter)") {
  echo_api node;
  node.set_switch("limitedUrlMap", "/nacos/v1/ns/echo?a=1:429,/nacos/v1/ns/client?null:503,"
                                   "/nacos/v1/ns/nosuch:404,/nacos/v2/ns/echo:503");
  auto x = node.get("/nacos/v1/ns/echo?a=1&b=2");
  CHECK(x.status == 429);
  CHECK(body_of(x) == "");
  CHECK(x.content_type == "");
  CHECK(node.get("/nacos/v1/ns/echo?a=10").status
        == 429); // the limit applies to a prefix of URI and query
  CHECK(node.get("/nacos/v1/ns/echo?b=2&a=1").status == 200);
  CHECK(node.get("/nacos/v1/ns/echo").status == 200);
  CHECK(node.get("/nacos/v1/ns/client").status == 503); // a missing query counts as `null`
  CHECK(node.get("/nacos/v1/ns/client?x").status == 200);
  CHECK(node.get("/nacos/v1/ns/nosuch?x").status == 404); // also for unknown paths
  CHECK(node.get("/nacos/v2/ns/echo").status == 200);     // only under /v1/ns
}

TEST_CASE("an overridden server status blocks reads, writes or both under /v1/ns") {
  struct row {
    std::string_view status;
    bool reads, writes;
  };
  const row rows[] = {
    {"UP", true, true},         {"READ_ONLY", true, false}, {"WRITE_ONLY", false, true},
    {"STARTING", false, false}, {"DOWN", false, false},     {"PAUSED", false, false},
    {"null", true, true},
  };
  for (auto& x : rows) {
    CAPTURE(x.status);
    echo_api node;
    node.set_switch("overriddenServerStatus", x.status);
    auto refusal = "server is " + std::string(x.status) + "now, please try again later!";
    auto check = [&](const reply& answer, bool passes) {
      CHECK(answer.status == (passes ? 200 : 503));
      if (!passes) {
        CHECK(body_of(answer) == refusal);
        CHECK(answer.content_type == "");
      }
    };
    check(node.get("/nacos/v1/ns/echo"), x.reads);
    for (auto method : {http_method::post, http_method::put, http_method::patch, http_method::del})
      check(node.ask(method, "M", "/nacos/v1/ns/echo"), x.writes);
    // Other paths stay available, so that operators can undo the setting.
    CHECK(node.post("/nacos/v2/ns/echo").status == 200);
    CHECK(node.post("/nacre/admin/echo").status == 405);
    // Nodes of a cluster are not blocked. Their agent starts with `Nacos-Server`.
    auto request = request_of(http_method::put, "PUT", "/nacos/v1/ns/echo");
    request.user_agent = "Nacos-Server:2.5.1";
    CHECK(node.ask(request).status == 200);
    request.user_agent = "x Nacos-Server:2.5.1";
    CHECK(node.ask(request).status == (x.writes ? 200 : 503));
    // The status is checked before the path.
    CHECK(node.get("/nacos/v1/ns/nosuch").status == (x.reads ? 501 : 503));
  }
}

TEST_CASE("/v1/ns is unavailable until the node is ready, unless an operator sets the status") {
  echo_api node;
  node.context->is_starting = true;
  auto x = node.get("/nacos/v1/ns/echo");
  CHECK(x.status == 503);
  CHECK(body_of(x).starts_with("server is STARTINGnow, detailed error message: "));
  CHECK(node.post("/nacos/v1/ns/echo").status == 503);
  CHECK(body_of(node.get("/nacos/v2/ns/operator/metrics")).find(R"("status":"STARTING")")
        != std::string::npos);
  CHECK(node.get("/nacos/v1/console/health/readiness").status == 500);
  CHECK(node.get("/nacos/v1/console/health/liveness").status == 200);
  node.set_switch("overriddenServerStatus", "UP"); // set by an operator
  CHECK(node.get("/nacos/v1/ns/echo").status == 200);
  node.set_switch("overriddenServerStatus", "null");
  CHECK(node.get("/nacos/v1/ns/echo").status == 503);
  node.context->is_starting = false;
  CHECK(node.get("/nacos/v1/ns/echo").status == 200);
}

TEST_SUITE_END();
