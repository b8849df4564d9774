#include "http/api/naming/service_lookup.hpp"

#include "tests/kit/check_reply.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <functional>
#include <memory>
#include <string>
#include <string_view>

TEST_SUITE_BEGIN("service lookup");

using namespace nacre;
using namespace nacre::test;

TEST_CASE("v1 queries for services and instances that don't exist") {
  http_api node;
  check_text(node.get("/nacos/v1/ns/instance?serviceName=s&ip=1.1.1.1&port=80"), 404,
             "no ips found for cluster DEFAULT in service DEFAULT_GROUP@@s");
  check_text(node.put("/nacos/v1/ns/instance?serviceName=s&ip=1.1.1.1&port=80"), 400,
             "service not found, namespace: public, service: Service{namespace='public', "
             "group='DEFAULT_GROUP', name='s', ephemeral=true, revision=0}");
  check_text(node.get("/nacos/v1/ns/service?serviceName=s&namespaceId=n"), 400,
             "service not found, namespace: n, serviceName: DEFAULT_GROUP@@s");
  check_text(node.get("/nacos/v1/ns/service/list?pageSize=1"), 400, "Param 'pageNo' is required.");
  check_text(node.get("/nacos/v1/ns/service/list"), 400, "Param 'pageNo' is required.");
  check_text(node.get("/nacos/v1/ns/catalog/service?serviceName=g@@s"), 404,
             "service g@@s is not found!");
  check_result(node.get("/nacos/v1/ns/service/list?pageNo=1&pageSize=10"), 200,
               R"({"count":0,"doms":[]})");
  check_result(node.get("/nacos/v1/ns/instance/statuses?key=g@@s"), 200, R"({"ips":[]})");
  check_text(node.get("/nacos/v1/ns/instance/statuses?key=s"), 400,
             "Param 'serviceName' is illegal, it should be format as 'groupName@@serviceName'");
  check_result(node.get("/nacos/v1/ns/operator/metrics"), 200, R"({"status":"UP"})");
  check_result(node.get("/nacos/v1/ns/operator/distro/client?ip=1.1.1.1&port=80"), 200,
               R"({"responsibleServer":"10.1.1.1:8848"})");
}

TEST_CASE("reads of one service run in the background if it is large") {
  node_fixture node;
  int aside = 0;
  api_environment environment{node.context, "10.1.1.1"};
  environment.queues = [&](queue_kind, const std::string&, const queued_job&) {
    ++aside;
    return outcome{};
  };
  router routes(environment);
  auto goes_aside = [&](std::string_view target) {
    aside = 0;
    auto answer =
      routes.handle(request_of(http_method::get, "GET", target), std::make_shared<keeping_sink>());
    CHECK((aside == 1) == !answer);
    return aside == 1;
  };
  auto register_some = [&](int from, int to) {
    for (int i = from; i < to; ++i)
      node.register_instance("s",
                             "10.0." + std::to_string(i / 250) + '.' + std::to_string(i % 250));
    node.settle();
  };
  const std::string_view targets[] = {
    "/nacos/v1/ns/service?serviceName=s",
    "/nacos/v1/ns/catalog/service?serviceName=s",
    "/nacos/v1/ns/catalog/instances?serviceName=s&clusterName=c&pageNo=1&pageSize=1",
    "/nacos/v2/ns/service?serviceName=s",
    "/nacos/v2/ns/catalog/instances?serviceName=DEFAULT_GROUP@@s&pageNo=1&pageSize=1",
    "/nacos/v2/ns/client/service/publisher/list?serviceName=s",
    "/nacos/v2/ns/client/service/subscriber/list?serviceName=s",
    "/nacos/v3/admin/ns/service?serviceName=s",
    "/nacos/v3/admin/ns/instance/list?serviceName=s",
    "/nacos/v3/admin/ns/client/service/publisher/list?serviceName=s",
  };
  register_some(0, 1'000);
  for (auto target : targets) {
    CAPTURE(target);
    CHECK_FALSE(goes_aside(target));
  }
  register_some(1'000, 1'001);
  for (auto target : targets) {
    CAPTURE(target);
    CHECK(goes_aside(target));
  }
  CHECK_FALSE(goes_aside("/nacos/v1/ns/service")); // refused immediately: the name is missing
  CHECK_FALSE(goes_aside("/nacos/v1/console/namespaces"));
  // Clients check the node's status with this request, so it must not wait.
  CHECK_FALSE(goes_aside("/nacos/v1/ns/operator/metrics"));
  CHECK(goes_aside("/nacos/v1/ns/operator/metrics?onlyStatus=false"));
  CHECK(goes_aside("/nacre/admin/cluster/diff?service=s"));
}

TEST_SUITE_END();
