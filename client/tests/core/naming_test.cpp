#include <doctest/doctest.h>

#include "core/virtual_client.hpp"

using namespace nacre;
using namespace nacre::sdk;

TEST_SUITE_BEGIN("services");

TEST_CASE("an instance is registered at the address that the server sees") {
  cluster servers;
  virtual_client client(servers);
  auto shop = client.add("shop", make_instance("", 8080));
  CHECK(!shop->last.is_registered);
  servers.pass(1s);
  CHECK(servers.registered("shop") == "127.0.0.1:8080");
  CHECK(shop->last.is_registered);
  CHECK(shop->last.confirmed == 1);
  CHECK(shop->last.current.address() == "127.0.0.1:8080");
  client.decide->registered().remove("shop", *shop);
  servers.pass(1s);
  CHECK(servers.registered("shop") == "");
  CHECK(!shop->last.is_registered);
}

TEST_CASE("several ports of a service are sent as one batch") {
  cluster servers;
  virtual_client client(servers);
  servers.pass(1s);
  auto first = client.add("shop", make_instance("10.1.0.1", 1));
  auto second = client.add("shop", make_instance("10.1.0.1", 2));
  auto third = client.add("shop", make_instance("10.1.0.1", 3));
  servers.pass(1s);
  CHECK(servers.registered("shop") == "10.1.0.1:1 10.1.0.1:2 10.1.0.1:3");
  CHECK(servers.data.requests["InstanceRequest"] == 1);
  CHECK(servers.data.requests["BatchInstanceRequest"] == 1);
  client.decide->registered().remove("shop", *second);
  servers.pass(1s);
  CHECK(servers.registered("shop") == "10.1.0.1:1 10.1.0.1:3");
  client.decide->registered().remove("shop", *first);
  servers.pass(1s);
  CHECK(servers.registered("shop") == "10.1.0.1:3");
  CHECK(third->last.is_registered);
}

TEST_CASE("updates within 100 ms are sent together") {
  cluster servers;
  virtual_client client(servers);
  auto shop = client.add("shop", make_instance("10.1.0.1"));
  servers.pass(1s);
  auto before = servers.data.requests["InstanceRequest"];
  for (int weight = 1; weight <= 50; ++weight) {
    auto changed = make_instance("10.1.0.1");
    changed.weight = weight;
    client.decide->registered().update("shop", *shop, changed);
    servers.pass(1ms);
  }
  servers.pass(1s);
  CHECK(servers.data.requests["InstanceRequest"] == before + 2);
  CHECK(servers.data.instances("DEFAULT_GROUP@@shop")[0].weight == 50);
  CHECK(shop->last.confirmed == 51);
}

TEST_CASE("the first registration of an address counts, until it ends") {
  cluster servers;
  virtual_client client(servers);
  auto first = client.add("shop", make_instance(""));
  auto second = client.add("shop", make_instance("127.0.0.1"));
  servers.pass(1s);
  CHECK(servers.registered("shop") == "127.0.0.1:80");
  CHECK(first->last.is_registered);
  CHECK(second->last.problem.code == error_code::invalid_argument);
  client.decide->registered().remove("shop", *first);
  servers.pass(1s);
  CHECK(servers.registered("shop") == "127.0.0.1:80");
  CHECK(second->last.is_registered);
  CHECK(!second->last.problem);
}

TEST_CASE("a registration that replaces another one is no duplicate") {
  cluster servers;
  virtual_client client(servers);
  auto first = client.add("shop", make_instance(""));
  servers.pass(1s);
  auto second = client.add("shop", make_instance(""));
  CHECK(!second->last.problem);
  client.decide->registered().remove("shop", *first);
  CHECK(!second->last.problem);
  servers.pass(1s);
  CHECK(second->last.is_registered);
  CHECK(servers.registered("shop") == "127.0.0.1:80");
}

TEST_CASE("servers without batches get a connection for each port") {
  cluster servers(1);
  servers.nodes.begin()->second.takes_batches = false;
  virtual_client client(servers);
  auto first = client.add("shop", make_instance("10.1.0.1", 1));
  auto second = client.add("shop", make_instance("10.1.0.1", 2));
  auto other = client.add("stock", make_instance("10.1.0.1", 3));
  servers.pass(10s);
  CHECK(servers.registered("shop") == "10.1.0.1:1 10.1.0.1:2");
  CHECK(servers.registered("stock") == "10.1.0.1:3");
  CHECK(servers.connections(cluster::address(1)) == 2);
  CHECK(servers.data.requests["BatchInstanceRequest"] == 0);
}

TEST_CASE("followers get the first list, even if it is empty, and then each change") {
  cluster servers;
  virtual_client client(servers);
  auto stock = client.follow("stock");
  CHECK(stock->addresses() == "none");
  servers.pass(1s);
  CHECK(stock->addresses() == "");
  CHECK(stock->is_current);
  servers.data.set_instances("DEFAULT_GROUP@@stock", {make_instance("10.1.0.1")});
  servers.pass(1s);
  CHECK(stock->addresses() == "10.1.0.1:80");
  CHECK(stock->lists.size() == 2);
  auto another = client.follow("stock");
  CHECK(another->addresses() == "10.1.0.1:80");
  client.decide->followed().remove("stock", *stock);
  client.decide->followed().remove("stock", *another);
  servers.pass(1s);
  servers.data.set_instances("DEFAULT_GROUP@@stock", {});
  servers.pass(10s);
  CHECK(stock->lists.size() == 2);
}

TEST_CASE("an empty list is doubted only if its server has never listed an instance") {
  cluster servers(1);
  servers.data.set_instances("DEFAULT_GROUP@@stock", {make_instance("10.1.0.1")});
  virtual_client client(servers);
  auto stock = client.follow("stock");
  servers.pass(1s);
  SUBCASE("the last instance has left") {
    servers.data.set_instances("DEFAULT_GROUP@@stock", {});
    servers.pass(1ms);
    CHECK(stock->addresses() == "");
  }
  SUBCASE("the server has restarted") {
    servers.stop(1);
    servers.data.set_instances("DEFAULT_GROUP@@stock", {});
    servers.start(1);
    servers.pass(12s);
    CHECK(stock->addresses() == "10.1.0.1:80");
    SUBCASE("and the instance returns") {
      servers.data.set_instances("DEFAULT_GROUP@@stock", {make_instance("10.1.0.1")});
      servers.pass(1min);
      CHECK(stock->lists.size() == 1);
    }
    SUBCASE("and it doesn't") {
      servers.pass(5s);
      CHECK(stock->addresses() == "");
    }
  }
}

TEST_CASE("a client can keep the last instances of a service forever") {
  cluster servers;
  servers.data.set_instances("DEFAULT_GROUP@@stock", {make_instance("10.1.0.1")});
  virtual_client client(servers, {.keeps_last_instances = true});
  auto stock = client.follow("stock");
  servers.pass(1s);
  servers.data.set_instances("DEFAULT_GROUP@@stock", {});
  servers.pass(10min);
  CHECK(stock->addresses() == "10.1.0.1:80");
}

TEST_CASE("lists continue after the clock of the server was set back") {
  cluster servers(1);
  auto& node = servers.nodes.begin()->second;
  node.distort = [](std::string& body) {
    if (auto time = body.find("\"lastRefTime\":"); time != body.npos)
      body.insert(time + 14, "900000");
  };
  virtual_client client(servers);
  auto stock = client.follow("stock");
  servers.pass(1s);
  node.distort = {};
  servers.data.set_instances("DEFAULT_GROUP@@stock", {make_instance("10.1.0.1")});
  servers.pass(1s);
  CHECK(stock->addresses() == "10.1.0.1:80");
}

TEST_CASE("lists are refreshed every three minutes, in case a push was lost") {
  cluster servers(1);
  virtual_client client(servers);
  auto stock = client.follow("stock");
  servers.pass(1s);
  servers.nodes.begin()->second.distort = [](std::string& body) { body = "{}"; };
  servers.data.set_instances("DEFAULT_GROUP@@stock", {make_instance("10.1.0.1")});
  servers.pass(1s);
  servers.nodes.begin()->second.distort = {};
  CHECK(stock->addresses() == "");
  servers.pass(4min);
  CHECK(stock->addresses() == "10.1.0.1:80");
}

TEST_SUITE_END();
