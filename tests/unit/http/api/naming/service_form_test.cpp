#include "http/api/naming/service_form.hpp"

#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <string>

TEST_SUITE_BEGIN("service form");

using namespace nacre;
using namespace nacre::test;

TEST_CASE("each API version has its own spellings of booleans in the settings of a cluster") {
  http_node node;
  node.register_instance("s", "10.1.1.1");
  node.settle();
  auto uses_instance_port = [&](std::string version, std::string value) {
    node.done(http_method::put,
              "/nacos/" + version
                + "/ns/cluster?serviceName=s&clusterName=DEFAULT&checkPort=81&"
                  "healthChecker=%7B%22type%22:%22TCP%22%7D&useInstancePort4Check="
                + value);
    return body_of(node.get("/nacos/v3/admin/ns/service?serviceName=s"))
             .find(R"("useInstancePortForCheck":true)")
           != std::string::npos;
  };
  CHECK(uses_instance_port("v3/admin", "1"));
  CHECK_FALSE(uses_instance_port("v3/admin", "off"));
  CHECK(uses_instance_port("v1", "t")); // Nacos ConvertUtils.toBoolean
  CHECK_FALSE(uses_instance_port("v1", "1"));
}

TEST_CASE("the selector is decoded once more than other parameters (Nacos parseSelector)") {
  http_node node;
  // Only part of this selector is encoded twice.
  node.done(http_method::post,
            "/nacos/v1/ns/service?serviceName=part&selector="
            "%7B%22type%22:%22label%22,%22expression%22:%22CONSUMER.label.A%2520%253D%2520"
            "PROVIDER.label.A%2520%2526%2520CONSUMER.label.B%253DPROVIDER.label.B%22%7D");
  auto text = body_of(node.get("/nacos/v1/ns/service?serviceName=part"));
  CHECK(text.find(R"("labels":["A","B"])") != text.npos);
}

TEST_CASE("a service can be created with a selector that is encoded twice") {
  http_node node;
  CHECK(node.done(http_method::post, "/nacos/v1/ns/service?serviceName=s&selector="
                                     "%257B%2522type%2522%253A%2522none%2522%257D")
        == "ok");
}

TEST_SUITE_END();
