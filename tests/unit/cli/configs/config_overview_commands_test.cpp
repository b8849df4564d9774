#include <doctest/doctest.h>

#include "tests/kit/mock_node.hpp"

TEST_SUITE_BEGIN("cli");

using namespace nacre;
using namespace nacre::test;
using cli::exit_status;

namespace {

constexpr std::string_view clients_path =
  "/nacre/admin/configs?key=DEFAULT_GROUP%40%40app.yaml&namespaceId=public&node=all";

/// A node that gives this answer about the clients of `app.yaml`.
mock_node::answer_function clients_are(std::string json) {
  return [json = std::move(json)](std::string_view target) {
    return target == clients_path ? http_answer{200, json} : http_answer{404, "{}"};
  };
}

} // namespace

TEST_CASE("configs clients lists the clients of all nodes, first those with an old version") {
  mock_node node(clients_are(R"({"nodes":[
    {"node":"10.0.0.1:8848","status":200,"answer":{"exists":true,"listeners":[
      {"ip":"10.0.0.7","app":"shop","hasMd5":"b2","isCurrent":true,"grayVersion":"beta"}]}},
    {"node":"10.0.0.2:8848","status":200,"answer":{"exists":true,"listeners":[
      {"ip":"10.0.0.8","hasMd5":"","isCurrent":false,"grayVersion":""}]}}]})"));
  auto result = run_command(node, {"configs", "clients", "app.yaml"});
  CHECK(result.status == exit_status::success);
  CHECK(result.output
        == "CLIENT APPLICATION CURRENT VERSION MD5 NODE\n"
           "10.0.0.8 - no formal - 10.0.0.2:8848\n"
           "10.0.0.7 shop yes beta b2 10.0.0.1:8848\n");
}

TEST_CASE("configs clients reports that the clients of a node are missing") {
  mock_node node(clients_are(R"({"nodes":[
    {"node":"10.0.0.1:8848","status":200,"answer":{"exists":true,"listeners":[]}},
    {"node":"10.0.0.2:8848","error":"not connected"}]})"));
  CHECK(run_command(node, {"configs", "clients", "app.yaml"}).status == exit_status::unhealthy);
}

TEST_CASE("configs clients fails if no node knows the configuration") {
  mock_node node(clients_are(
    R"({"nodes":[{"node":"a","status":200,"answer":{"exists":false,"listeners":[]}}]})"));
  CHECK_THROWS_WITH_AS(run_command(node, {"configs", "clients", "app.yaml"}),
                       "there is no configuration 'app.yaml'", cli::failure);
}

TEST_CASE("configs compare lists only the configurations that differ") {
  mock_node node([](std::string_view target) -> http_answer {
    if (target != "/nacre/admin/configs/compare?from=production&to=staging&limit=10000")
      return {404, "{}"};
    return {200, R"({"configs":[
      {"groupName":"DEFAULT_GROUP","dataId":"a.yaml","state":"differs","from":{},"to":{}},
      {"groupName":"G","dataId":"b.yaml","state":"onlyFrom","from":{},"to":null},
      {"groupName":"G","dataId":"c.yaml","state":"onlyTo","from":null,"to":{}},
      {"groupName":"G","dataId":"d.yaml","state":"equal","from":{},"to":{}}]})"};
  });
  auto result = run_command(node, {"configs", "compare", "production", "staging"});
  CHECK(result.status == exit_status::unhealthy);
  CHECK(result.output
        == "CONFIG DIFFERENCE CHANGED IN FROM CHANGED IN TO\n"
           "a.yaml content - -\n"
           "G@@b.yaml only in production - -\n"
           "G@@c.yaml only in staging - -\n");
}

TEST_CASE("configs compare succeeds if there is no difference") {
  mock_node node([](std::string_view) {
    return http_answer{200, R"({"configs":[{"state":"equal","from":{},"to":{}}]})"};
  });
  auto result = run_command(node, {"configs", "compare", "production", "staging"});
  CHECK(result.status == exit_status::success);
  CHECK(result.output == "Both namespaces have the same configurations.\n");
}

TEST_CASE("configs compare reports a misspelled namespace") {
  mock_node node([](std::string_view target) -> http_answer {
    if (target.starts_with("/nacre/admin/configs/compare"))
      return {200, R"({"configs":[
        {"groupName":"G","dataId":"b.yaml","state":"onlyFrom","from":{},"to":null}]})"};
    if (target.starts_with("/nacos/v1/console/namespaces"))
      return {200, R"({"data":[{"namespace":"production"},{"namespace":"staging"}]})"};
    return {200, R"({"data":{"totalCount":0}})"};
  });
  CHECK_THROWS_WITH_AS(run_command(node, {"configs", "compare", "production", "stagign"}),
                       doctest::Contains("there is no namespace 'stagign'"), cli::failure);
}

TEST_SUITE_END();
