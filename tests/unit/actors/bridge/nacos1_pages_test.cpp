#include <doctest/doctest.h>

#include "actors/bridge/config_requests.hpp"
#include "actors/bridge/nacos_catalog.hpp"
#include "actors/bridge/nacos_inventory.hpp"

TEST_SUITE_BEGIN("pages of Nacos 1");

using namespace nacre;

namespace {

/// Answers as Nacos 1.4.8 does.
struct nacos1 {
  void operator()(const nacos_query_for& query,
                  const std::function<void(const nacos_page&)>& done) const {

    auto asked = query(nacos_api::v1);
    auto target = asked.path;
    for (auto& [key, value] : asked.parameters)
      target += (target.find('?') == target.npos ? '?' : '&') + key + '=' + value;
    auto known = pages.find(target);
    CAPTURE(target);
    REQUIRE(known != pages.end());
    done({"", 200, known->second, nacos_api::v1, asked.path});
  }

  std::map<std::string, std::string> pages;
};

} // namespace

TEST_CASE("names come from lists, because the list of all names lacks the groups") {
  nacos1 server;
  server.pages = {
    {"/v1/console/namespaces",
     R"({"code":200,"message":null,"data":[{"namespace":"","namespaceShowName":"public",)"
     R"("quota":200,"configCount":0,"type":0}]})"},
    {"/v1/ns/service/list?namespaceId=public&pageNo=1&pageSize=500&groupName=*",
     R"({"doms":["DEFAULT_GROUP@@shop","g1@@pay"],"count":2})"}};
  nacos_inventory found;
  read_all_service_names(server, {}, [&](nacos_inventory x) { found = std::move(x); });
  CHECK(found.problem == "");
  CHECK(found.namespaces.size() == 1);
  REQUIRE(found.services.size() == 2);
  CHECK(found.services[0]->full_name() == "public@@DEFAULT_GROUP@@shop");
  CHECK(found.services[1]->full_name() == "public@@g1@@pay");
}

TEST_CASE("the first page of instances has the number 0") {
  nacos1 server;
  server.pages = {
    {"/v1/ns/catalog/services?withInstances=true&namespaceId=public&pageNo=0&pageSize=500",
     R"([{"serviceName":"pay","groupName":"g1","clusterMap":{"DEFAULT":{"hosts":[{"valid":false,)"
     R"("metadata":{"a":"b"},"port":80,"ip":"10.2.0.4","weight":2.0,"enabled":false}]}},)"
     R"("metadata":{}}])"}};
  nacos_catalog found;
  read_catalog(server, {"public"}, [&](nacos_catalog x) { found = std::move(x); });
  CHECK(found.problem == "");
  REQUIRE(found.services.size() == 1);
  REQUIRE(found.services[0].hosts.size() == 1);
  auto& host = found.services[0].hosts[0];
  CHECK(host.id == "10.2.0.4:80:DEFAULT");
  CHECK(host.weight == 2);
  CHECK_FALSE(host.enabled);
  CHECK_FALSE(host.healthy);
}

TEST_CASE("names of configurations come from a search") {
  nacos_page page;
  page.api = nacos_api::v1;
  page.body =
    R"({"totalCount":1,"pageNumber":1,"pagesAvailable":1,"pageItems":[{"id":"1110055003042615296",)"
    R"("dataId":"a.yaml","group":"G","content":"x: 1","md5":null,"tenant":"","appName":"",)"
    R"("type":null}]})";
  std::vector<config_key> keys;
  CHECK(nacos::read_names(page, "public", keys) == page_end::last);
  REQUIRE(keys.size() == 1);
  CHECK(keys[0].text() == config_key{"public", "G", "a.yaml"}.text());
}

TEST_CASE("a page of another program is no empty list") {
  nacos1 server;
  server.pages = {{"/v1/console/namespaces", "<html>Please log in</html>"}};
  nacos_inventory found;
  read_all_service_names(server, {}, [&](nacos_inventory x) { found = std::move(x); });
  CHECK(found.problem == "/v1/console/namespaces returned something else than Nacos does");
}

TEST_CASE("a configuration with another spelling is not the one that was asked for") {
  nacos_page page{"", 200, R"({"dataId":"app.yaml","group":"G","content":"x"})"};
  CHECK(nacos::read_config(page, {"public", "G", "app.yaml"}).found);
  CHECK(nacos::read_config(page, {"public", "G", "App.yaml"}).problem.ends_with("ignores case"));
}

TEST_SUITE_END();
