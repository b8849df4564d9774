#include <doctest/doctest.h>

#include <algorithm>

#include "core/virtual_client.hpp"

using namespace nacre;
using namespace nacre::sdk;

// What happens when something fails.
TEST_SUITE_BEGIN("failures");

namespace {

const std::string stock_name = "DEFAULT_GROUP@@stock";

/// A client that registers, follows and watches something.
struct busy_client : virtual_client {
  explicit busy_client(memory_network& servers, sdk::settings settings = {},
                       copies* copies = nullptr)
    : virtual_client(servers, settings, copies),
      stock(follow("stock")),
      shop(add("shop", make_instance("10.1.0.1"))),
      text(watch("a.yaml")) {}

  std::shared_ptr<seen_list> stock;
  std::shared_ptr<seen_registration> shop;
  std::shared_ptr<seen_config> text;
};

} // namespace

TEST_CASE("after an hour without servers, everything returns within seconds") {
  cluster servers;
  servers.data.set_instances(stock_name, {make_instance("10.2.0.1")});
  busy_client client(servers);
  servers.pass(1s);
  CHECK(client.status.is_connected);
  auto lost_at = servers.now();
  servers.stop_all();
  servers.pass(1h);
  CHECK(servers.registered("shop") == "");
  CHECK(!client.status.is_connected);
  CHECK(client.status.since - lost_at < 1s);
  CHECK(client.status.problem.code == error_code::unavailable);
  CHECK(!client.stock->is_current);
  CHECK(!client.text->is_current);
  CHECK(!client.shop->last.is_registered);
  CHECK(client.stock->addresses() == "10.2.0.1:80");
  CHECK(client.stock->lists.size() == 1);
  CHECK(client.count_logs(log_level::warning) >= 59);
  CHECK(client.count_logs(log_level::warning) <= 61);
  servers.data.set_instances(stock_name, {make_instance("10.2.0.2")});
  servers.start_all();
  servers.pass(6s);
  CHECK(client.status.is_connected);
  CHECK(servers.registered("shop") == "10.1.0.1:80");
  CHECK(client.shop->last.is_registered);
  CHECK(client.stock->addresses() == "10.2.0.2:80");
  CHECK(client.stock->is_current);
  CHECK(client.text->is_current);
}

TEST_CASE("if one server stops, the next one is used within half a second") {
  cluster servers;
  busy_client client(servers);
  servers.pass(1s);
  for (int i = 1; i <= 3; ++i)
    if (servers.connections(cluster::address(i)))
      servers.stop(i);
  CHECK(servers.registered("shop") == "");
  servers.pass(500ms);
  CHECK(client.status.is_connected);
  CHECK(servers.registered("shop") == "10.1.0.1:80");
}

TEST_CASE("a client may be destroyed while its connections are closing") {
  cluster servers;
  virtual_client client(servers);
  auto stock = client.follow("stock");
  auto text = client.watch("a.yaml");
  servers.pass(1s);
  CHECK(stock->is_current);
  client.decide->close([] {});
  client.decide.reset(); // with AddressSanitizer, a connection that ends too late is noticed
  CHECK(!stock->is_current);
  CHECK(!text->is_current);
}

TEST_CASE("without servers at the start, copies on disk are used after a while") {
  copies_in_memory disk;
  cluster servers;
  servers.data.set_instances(stock_name, {make_instance("10.2.0.1")});
  servers.data.set_config("a.yaml", {"x: 1", "yaml", {}, {}});
  {
    busy_client client(servers, {}, &disk);
    servers.pass(2s);
  }
  servers.stop_all();
  busy_client client(servers, {}, &disk);
  servers.pass(2900ms);
  CHECK(client.stock->addresses() == "none");
  servers.pass(200ms);
  CHECK(client.stock->addresses() == "10.2.0.1:80");
  CHECK(client.text->contents == std::vector<std::string>{"x: 1"});
  CHECK(!client.stock->is_current);
  disk.texts["config b.yaml"] = disk.texts["config a.yaml"];
  auto next = client.watch("b.yaml");
  servers.pass(1ms);
  CHECK(next->contents == std::vector<std::string>{"x: 1"}); // the client has waited already

  servers.data.set_config("a.yaml", {"x: 2", "yaml", {}, {}});
  servers.data.set_instances(stock_name, {make_instance("10.2.0.2")});
  servers.start_all();
  servers.pass(6s);
  CHECK(client.stock->addresses() == "10.2.0.2:80");
  CHECK(client.text->contents == std::vector<std::string>{"x: 1", "x: 2"});
}

TEST_CASE("callers who can't wait get copies earlier") {
  copies_in_memory disk;
  cluster servers;
  servers.data.set_instances(stock_name, {make_instance("10.2.0.1")});
  {
    busy_client client(servers, {}, &disk);
    servers.pass(2s);
  }
  servers.stop_all();
  busy_client client(servers, {}, &disk);
  client.decide->followed().use_copy_within("stock", 100ms);
  servers.pass(150ms);
  CHECK(client.stock->addresses() == "10.2.0.1:80");
}

TEST_CASE("a client leaves its server when asked, without a gap") {
  cluster servers;
  busy_client client(servers);
  servers.pass(1s);
  auto first = client.status.server;
  auto is_missing = false;
  for (auto& [address, node] : servers.nodes)
    node.delay = [&] {
      is_missing = is_missing || servers.registered("shop").empty();
      return 5ms;
    };
  SUBCASE("to any other server") {
    servers.move_clients(first, "");
    servers.pass(2s);
    CHECK(client.status.server != first);
  }
  SUBCASE("to the recommended one, with the port from the own list") {
    auto other = first == cluster::address(1) ? 2 : 1;
    servers.move_clients(first, "10.0.0." + std::to_string(other) + ":9999");
    servers.pass(2s);
    CHECK(client.status.server == cluster::address(other));
  }
  SUBCASE("to any other server, if the recommended one is unknown") {
    servers.move_clients(first, "10.9.9.9:8848");
    servers.pass(2s);
    CHECK(client.status.server != first);
  }
  SUBCASE("because its address was removed from the list") {
    servers.nodes[first].is_listed = false;
    servers.pass(10s);
    CHECK(client.status.server != first);
  }
  CHECK(!is_missing);
  CHECK(client.status.is_connected);
  CHECK(servers.connections(first) == 0);
  CHECK(servers.registered("shop") == "10.1.0.1:80");
  servers.data.set_instances(stock_name, {make_instance("10.2.0.1")});
  servers.pass(1s);
  CHECK(client.stock->addresses() == "10.2.0.1:80");
}

TEST_CASE("a client stays if no other server accepts it") {
  cluster servers;
  busy_client client(servers);
  servers.pass(1s);
  auto first = client.status.server;
  for (auto& [address, node] : servers.nodes)
    if (address != first)
      node.refuses = {error_code::unavailable, "down"};
  servers.move_clients(first, "");
  servers.pass(1min);
  CHECK(client.status.is_connected);
  CHECK(client.status.server == first);
  CHECK(servers.registered("shop") == "10.1.0.1:80");
  // The next request to leave is followed.
  servers.start_all();
  servers.move_clients(first, "");
  servers.pass(2s);
  CHECK(client.status.server != first);
}

TEST_CASE("a refused connection is tried again, soon at first") {
  cluster servers;
  for (auto& [address, node] : servers.nodes)
    node.refuses = {error_code::access_denied, "unknown user"};
  busy_client client(servers);
  error first, second;
  client.decide->remove("a.yaml", [&](error x) { first = std::move(x); });
  servers.pass(1ms);
  client.decide->remove("a.yaml", [&](error x) { second = std::move(x); });
  CHECK(!second);
  servers.pass(1ms);
  CHECK(first.code == error_code::access_denied);
  CHECK(second.code == error_code::access_denied);
  servers.pass(3s);
  CHECK(client.status.problem.code == error_code::access_denied);
  servers.start_all();
  CHECK(!client.status.is_connected);
  servers.pass(7s);
  CHECK(client.status.is_connected);
}

TEST_CASE("a refused registration affects nothing else, and is tried again") {
  cluster servers;
  busy_client client(servers);
  servers.pass(1s);
  for (auto& [address, node] : servers.nodes)
    node.fails = {error_code::access_denied, "no permission"};
  auto other = client.add("other", make_instance("10.1.0.1"));
  servers.pass(1s);
  CHECK(other->last.problem.code == error_code::access_denied);
  CHECK(!other->last.is_registered);
  CHECK(client.shop->last.is_registered);
  CHECK(client.status.is_connected);
  auto warnings = client.count_logs(log_level::warning);
  servers.pass(1h);
  // Two more for the list and the configuration, when they are refreshed.
  CHECK(client.count_logs(log_level::warning) <= warnings + 2);
  for (auto& [address, node] : servers.nodes)
    node.fails = {};
  servers.pass(1min);
  CHECK(other->last.is_registered);
  CHECK(!other->last.problem);
}

TEST_CASE("a silent server is left after two unanswered health checks") {
  cluster servers(2);
  busy_client client(servers);
  servers.pass(1s);
  auto first = client.status.server;
  servers.nodes[first].is_silent = true;
  servers.pass(10s);
  CHECK(client.status.server == first);
  servers.pass(3s);
  CHECK(client.status.is_connected);
  CHECK(client.status.server != first);
}

TEST_CASE("a server that does not know the connection any more is left") {
  cluster servers;
  busy_client client(servers);
  servers.pass(1s);
  auto first = client.status.server;
  servers.data.disconnect(1);
  CHECK(servers.registered("shop") == "");
  servers.pass(6s); // until the next health check
  CHECK(client.status.server != first);
  CHECK(servers.registered("shop") == "10.1.0.1:80");
}

TEST_CASE("unreadable messages are ignored, and the third one ends the connection") {
  cluster servers(2);
  busy_client client(servers);
  servers.data.set_instances(stock_name, {make_instance("10.2.0.1")});
  servers.pass(1s);
  auto first = client.status.server;
  for (std::string garbage : {"", "{", "[]", R"({"serviceInfo":{"name":"stock","hosts":null}})"}) {
    CAPTURE(garbage);
    servers.nodes[first].distort = [&](std::string& body) { body = garbage; };
    servers.data.set_instances(stock_name, {make_instance("10.2.0.2")});
    servers.data.set_instances(stock_name, {make_instance("10.2.0.3")});
    servers.pass(1ms);
    CHECK(client.status.server == first);
    CHECK(client.stock->addresses() == "10.2.0.1:80");
    servers.nodes[first].distort = {};
    servers.data.set_instances(stock_name, {make_instance("10.2.0.1")});
    servers.pass(1ms);
  }
  servers.nodes[first].distort = [](std::string& body) { body = "garbage"; };
  for (int i = 2; i <= 4; ++i)
    servers.data.set_instances(stock_name, {make_instance("10.2.0." + std::to_string(i))});
  servers.pass(1s);
  CHECK(client.status.server != first);
  CHECK(client.stock->addresses() == "10.2.0.4:80");
}

TEST_CASE("old lists can't replace newer ones, whatever the clocks of servers say") {
  cluster servers;
  virtual_client client(servers);
  auto stock = client.follow("stock");
  servers.pass(1s);
  auto& followed = client.decide->followed();
  followed.take(5, {"stock", 1000, {make_instance("10.2.0.1")}});
  CHECK(stock->addresses() == "10.2.0.1:80");
  followed.take(5, {"stock", 999, {make_instance("10.2.0.2")}});
  CHECK(stock->addresses() == "10.2.0.1:80");
  followed.take(6, {"stock", 3, {make_instance("10.2.0.3")}}); // another server
  CHECK(stock->addresses() == "10.2.0.3:80");
  followed.take(5, {"stock", 2000, {make_instance("10.2.0.4")}});
  CHECK(stock->addresses() == "10.2.0.3:80");
}

TEST_CASE("a server that reports the same change again and again is asked less and less") {
  cluster servers(1);
  servers.data.set_config("a.yaml", {"x: 1", "yaml", {}, {}});
  virtual_client client(servers);
  auto text = client.watch("a.yaml");
  servers.pass(1s);
  servers.nodes.begin()->second.distort = [](std::string& body) {
    auto empty = body.find("\"changedConfigs\":[]");
    if (empty != body.npos)
      body.replace(empty, 19, R"("changedConfigs":[{"dataId":"a.yaml","group":"DEFAULT_GROUP"}])");
  };
  auto before = servers.data.requests["ConfigQueryRequest"];
  servers.data.set_config("a.yaml", {"x: 2", "yaml", {}, {}});
  servers.pass(1h);
  CHECK(text->contents == std::vector<std::string>{"x: 1", "x: 2"});
  CHECK(servers.data.requests["ConfigQueryRequest"] - before < 150);
}

TEST_CASE("a request goes to the next server if its connection is lost") {
  cluster servers(2);
  servers.data.set_config("a.yaml", {"x: 1", "yaml", {}, {}});
  virtual_client client(servers);
  servers.pass(1s);
  auto first = client.status.server;
  servers.nodes[first].is_silent = true;
  std::string content;
  client.decide->get("a.yaml", [&](const result<config>& x) { content = x->content; });
  servers.pass(500ms);
  servers.nodes[first].refuses = {error_code::unavailable, "down"};
  servers.disconnect(first, {error_code::unavailable, "down"});
  servers.pass(500ms);
  CHECK(content == "x: 1");
}

TEST_CASE("requests fail in time, and the error says whether they may have had an effect") {
  cluster servers(1);
  virtual_client client(servers);
  servers.pass(1s);
  error problem;
  auto publish = [&] {
    problem = {};
    client.decide->publish("a.yaml", {"x: 1", "", "", ""},
                           [&](error x) { problem = std::move(x); });
    servers.pass(2900ms);
    CHECK(!problem);
    servers.pass(200ms);
  };
  servers.nodes.begin()->second.is_silent = true;
  publish();
  CHECK(problem.code == error_code::timeout);
  servers.stop_all();
  servers.pass(1ms);
  publish();
  CHECK(problem.code == error_code::unavailable);
}

TEST_CASE("failover files replace the lists of servers while they are switched on") {
  copies_in_memory disk;
  cluster servers;
  servers.data.set_instances(stock_name, {make_instance("10.2.0.1")});
  busy_client client(servers, {}, &disk);
  servers.pass(1s);
  disk.failovers["service stock"] =
    R"({"name":"DEFAULT_GROUP@@stock","hosts":[{"ip":"10.3.0.1","port":80}]})";
  disk.failovers["config a.yaml"] = "x: 3";
  disk.has_new_failover = true;
  servers.pass(6s);
  CHECK(client.stock->addresses() == "10.3.0.1:80");
  CHECK(client.text->contents.back() == "x: 3");
  servers.data.set_instances(stock_name, {make_instance("10.2.0.2")});
  servers.pass(6s);
  CHECK(client.stock->addresses() == "10.3.0.1:80");
  disk.failovers.clear();
  disk.has_new_failover = true;
  servers.pass(6s);
  CHECK(client.stock->addresses() == "10.2.0.2:80");
  CHECK(client.text->contents.back() == "null");
}

TEST_CASE("closing deregisters, and ends the connection") {
  cluster servers;
  busy_client client(servers);
  servers.pass(1s);
  bool is_closed = false;
  error answer;
  client.decide->get("a.yaml", [&](const result<config>& x) { answer = x.error(); });
  client.decide->close([&] { is_closed = true; });
  CHECK(answer.code == error_code::closed);
  servers.pass(100ms);
  CHECK(is_closed);
  CHECK(servers.registered("shop") == "");
  servers.pass(1min);
  for (int i = 1; i <= 3; ++i)
    CHECK(servers.connections(cluster::address(i)) == 0);
}

TEST_CASE("the placeholder of a starting server replaces no copy, and is not saved") {
  copies_in_memory disk;
  cluster servers(1);
  std::string expected;
  SUBCASE("without a copy") {}
  SUBCASE("with a copy") {
    servers.data.set_instances(stock_name, {make_instance("10.2.0.1")});
    busy_client client(servers, {}, &disk);
    servers.pass(2s);
    expected = "10.2.0.1:80";
  }
  auto saved = disk.texts["service stock"];
  servers.data.set_instances(stock_name, {});
  auto& node = servers.nodes.begin()->second;
  node.distort = [](std::string& body) {
    if (auto at = body.find("\"valid\":true"); at != body.npos)
      body.replace(at + 8, 4, "false");
  };
  busy_client client(servers, {}, &disk);
  error problem;
  client.decide->query(service_key("stock"), [&](auto x) { problem = x.error(); });
  servers.pass(10ms);
  CHECK(client.stock->addresses() == expected);
  CHECK(problem.code == error_code::server_error);
  servers.pass(10min);
  CHECK(client.stock->lists.size() == 1);
  CHECK(disk.texts["service stock"] == saved);

  node.distort = {};
  servers.data.set_instances(stock_name, {make_instance("10.2.0.2")});
  servers.pass(2s);
  CHECK(client.stock->addresses() == "10.2.0.2:80");
  CHECK(disk.texts["service stock"].find("10.2.0.2") != std::string::npos);
}

TEST_CASE("lists and configurations are not current while the server refuses them") {
  cluster servers(1);
  busy_client client(servers);
  servers.pass(1s);
  auto& node = servers.nodes.begin()->second;
  node.fails = {error_code::access_denied, "token expired"};
  servers.data.set_config("a.yaml", {"x: 2", "yaml", {}, {}});
  servers.pass(1s);
  CHECK(!client.text->is_current);
  servers.pass(4min);
  CHECK(!client.stock->is_current);
  node.fails = {};
  servers.pass(2min);
  CHECK(client.stock->is_current);
  CHECK(client.text->is_current);
  CHECK(client.text->contents.back() == "x: 2");
}

TEST_SUITE_END();
