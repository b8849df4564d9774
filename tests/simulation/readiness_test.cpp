// Tests which callers a node serves in each state. See the table in docs/reference/failures.md.
#include <doctest/doctest.h>

#include <list>

#include "actors/cluster/client_loads.hpp"
#include "actors/cluster/warm_up.hpp"
#include "actors/connections/draining.hpp"
#include "dns/zone.hpp"
#include "http/server/relay.hpp"
#include "http/server/router.hpp"
#include "tests/kit/content_cluster.hpp"
#include "tests/kit/dns_text.hpp"
#include "tests/kit/http_api.hpp"

TEST_SUITE_BEGIN("readiness");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

namespace {

constexpr auto java_1 = "Nacos-Java-Client:v1.4.8";

/// Three nodes with one configuration, after their warm-up. Callers ask the first node.
class asked_cluster : public content_cluster {
public:
  asked_cluster() : content_cluster(1) {
    node_options.dns.enabled = true;
    node_options.push.warm_up = 20s; // tests wait for its end
    prepare_node = [this](std::size_t i) {
      auto& context = nodes[i].context;
      routes_[i] = &all_routes_.emplace_back(api_environment{context, "10.1.1.1"}, nullptr);
      answer_other_nodes(*context, *routes_[i]);
    };
    start_all();
    publish(0, "1");
    run(20s);
  }
  ~asked_cluster() {
    for (std::size_t i = 0; i < nodes.size(); ++i)
      if (up(i))
        crash(i);
  }
  asked_cluster(const asked_cluster&) = delete;
  asked_cluster& operator=(const asked_cluster&) = delete;

  node_context& first() { return *nodes[0].context; }

  void publish(std::size_t at, std::string content) {
    configs::publish x;
    x.key = key_of(0);
    x.content = std::move(content);
    auto write = request_change(*nodes[at].context, replicated::change_config{std::move(x)});
    REQUIRE(run_until([&] { return write.done(); }, 5s));
    REQUIRE(write.code() == ec::none);
  }

  void fill_disk(std::size_t i) {
    nodes[i].disk->fails_write = [](disk_write) { return true; };
  }

  void crash_all() {
    for (std::size_t i = 0; i < nodes.size(); ++i)
      crash(i);
  }

  std::pair<unsigned, std::string> get(std::size_t i, std::string_view target,
                                       std::string_view agent = "") {
    auto sink = std::make_shared<keeping_sink>();
    auto request = request_of(http_method::get, "GET", target);
    request.user_agent = agent;
    auto answer = routes_[i]->handle(request, sink);
    if (!answer) {
      REQUIRE(run_until([&] { return !sink->kept.empty(); }, 10s));
      answer = std::move(sink->kept.front());
    }
    return {answer->status, body_of(*answer)};
  }

  /// The status of a query of Java's SDK 1.x for the service `shop`.
  unsigned shop_status(std::size_t i, const std::string& more = "") {
    return get(i, "/nacos/v1/ns/instance/list?serviceName=shop" + more, java_1).first;
  }

  /// The service `shop` had an instance, which has not returned yet.
  void restart_all_without_shop() {
    register_instance(1, "shop", "10.9.9.9");
    run(2s);
    crash_all();
    start_all();
  }

  /// The callers that the first node turns away.
  std::string refused() {
    constexpr std::size_t type_a = 1, nxdomain = 3;
    auto& node = first();
    std::string text, response;
    auto add = [&](std::string_view name, bool is_served) {
      text.append(is_served || text.empty() ? "" : " ").append(is_served ? "" : name);
    };
    auto answers = [&](std::string_view target) { return get(0, target).first == 200; };
    answer_dns_query(node, dns_query_of("absent.nacos", type_a), {*parse_ip_address("10.1.2.3")},
                     response);
    add("grpc", why_not_serving(node) == obstacle::none);
    add("http", answers("/nacos/v1/ns/operator/switches"));
    add("status", get(0, "/nacre/admin/status?node=10.0.0.1:8848").second.find(R"("ready":true)")
                    != std::string::npos);
    add("bridge", why_no_bridges(node) == obstacle::none);
    add("configs", answers("/nacos/v1/cs/configs?dataId=c0&group=G"));
    add("systemd", why_out_of_service(node) == obstacle::none);
    add("probe", answers("/nacos/v1/console/health/readiness"));
    add("moves", takes_clients(node));
    add("xds", why_no_xds_clients(node) == obstacle::none);
    add("feed", answers("/nacre/sites/services"));
    add("empty-list", answers("/nacos/v2/ns/instance/list?serviceName=absent"));
    add("nxdomain", read_response(response).code == nxdomain);
    return text;
  }

  /// Whether the status of a node reports an error of this name at that member.
  bool reports(std::size_t i, const std::string& name, std::size_t about) {
    return get(i, "/nacre/admin/status")
             .second.find(R"({"name":")" + name + R"(","severity":"error","node":")"
                          + nodes[about].address)
           != std::string::npos;
  }

private:
  std::list<router> all_routes_;
  std::map<std::size_t, router*> routes_;
};

struct state_row {
  std::string name;
  void (*enter)(asked_cluster&);
  std::string refused;
};

const state_row all_states[] = {
  {"ready", [](asked_cluster&) {}, ""},
  {"loading",
   [](asked_cluster& x) {
     x.crash(0);
     x.start(0);
   },
   "grpc http status bridge configs systemd probe moves xds feed empty-list nxdomain"},
  {"loading other sites", [](asked_cluster& x) { x.first().sites.is_loading = true; },
   "grpc http status configs systemd probe moves xds feed empty-list nxdomain"},
  {"stopping", [](asked_cluster& x) { x.first().stopping = true; },
   "http status bridge configs systemd probe moves xds feed empty-list"},
  {"drained", [](asked_cluster& x) { start_draining(x.first(), false); },
   "systemd probe moves xds feed"},
  {"overridden",
   [](asked_cluster& x) {
     auto changed = std::make_shared<switch_domain>(*x.first().naming.metadata.switches());
     changed->overridden_server_status = "DOWN";
     x.first().naming.metadata.set_switches(changed);
   },
   "http status probe moves"},
  {"without file descriptors",
   [](asked_cluster& x) { x.first().connections.descriptors_scarce = true; },
   "systemd probe moves feed"},
  {"restarted next to warm members",
   [](asked_cluster& x) {
     x.crash(0);
     x.start(0);
     x.run(3s);
   },
   ""},
  {"restarted with all others",
   [](asked_cluster& x) {
     x.crash_all();
     x.start_all();
     x.run(15s);
   },
   "nxdomain"},
  {"restarted alone, and waiting for the others for longer than the warm-up",
   [](asked_cluster& x) {
     x.crash_all();
     x.node_options.cluster.rejoin_patience = 30s;
     x.start(0);
     x.run(45s);
   },
   "nxdomain"},
  {"the last one",
   [](asked_cluster& x) {
     x.crash(1);
     x.crash(2);
     x.run(15s);
   },
   ""},
  {"cut off",
   [](asked_cluster& x) {
     x.isolate(0);
     x.run(12s);
     x.run_until([&] { return why_no_xds_clients(x.first()) == obstacle::none; }, 6s);
   },
   "feed empty-list nxdomain"},
  {"restarted while cut off, until the instances of the others would have expired",
   [](asked_cluster& x) {
     x.isolate(0);
     x.crash(0);
     x.start(0);
     x.run(190s);
     x.run_until([&] { return why_no_xds_clients(x.first()) == obstacle::none; }, 6s);
     CHECK(x.first().warm_up.is_over);
   },
   "nxdomain"},
  {"without a vote, next to another such member",
   [](asked_cluster& x) {
     x.node_options.cluster.shrinks_on_stop = true;
     x.crash_all();
     x.start_all();
     for (std::size_t i : {1, 0}) {
       x.announce_stop(i);
       x.run(2s);
       x.leave(i);
     }
     x.crash(2);
     x.node_options.cluster.shrinks_on_stop = false;
     x.start(0);
     x.start(1);
     x.run(60s);
   },
   ""},
  {"restarted while cut off, and just reunited",
   [](asked_cluster& x) {
     x.isolate(0);
     x.crash(0);
     x.start(0);
     x.run(60s);
     x.net->heal();
     x.run_until([&] { return !x.first().cluster->now()->is_cut_off(); }, 30s);
     x.run(2s);
   },
   "empty-list nxdomain"},
  {"empty and alone",
   [](asked_cluster& x) {
     x.crash_all();
     x.lose_disk(0);
     x.start(0);
     x.run(40s);
   },
   "configs moves feed empty-list nxdomain"},
  {"empty, next to a member with data but no leader",
   [](asked_cluster& x) {
     x.crash(0);
     x.crash(1);
     x.run(5s);
     x.lose_disk(0);
     x.start(0);
     x.run(90s);
   },
   "configs moves feed empty-list nxdomain"},
  {"empty, and so is a majority",
   [](asked_cluster& x) {
     for (std::size_t i : {0, 1}) {
       x.crash(i);
       x.lose_disk(i);
     }
     x.run(5s);
     x.start(0);
     x.start(1);
     x.run(90s);
   },
   "configs systemd probe moves feed empty-list nxdomain"},
  {"behind, with a full disk",
   [](asked_cluster& x) {
     x.fill_disk(0);
     x.publish(1, "2");
     x.run(1s);
   },
   "configs systemd probe moves feed empty-list nxdomain"},
  {"behind a member that has no leader either",
   [](asked_cluster& x) {
     x.fill_disk(0);
     x.publish(1, "2");
     x.run(1s);
     x.crash(x.nodes[1].context->store.view.get()->leads_here ? 1 : 2);
     x.run(10s);
   },
   "configs moves feed empty-list nxdomain"},
  {"behind, but the last one",
   [](asked_cluster& x) {
     x.fill_disk(0);
     x.publish(1, "2");
     x.crash(1);
     x.crash(2);
     x.run(15s);
   },
   ""},
  {"no longer behind",
   [](asked_cluster& x) {
     x.fill_disk(0);
     x.publish(1, "2");
     x.run(5s);
     x.nodes[0].disk->fails_write = nullptr;
     x.run(3s);
   },
   ""},
};

} // namespace

TEST_CASE("each caller gets the answer that belongs to the state of the node") {
  for (auto& row : all_states) {
    CAPTURE(row.name);
    asked_cluster cluster;
    row.enter(cluster);
    CHECK(cluster.refused() == row.refused);
  }
}

TEST_CASE("the warm-up withholds no registration, no list with instances, and no removal") {
  asked_cluster cluster;
  cluster.restart_all_without_shop();
  auto list = [&] { return cluster.shop_status(0); };
  auto caller = cluster.connect(0);
  auto subscribed = cluster.subscribe(caller, "shop");
  cluster.run(3s);
  CHECK(subscribed.done());
  CHECK(caller.link->pushed.empty());
  CHECK(list() == 503);
  cluster.register_instance(1, "shop", "10.9.9.9");
  cluster.run(1s);
  CHECK(list() == 200);
  CHECK(caller.link->pushed.begin()->second.second == "10.9.9.9");
  cluster.register_instance(1, "shop", "10.9.9.9", {{"a", "b"}});
  cluster.run(1s);
  CHECK(cluster.shop_status(0, "&clusters=B") == 503);
  CHECK(cluster.get(0, "/nacos/v3/client/ns/instance/list?serviceName=shop").first == 200);
  cluster.deregister(1, "shop", "10.9.9.9");
  cluster.run(1s);
  CHECK(list() == 200);
  CHECK(caller.link->pushed.begin()->second.second.empty());
  CHECK(why_in_doubt(cluster.first()) == obstacle::warming_up);
}

TEST_CASE("a node that has lost its remembered services waits for all, until its warm-up is over") {
  asked_cluster cluster;
  cluster.register_instance(1, "shop", "10.9.9.9");
  cluster.run(2s);
  cluster.crash_all();
  cluster.nodes[0].services_file.reset();
  cluster.start_all();
  cluster.register_instance(1, "other", "10.9.9.9");
  cluster.run(10s);
  CHECK(cluster.shop_status(0) == 503);
  CHECK(cluster.shop_status(1) == 503);
  CHECK_FALSE(cluster.nodes[0].services_file);
  cluster.run(10s);
  CHECK(cluster.shop_status(0) == 200);
  CHECK(cluster.shop_status(1) == 200);
  CHECK(cluster.nodes[0].services_file);
}

TEST_CASE(
  "after their first start, all nodes say that a service has no instances, also after a restart") {
  auto check = [](std::uint64_t seed) {
    simulated_cluster cluster(seed);
    for (int run = 0; run < 2; ++run) {
      cluster.start_all();
      for (std::size_t i = 0; i < 3; ++i) {
        auto& node = *cluster.nodes[i].context;
        CHECK(is_warming_up(node));
        CHECK(why_withheld(node, {false, java_1}, cluster.key("shop")->view(), nullptr)
              == obstacle::none);
      }
      for (std::size_t i = 0; i < 3; ++i)
        cluster.crash(i);
    }
  };
  under_seeds(check, 100);
}

TEST_CASE("a node remembers a service that has lost its instances in a partition") {
  asked_cluster cluster;
  auto provider = cluster.connect(0);
  cluster.simulated_cluster::publish(provider, "shop", "10.9.9.9");
  cluster.isolate(0);
  cluster.run(12s);
  cluster.disconnect(provider);
  cluster.run(90s);
  cluster.crash_all();
  cluster.net->heal();
  cluster.start_all();
  CHECK(cluster.shop_status(0) == 503);
}

TEST_CASE("a node that needs its users takes no gRPC clients until it has them") {
  asked_cluster cluster;
  bool needs_logins = false;
  SUBCASE("with authentication") { needs_logins = true; }
  SUBCASE("without it") {}
  cluster.node_options.access.enabled = needs_logins;
  cluster.isolate(0);
  cluster.crash(0);
  cluster.lose_disk(0);
  cluster.start(0);
  cluster.run(30s);
  REQUIRE(why_not_serving(cluster.first()) == obstacle::none);
  CHECK((why_no_connections(cluster.first(), "10.9.9.9") != obstacle::none) == needs_logins);
  cluster.net->heal();
  cluster.run(30s);
  CHECK(why_no_connections(cluster.first(), "10.9.9.9") == obstacle::none);
  cluster.fill_disk(0);
  cluster.publish(1, "2");
  cluster.run(1s);
  REQUIRE(why_no_configs(cluster.first()) == obstacle::store_behind);
  CHECK(why_no_connections(cluster.first(), "10.9.9.9") == obstacle::none);
}

TEST_CASE("each subscription of Java's SDK waits its full time for the first provider") {
  asked_cluster cluster;
  cluster.restart_all_without_shop();
  auto caller = cluster.connect(0, "Nacos-Java-Client:v2.5.1");
  auto other_sdk = cluster.connect(0);
  auto of_other_sdk = cluster.subscribe(other_sdk, "shop");
  auto of_other_service = cluster.subscribe(caller, "new");
  cluster.settle();
  CHECK(of_other_sdk.done());
  CHECK(of_other_service.done());
  auto first = cluster.subscribe(caller, "shop");
  cluster.run(1500ms);
  auto second = cluster.subscribe(caller, "shop");
  cluster.run(1s);
  CHECK(first.done());
  CHECK_FALSE(second.done());
  cluster.run(1s);
  CHECK(second.done());
}

TEST_CASE("a node that is cut off only tells SDKs of deregistrations") {
  asked_cluster cluster;
  auto provider = cluster.connect(0), caller = cluster.connect(0);
  cluster.simulated_cluster::publish(provider, "shop", "10.9.9.9");
  cluster.subscribe(caller, "shop");
  cluster.isolate(0);
  cluster.run(12s);
  bool deregisters = true;
  SUBCASE("it deregisters") { cluster.withdraw(provider, "shop"); }
  SUBCASE("it may have moved to the other side") {
    deregisters = false;
    cluster.disconnect(provider);
  }
  cluster.run(1s);
  CHECK(caller.link->pushed.begin()->second.second.empty() == deregisters);
  CHECK(cluster.get(0, "/nacos/v1/ns/instance/list?serviceName=shop").first
        == (deregisters ? 200 : 503));
}

TEST_CASE("an empty node doesn't conclude that there is no administrator") {
  asked_cluster cluster;
  cluster.node_options.access.admin_enabled = true;
  cluster.isolate(0);
  cluster.crash(0);
  cluster.lose_disk(0);
  cluster.start(0);
  cluster.run(30s);
  CHECK(cluster.get(0, "/nacos/v3/admin/core/namespace/list").first == 503);
  cluster.net->heal();
  cluster.run(30s);
  CHECK(cluster.get(0, "/nacos/v3/admin/core/namespace/list").first == 403); // there really is none
}

TEST_CASE("the status on any node has the problems that only other nodes see") {
  asked_cluster cluster;
  CHECK(cluster.get(2, "/nacre/admin/status").second.starts_with(R"({"healthy":true)"));
  SUBCASE("a broken link") {
    cluster.cut(0, 1);
    cluster.run(12s);
    CHECK(cluster.get(2, "/nacre/admin/status").second.starts_with(R"({"healthy":false)"));
  }
  SUBCASE("a node that can't reach the leader") {
    std::size_t leader = 0;
    while (!cluster.view_of(leader).leads_here)
      ++leader;
    cluster.cut(leader, (leader + 1) % 3);
    cluster.run(12s);
    CHECK(cluster.reports((leader + 2) % 3, "no-leader", (leader + 1) % 3));
    for (std::size_t i = 0; i < 3; ++i)
      CHECK(cluster.get(i, "/nacre/admin/status").second.find("restore") == std::string::npos);
  }
  SUBCASE("a full disk") {
    cluster.fill_disk(0);
    cluster.publish(1, "2");
    CHECK(cluster.reports(2, "disk-fails", 0));
    CHECK(cluster.get(0, "/nacre/admin/status").second.find("store-problem") == std::string::npos);
  }
  SUBCASE("a node that has just become silent") {
    cluster.isolate(0);
    CHECK(cluster.reports(2, "member-status-unknown", 0));
  }
}

TEST_CASE("a drain says why the other nodes can't write, and force overrides that") {
  asked_cluster cluster;
  auto& node = *cluster.nodes[2].context;
  std::string why;
  SUBCASE("a broken link") {
    cluster.cut(0, 1);
    why = "10.0.0.1:8848 and 10.0.0.2:8848 can't reach each other)";
  }
  SUBCASE("a full disk that no write has hit yet") {
    cluster.first().store.is_full = true;
    why = "(10.0.0.1:8848 can't write, or lacks data)";
  }
  REQUIRE(start_draining(node, false).empty());
  cluster.run(15s);
  auto progress = progress_of_drain(node);
  CHECK(progress.awaited == std::vector{progress.blocked_by});
  CHECK(progress.blocked_by.ends_with(why));
  CHECK(progress.obstacles.at(0).code == "majority");
  REQUIRE(start_draining(node, true).empty());
  CHECK(progress_of_drain(node).awaited.empty());
  REQUIRE(start_draining(node, false).empty());
  CHECK(progress_of_drain(node).awaited == progress.awaited);
}

TEST_CASE("a drain allows no stop on reports from before a link broke") {
  content_cluster cluster(1);
  cluster.node_options.connections.drain_notice = 0s;
  cluster.start_all();
  std::size_t drained = cluster.view_of(0).leads_here ? 1 : 0;
  auto& node = *cluster.nodes[drained].context;
  cluster.cut(1 - drained, 2);
  REQUIRE(start_draining(node, false).empty());
  auto can_stop = [&] { return progress_of_drain(node).awaited.empty(); };
  CHECK_FALSE(cluster.run_until(can_stop, 15s));
  cluster.net->heal();
  CHECK(cluster.run_until(can_stop, 30s));
}

TEST_CASE("a group that may shrink still needs a majority for a drain") {
  content_cluster cluster(1, 5);
  cluster.node_options.cluster.shrinks_on_stop = true;
  cluster.start_all();
  auto& node = *cluster.nodes[4].context;
  REQUIRE(start_draining(node, false).empty());
  for (std::size_t i : {0, 1, 2}) {
    CHECK(progress_of_drain(node).blocked_by.empty());
    cluster.crash(i);
    cluster.run(2s);
  }
  CHECK_FALSE(progress_of_drain(node).blocked_by.empty());
}

TEST_CASE("a group doesn't shrink because of a full disk, so a drain must not count on that") {
  content_cluster cluster(1);
  cluster.node_options.cluster.shrinks_on_stop = true;
  cluster.start_all();
  cluster.nodes[0].context->store.is_full = true;
  REQUIRE(start_draining(*cluster.nodes[2].context, false).empty());
  cluster.run(2s);
  CHECK_FALSE(progress_of_drain(*cluster.nodes[2].context).blocked_by.empty());
}

TEST_SUITE_END();
