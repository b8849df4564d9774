#include "tests/kit/check_reply.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <string>

TEST_SUITE_BEGIN("clients");

using namespace nacre;
using namespace nacre::test;

TEST_CASE("in v3, the clients of a service are a flat list, and the services of a client are not") {
  http_node node;
  node.register_instance("s", "10.0.0.1");
  naming::subscribe(*node.context, node.key("s")->view(),
                    {"10.0.0.2", 5000, client_kind::ephemeral}, "", {"shop", "Test:v1"});
  node.settle();
  const std::string path = "/nacos/v3/admin/ns/client/";
  auto data = [&](const std::string& target) {
    auto text = node.done(http_method::get, path + target);
    return text.substr(text.find("\"data\":"));
  };
  const std::string publisher =
    R"({"clientId":"10.0.0.1:80#true","ip":"10.0.0.1","port":80,"clusterName":"DEFAULT"})";
  const std::string subscriber =
    R"({"clientId":"10.0.0.2:5000#true","appName":"shop","agent":"Test:v1",)"
    R"("address":"10.0.0.2:5000"})";
  CHECK(data("service/publisher/list?serviceName=s") == "\"data\":[" + publisher + "]}");
  CHECK(data("service/subscriber/list?serviceName=s") == "\"data\":[" + subscriber + "]}");
  const std::string service =
    R"("data":[{"namespaceId":"public","groupName":"DEFAULT_GROUP","serviceName":"s",)";
  CHECK(data("publish/list?clientId=10.0.0.1:80%23true")
        == service + R"("publisherInfo":)" + publisher + R"(,"subscriberInfo":null}]})");
  CHECK(data("subscribe/list?clientId=10.0.0.2:5000%23true")
        == service + R"("publisherInfo":null,"subscriberInfo":)" + subscriber + "}]}");
}

TEST_SUITE_END();
