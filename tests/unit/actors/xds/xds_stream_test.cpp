// The streams together with their catalog.
#include <doctest/doctest.h>

#include "actors/cluster/readiness.hpp"
#include "actors/xds/xds_stream.hpp"
#include "tests/kit/discovery_node.hpp"
#include "tests/kit/simulated_cluster.hpp"

TEST_SUITE_BEGIN("xDS");

using namespace nacre;
using namespace nacre::test;

namespace {

const std::string eds(xds_endpoints_type), cds(xds_clusters_type);
const std::string istio = "networking.istio.io/v1/ServiceEntry";

struct fake_call final : xds_link {
  void respond(message_body response, std::shared_ptr<const void> held) override {
    responses.push_back(response.str());
    if (!reads)
      unread = std::move(held);
  }
  void close(xds_end how, std::string_view) override { closed = how; }

  std::vector<std::string> responses;
  bool reads = true;
  std::shared_ptr<const void> unread;
  std::optional<xds_end> closed;
};

struct xds_fixture : discovery_node {
  explicit xds_fixture(options opts = with_discovery(), age is = age::warm)
    : discovery_node(std::move(opts), is) {
    REQUIRE(open_xds_stream(sys, context, client).empty());
  }

  void request(const std::string& type, std::vector<std::string> names = {}) {
    bool wants_all = names.empty();
    client->request(type, {std::make_shared<const decltype(names)>(std::move(names)), wants_all});
  }

  /// For each new response, those of the test's names and addresses that it contains.
  std::string received(milliseconds within = 200ms) {
    advance(within);
    std::string text;
    for (auto& x : std::exchange(call->responses, {})) {
      text += '[';
      for (std::string part : {"cart", "shop", "10.0.0.1", "10.0.0.2", "10.0.0.3"})
        if (x.find(part) != x.npos)
          text += (text.back() == '[' ? "" : " ") + part;
      text += ']';
    }
    return text;
  }

  std::shared_ptr<fake_call> call = std::make_shared<fake_call>();
  xds_client_ptr client = std::make_shared<xds_client>("10.1.1.1", 5000, call);
};

} // namespace

TEST_CASE("a stream gets only new and changed endpoints") {
  xds_fixture node;
  node.add("shop", "10.0.0.1");
  node.request(eds, {"shop"});
  CHECK(node.received() == "[shop 10.0.0.1]");
  node.request(eds, {"cart.nacos.", "shop"});
  CHECK(node.received() == "[cart]");
  node.add("cart", "10.0.0.2");
  CHECK(node.received() == "[cart 10.0.0.2]");
  node.add("cart", "10.0.0.2", "port=80&metadata=a%3Db");
  CHECK(node.received() == "");
  node.request(eds, {"shop"});
  node.add("cart", "10.0.0.3");
  CHECK(node.received() == "");
  node.deregister("shop", "10.0.0.1");
  CHECK(node.received() == "[shop]");
}

TEST_CASE("a name that is dropped and requested again is sent again") {
  xds_fixture node;
  node.request(eds, {"shop"});
  CHECK(node.received() == "[shop]");
  node.request(eds);
  node.request(eds, {"shop"});
  CHECK(node.received() == "[shop]");
}

TEST_CASE("endpoints are sent again once after a new cluster with their name") {
  xds_fixture node;
  node.add("shop", "10.0.0.1");
  node.request(eds, {"shop.DEFAULT-GROUP.public.nacos"});
  CHECK(node.received() == "[shop 10.0.0.1]");
  node.request(cds);
  CHECK(node.received() == "[shop][shop 10.0.0.1]");
  node.add("cart", "10.0.0.2");
  CHECK(node.received(2s) == "[cart shop]");
}

TEST_CASE("a name that two services share keeps its endpoints, cluster and entry") {
  xds_fixture node;
  node.add("shop", "10.0.0.1");
  std::string during, after = "[shop 10.0.0.1 10.0.0.3]";
  SUBCASE("endpoints") { node.request(eds, {"shop"}); }
  SUBCASE("Istio") { node.request(istio); }
  SUBCASE("clusters") {
    node.request(cds);
    during = after = "[shop]";
  }
  node.received(2s);
  node.add("Shop", "10.0.0.2");
  node.add("shop", "10.0.0.3");
  CHECK(node.received(2s) == during);
  node.deregister("Shop", "10.0.0.2");
  CHECK(node.received(2s) == after);
}

TEST_CASE("a name that a missing service disputes is sent after the warm-up") {
  xds_fixture node(with_discovery(), xds_fixture::age::warming_up);
  node.context->naming.directory.await(node.key("Shop"));
  node.advance(71s); // the instance sends no heartbeats
  node.add("shop", "10.0.0.1");
  node.request(eds, {"shop"});
  CHECK(node.received(3s) == "");
  CHECK(node.received(2s) == "[shop 10.0.0.1]");
}

TEST_CASE("a client that reads slowly gets the newest state") {
  xds_fixture node;
  node.call->reads = false;
  node.request(eds, {"shop"});
  CHECK(node.received() == "[shop]");
  for (auto ip : {"10.0.0.1", "10.0.0.2"}) {
    node.add("shop", ip);
    CHECK(node.received() == "");
  }
  node.call->reads = true;
  node.call->unread = nullptr;
  CHECK(node.received() == "[shop 10.0.0.1 10.0.0.2]");
}

TEST_CASE("the warm-up withholds empty lists, and all services from clients that may know more") {
  xds_fixture node(with_discovery(), xds_fixture::age::warming_up);
  node.add(
    "shop", "10.0.0.1",
    "port=80&metadata=preserved.heart.beat.timeout%3D90000,preserved.ip.delete.timeout%3D90000");
  node.request(eds, {"cart", "shop"});
  CHECK(node.received() == "[shop 10.0.0.1]");
  std::string now, later = "[cart]";
  SUBCASE("an Envoy that starts") {
    node.request(cds);
    now = "[shop]";
  }
  SUBCASE("an Envoy that reconnects") {
    node.client->has_earlier_clusters = true;
    node.request(cds);
    later = "[shop][cart]";
  }
  SUBCASE("Istio") {
    node.request(istio);
    later = "[cart][shop 10.0.0.1]";
  }
  CHECK(node.received(74s) == now);
  auto received = node.received(2s);
  std::ranges::sort(received); // types have no order
  std::ranges::sort(later);
  CHECK(received == later);
}

TEST_CASE("Istio gets all services after each change, or an error instead of a part") {
  auto opts = with_discovery();
  opts.xds.list_bytes_max = 800;
  xds_fixture node(opts);
  node.add("shop", "10.0.0.1");
  node.request(istio);
  CHECK(node.received() == "[shop 10.0.0.1]");
  node.add("cart", "10.0.0.2");
  CHECK(node.received(2s) == "[cart shop 10.0.0.1 10.0.0.2]");
  node.add("cart", "10.0.0.2", "port=80&metadata=a%3Db");
  CHECK(node.received(2s) == "[cart shop 10.0.0.1 10.0.0.2]");
  CHECK(node.context->discovery.subscribers_of(node.key("shop")).size() == 1);
  node.add("third", "10.0.0.3");
  CHECK(node.received(2s) == "");
  CHECK(node.call->closed == xds_end::limit_reached);
}

TEST_CASE("streams continue after a failure of the catalog, and end if they fail themselves") {
  xds_fixture node;
  node.add("shop", "10.0.0.1");
  node.request(eds, {"shop"});
  CHECK(node.received() == "[shop 10.0.0.1]");
  auto& discovery = node.context->discovery;
  caf::anon_send_exit(discovery.xds.catalog.get(), caf::exit_reason::kill);
  CHECK(node.received() == "");
  node.add("shop", "10.0.0.2");
  CHECK(node.received() == "[shop 10.0.0.1 10.0.0.2]");
  CHECK(discovery.subscribers_of(node.key("shop")).size() == 1);
  CHECK(!node.call->closed);
  caf::anon_send_exit(node.client->actor.get(), caf::exit_reason::kill);
  node.settle();
  CHECK(node.call->closed == xds_end::unavailable);
  CHECK(discovery.subscribers_of(node.key("shop")).empty());
}

TEST_CASE("a node that is cut off sends its clients away, and refuses them part of the time") {
  simulated_cluster cluster(1);
  cluster.node_options.xds.enabled = true;
  cluster.start_all();
  auto open_stream = [&](std::size_t i) {
    auto call = std::make_shared<fake_call>();
    auto client = std::make_shared<xds_client>("10.1.1.1", 5000, call);
    REQUIRE(open_xds_stream(cluster.sys, cluster.nodes[i].context, client).empty());
    return call;
  };
  auto cut_off = open_stream(0), other = open_stream(1);
  cluster.isolate(0);
  cluster.run(30s);
  CHECK(cut_off->closed == xds_end::unavailable);
  int refusing_seconds = 0;
  for (int i = 0; i < 15; ++i) {
    cluster.run(1s);
    refusing_seconds += why_no_xds_clients(*cluster.nodes[0].context) == obstacle::none ? 0 : 1;
  }
  CHECK(refusing_seconds == 5);
  CHECK(!other->closed);
}

TEST_CASE("a node that is cut off sends all services that it knows, and removes none") {
  simulated_cluster cluster(1);
  cluster.node_options.xds.enabled = true;
  cluster.node_options.push.warm_up = 1s; // `start_all` waits for its end
  cluster.start_all();
  auto provider = cluster.connect(0);
  cluster.publish(provider, "shop", "10.0.0.1");
  cluster.isolate(0);
  cluster.run(12s);
  auto call = std::make_shared<fake_call>();
  auto client = std::make_shared<xds_client>("10.1.1.1", 5000, call);
  client->has_earlier_clusters = true;
  REQUIRE(open_xds_stream(cluster.sys, cluster.nodes[0].context, client).empty());
  for (auto& type : {cds, istio})
    client->request(type, {std::make_shared<const std::vector<std::string>>(), true});
  auto count = [&](std::string_view part) {
    return std::ranges::count_if(call->responses, [&](auto& x) { return x.find(part) != x.npos; });
  };
  cluster.run(1s);
  CHECK(count("shop") == 2);
  cluster.withdraw(provider, "shop");
  cluster.publish(provider, "cart", "10.0.0.2");
  cluster.run(2s);
  CHECK(count("cart") == 2);
  CHECK(count("10.0.0.1") == 2);
}

TEST_CASE("a node sends no endpoints until it has caught up after a pause") {
  simulated_cluster cluster(1);
  cluster.node_options.xds.enabled = true;
  cluster.node_options.push.warm_up = 1s;
  cluster.start_all();
  auto provider = cluster.connect(1);
  cluster.publish(provider, "shop", "10.0.0.1");
  cluster.run(1s);
  auto call = std::make_shared<fake_call>();
  auto client = std::make_shared<xds_client>("10.1.1.1", 5000, call);
  REQUIRE(open_xds_stream(cluster.sys, cluster.nodes[0].context, client).empty());
  client->request(eds, {std::make_shared<const std::vector<std::string>>(1, "shop"), false});
  cluster.run(1s);
  REQUIRE(std::exchange(call->responses, {}).size() == 1);
  cluster.stall(0);
  cluster.publish(provider, "shop", "10.0.0.2");
  cluster.run(3s);
  cluster.resume(0);
  cluster.run(1500ms);
  CHECK(cluster.shown(0, "shop") == "10.0.0.2+");
  CHECK(call->responses.empty());
  cluster.run(2s);
  REQUIRE(call->responses.size() == 1);
  CHECK(call->responses[0].find("10.0.0.2") != std::string::npos);
}

TEST_SUITE_END();
