#include "http/api/naming/instance_patch.hpp"

#include "protocol/text/json_reader.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <string>

TEST_SUITE_BEGIN("instance patch");

using namespace nacre;
using namespace nacre::test;

namespace {

using enum http_method;

/// Weight, state and metadata of the instance at 10.1.1.1:80, such as `1 on {k=v;}`.
std::string state(http_node& node, const std::string& service) {
  auto text =
    body_of(node.get("/nacos/v3/admin/ns/instance?ip=10.1.1.1&port=80&serviceName=" + service));
  json_document document(text);
  auto x = document.root()["data"];
  auto weight = static_cast<int>(x["weight"].number().value_or(-1));
  auto result =
    std::to_string(weight) + (x["enabled"].boolean().value_or(false) ? " on {" : " off {");
  for (auto& [key, value] : x["metadata"].members())
    result.append(key).append("=").append(value.string().value_or("")).append(";");
  return result + '}';
}

} // namespace

TEST_CASE("a partial update keeps the metadata unless it contains new metadata") {
  struct form {
    http_method method;
    std::string target;
  };
  const form forms[] = {
    {patch, "/nacos/v1/ns/instance?enabled=true&serviceName="},
    {patch, "/nacos/v2/ns/instance?enabled=true&serviceName=DEFAULT_GROUP@@"},
    {put, "/nacos/v3/admin/ns/instance/partial?enabled=true&serviceName="},
  };
  for (auto& x : forms) {
    CAPTURE(x.target);
    http_node node;
    node.register_instance("p", "10.1.1.1");
    node.settle();
    auto update = [&](const std::string& fields) {
      node.done(x.method, x.target + "p&ip=10.1.1.1&port=80" + fields);
      return state(node, "p");
    };
    CHECK(update("&weight=2&metadata=zone%3Da") == "2 on {zone=a;}");
    CHECK(update("&weight=7&metadata=") == "7 on {zone=a;}");
    CHECK(update("&weight=8&metadata=null") == "8 on {zone=a;}");
    if (x.target.find("/v2/") == x.target.npos) // v2 requires the parameter
      CHECK(update("&weight=5") == "5 on {zone=a;}");
    CHECK(update("&weight=6&metadata=%7B%7D") == "6 on {}");
  }
}

TEST_CASE("changing only the weight keeps the metadata that the client registered") {
  http_node node;
  node.register_instance("p", "10.1.1.1", {{"zone", "a"}});
  node.settle();
  node.done(patch,
            "/nacos/v2/ns/instance?serviceName=DEFAULT_GROUP@@p&ip=10.1.1.1&port=80&weight=7&"
            "enabled=on&metadata=");
  CHECK(state(node, "p") == "7 on {zone=a;}");
  node.done(patch, "/nacos/v1/ns/instance?serviceName=p&ip=10.1.1.1&port=80&enabled=false");
  CHECK(state(node, "p") == "7 off {zone=a;}");
}

TEST_CASE("PATCH of v2 requires every parameter, and v1 and v2 refuse an invalid weight") {
  http_node node;
  node.register_instance("p", "10.1.1.1");
  node.settle();
  const std::string path = "/nacos/v2/ns/instance?serviceName=DEFAULT_GROUP@@p&ip=10.1.1.1&port=80";
  auto refusal = [&](const std::string& fields) {
    auto answer = node.ask(patch, path + fields);
    CHECK(answer.status == 400);
    return body_of(answer);
  };
  CHECK(refusal("&enabled=true&metadata=")
        == R"({"code":10000,"message":"parameter missing","data":"Required request parameter )"
           R"('weight' for method parameter type Double is not present"})");
  CHECK(refusal("&weight=1&enabled=true").find("'metadata'") != std::string::npos);
  CHECK(refusal("&weight=10001&enabled=true&metadata=").find("21001") != std::string::npos);
  CHECK(node.ask(patch, "/nacos/v1/ns/instance?serviceName=p&ip=10.1.1.1&port=80&weight=-5").status
        == 400);
  CHECK(state(node, "p") == "1 on {}");
}

TEST_SUITE_END();
