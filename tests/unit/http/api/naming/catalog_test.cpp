#include "http/api/naming/catalog.hpp"

#include "actors/naming/service_table.hpp"
#include "protocol/text/json_reader.hpp"
#include "tests/kit/cpu_time.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <chrono>
#include <string>
#include <string_view>
#include <utility>

TEST_SUITE_BEGIN("catalog");

using namespace nacre;
using namespace nacre::test;

TEST_CASE("only the list without instances can hide empty services (Nacos CatalogController)") {
  http_node node;
  node.done(http_method::post, "/nacos/v1/ns/service?serviceName=empty");
  struct row {
    std::string path, ignore_empty;
  };
  for (auto& [given_path, ignore_empty] :
       {row{"/nacos/v1/ns/catalog/services", "&hasIpCount=true"},
        row{"/nacos/v3/admin/ns/service/list", "&ignoreEmptyService=true"}}) {
    auto& path = given_path;
    CAPTURE(path);
    auto shown = [&](const std::string& query) {
      return node.done(http_method::get, path + "?pageNo=1&pageSize=9" + query).find("\"empty\"")
             != std::string::npos;
    };
    CHECK(shown(""));
    CHECK_FALSE(shown(ignore_empty));
    CHECK(shown(ignore_empty + "&withInstances=true"));
  }
}

TEST_CASE("a cluster exists if it has instances, not because it has settings") {
  http_node node;
  node.done(http_method::post,
            "/nacos/v1/ns/instance?ip=10.1.1.1&port=80&serviceName=s&clusterName=east");
  node.done(http_method::put,
            "/nacos/v1/ns/cluster?serviceName=s&clusterName=west&checkPort=80&"
            "useInstancePort4Check=true&healthChecker=%7B%22type%22:%22NONE%22%7D");
  const std::string v1 =
    "/nacos/v1/ns/catalog/instances?serviceName=s&pageNo=1&pageSize=9&clusterName=";
  CHECK(node.get(v1 + "east").status == 200);
  CHECK(node.get(v1 + "west").status == 404);
  CHECK(body_of(node.get(v1 + "west")) == "cluster west is not found!");
  const std::string v3 = "/nacos/v3/admin/ns/instance/list?serviceName=s";
  CHECK(node.get(v3 + "&clusterName=west").status == 404);
  // Nacos would search the cluster DEFAULT and answer with a 404.
  CHECK(body_of(node.get(v3)).find("10.1.1.1") != std::string::npos);
}

TEST_CASE("a service with thousands of clusters is listed in linear time") {
  http_node node;
  node.register_instance("s", "10.0.0.1");
  node.settle();
  service_table table(node.find("s")->key, wall_at(1));
  instance_list instances;
  for (int i = 0; i < 20'000; ++i) {
    instance x;
    x.ip = "10.0." + std::to_string(i / 250) + '.' + std::to_string(i % 250);
    x.port = 80;
    x.cluster_name = i % 2 == 0 ? "even" : "c" + std::to_string(i);
    instances.push_back(std::move(x));
  }
  client_id client{"1_10.9.9.9_1", 0, client_kind::connection};
  table.publish(make_publication(make_lease(table.key(), client, node.now()), std::move(instances)),
                wall_at(2));
  node.context->naming.directory.publish(table.make_view());
  for (auto target : {"/nacos/v1/ns/catalog/services?pageNo=1&pageSize=9&withInstances=true",
                      "/nacos/v3/admin/ns/service/list?pageNo=1&pageSize=9&withInstances=true"}) {
    CAPTURE(target);
    auto began = test::cpu_time();
    auto text = node.done(http_method::get, target);
    // Visiting all instances once per cluster would take far longer.
    CHECK(test::cpu_time() - began < std::chrono::seconds(5));
    json_document document(text);
    auto root = document.root();
    auto v3 = root["data"]["pageItems"].elements();
    auto services = v3.empty() ? root.elements() : v3;
    REQUIRE(services.size() == 1);
    auto clusters = services[0]["clusterMap"];
    CHECK(clusters.members().size() == 10'001);
    CHECK(clusters["even"]["hosts"].elements().size() == 10'000);
    auto odd = clusters["c19999"]["hosts"].elements();
    REQUIRE(odd.size() == 1);
    CHECK(odd[0]["ip"].string().value_or("") == "10.0.79.249");
  }
}

TEST_CASE("a page of services with too many instances in total is refused") {
  http_node node;
  for (auto name : {"s1", "s2"}) {
    node.register_instance(name, "10.0.0.1");
    node.settle();
    auto claims_many = new service_view(*node.find(name));
    claims_many->instances = 100'001;
    node.context->naming.directory.publish(claims_many);
  }
  for (std::string list : {"/nacos/v1/ns/catalog/services?", "/nacos/v3/admin/ns/service/list?"}) {
    CAPTURE(list);
    CHECK(node.get(list + "pageNo=1&pageSize=2&withInstances=true").status == 400);
    CHECK(node.get(list + "pageNo=1&pageSize=1&withInstances=true").status == 200);
    CHECK(node.get(list + "pageNo=1&pageSize=2").status == 200);
  }
}

TEST_CASE("a page contains at most 10,000 instances") {
  http_node node;
  for (int i = 0; i <= 10'000; ++i)
    node.register_instance("s", "10.0." + std::to_string(i / 250) + '.' + std::to_string(i % 250));
  node.settle();
  for (std::string_view target :
       {"/nacos/v1/ns/catalog/instances?serviceName=s&clusterName=DEFAULT&pageNo=1&"
        "pageSize=2147483647",
        "/nacos/v2/ns/catalog/instances?serviceName=DEFAULT_GROUP@@s&pageNo=1&"
        "pageSize=2147483647"}) {
    CAPTURE(target);
    auto text = node.done(http_method::get, target);
    CHECK(text.find("\"count\":10001") != text.npos);
    std::size_t rows = 0;
    for (auto at = text.find("\"ip\":"); at != text.npos; at = text.find("\"ip\":", at + 1))
      ++rows;
    CHECK(rows == 10'000);
  }
}

TEST_SUITE_END();
