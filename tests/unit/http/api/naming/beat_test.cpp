#include "http/api/naming/beat.hpp"

#include "tests/kit/check_reply.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <string>
#include <string_view>

TEST_SUITE_BEGIN("beat");

using namespace nacre;
using namespace nacre::test;

TEST_CASE("a light heartbeat of an unknown instance gets code 20404 (Nacos InstanceController)") {
  http_api node;
  const auto unknown = R"({"clientBeatInterval":5000,"code":20404,"lightBeatEnabled":true})";
  check_result(node.put("/nacos/v1/ns/instance/beat?serviceName=s&ip=1.1.1.1&port=80"), 200,
               unknown);
  check_result(node.put("/nacos/v1/ns/instance/beat?serviceName=s&ip=1.1.1.1&port=80&beat="), 200,
               unknown);
  node.set_switch("clientBeatInterval", "7000");
  node.set_switch("lightBeatEnabled", "false");
  check_result(node.put("/nacos/v1/ns/instance/beat?serviceName=s"), 200,
               R"({"clientBeatInterval":7000,"code":20404,"lightBeatEnabled":false})");
  check_text(node.put("/nacos/v1/ns/instance/beat?ip=1.1.1.1&port=80"), 400,
             "Param 'serviceName' is required.");
  for (std::string_view beat : {"null", "[]", "%7Bbad", "%22x%22"}) {
    CAPTURE(beat);
    auto x = node.put("/nacos/v1/ns/instance/beat?serviceName=s&beat=" + std::string(beat));
    CHECK(x.status == 400); // Nacos answers with a 500 or not at all
    CHECK(body_of(x).starts_with("Param 'beat' is illegal"));
  }
  check_param_error(node.put("/nacos/v1/ns/instance/beat?serviceName=s&"
                             "beat=%7B%22port%22:70000%7D"),
                    "Param 'port' is illegal, the value should be between 0 and 65535.");
}

TEST_CASE("a heartbeat that only renews a lease is answered without any actor") {
  http_api node;
  auto service = make_service_ref({"public", "G", "s"});
  lease_ptr lease(make_lease(service, {"1.1.1.1", 80}, at(0)));
  node.context->naming.leases.insert(lease);
  const auto beat = "/nacos/v1/ns/instance/beat?serviceName=G@@s&ip=1.1.1.1&port=80";
  check_result(node.put(beat), 200,
               R"({"clientBeatInterval":5000,"code":10200,"lightBeatEnabled":true})");
  CHECK(lease->renewed.load() > steady_time{});
  // The client gets the interval that the instance's metadata sets.
  lease->set_terms({1'000, 3'000, 6'000});
  lease->own_interval = true;
  check_result(node.put(beat), 200,
               R"({"clientBeatInterval":1000,"code":10200,"lightBeatEnabled":true})");
  // The address in the heartbeat's JSON overrides the parameters.
  check_result(node.put("/nacos/v1/ns/instance/beat?serviceName=G@@s&ip=9.9.9.9&port=1&beat="
                        "%7B%22ip%22:%221.1.1.1%22,%22port%22:80,%22serviceName%22:%22other%22%7D"),
               200, R"({"clientBeatInterval":1000,"code":10200,"lightBeatEnabled":true})");
  // v2 sends no result object either, and requires the group in the name.
  check_result(node.put("/nacos/v2/ns/instance/beat?serviceName=G@@s&ip=1.1.1.1&port=80"), 200,
               R"({"clientBeatInterval":1000,"code":10200,"lightBeatEnabled":true})");
  check_result(node.put("/nacos/v2/ns/instance/beat?serviceName=s&ip=1.1.1.1&port=80"), 400,
               R"({"code":20002,"message":"parameter validate error","data":"Param 'serviceName' )"
               R"(is illegal, it should be format as 'groupName@@serviceName'"})");
}

TEST_SUITE_END();
