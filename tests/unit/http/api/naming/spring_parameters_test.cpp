#include "http/api/spring_parameters.hpp"

#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <string>

TEST_SUITE_BEGIN("spring parameters");

using namespace nacre;
using namespace nacre::test;

TEST_CASE("parameters that Spring converts accept all of its spellings") {
  http_node node;
  node.register_instance("s", "10.1.1.1");
  node.settle();
  const std::string list = "/nacos/v1/ns/catalog/services?pageNo=1&pageSize=9&withInstances=";
  for (auto yes : {"true", "TRUE", "on", "Yes", "1"})
    CHECK(node.done(http_method::get, list + yes).starts_with("["));
  for (auto no : {"false", "off", "no", "0", ""})
    CHECK(node.done(http_method::get, list + no).starts_with("{"));
  // With a typo in `debug`, a switch for one node would change the whole cluster.
  auto typo = node.ask(http_method::put,
                       "/nacos/v1/ns/operator/switches?entry=pushEnabled&value=true&debug=ture");
  CHECK(typo.status == 400);
  CHECK(body_of(typo) == "Invalid boolean value [ture]");
  CHECK(node
          .ask(http_method::put,
               "/nacos/v2/ns/operator/switches?entry=pushEnabled&value=true&debug=ture")
          .status
        == 400);
  auto state = node.done(http_method::get, "/nacos/v1/ns/operator/push/state?detail=1&reset=yes");
  CHECK(state.find(R"("detail":{)") != state.npos);
  CHECK(state.find(R"("reset":true)") != state.npos);
  for (auto metrics : {"/nacos/v1/ns/operator/metrics?onlyStatus=no",
                       "/nacos/v2/ns/operator/metrics?onlyStatus=0"})
    CHECK(node.done(http_method::get, metrics).find("serviceCount") != std::string::npos);
  CHECK(node
          .done(http_method::get,
                "/nacos/v1/ns/catalog/instances?serviceName=s&clusterName=DEFAULT&"
                "pageNo=%201&pageSize=0xA")
          .find("10.1.1.1")
        != std::string::npos);
}

TEST_SUITE_END();
