// The actor of the health checks in virtual time. Connections are tested in probe_test.cpp.
#include <doctest/doctest.h>

#include "protocol/text/json_reader.hpp"
#include "tests/kit/scripted_prober.hpp"
#include "tests/kit/simulated_cluster.hpp"

TEST_SUITE_BEGIN("health check");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

namespace {

class probing_node : public node_fixture {
public:
  explicit probing_node(std::shared_ptr<memory_disk> kept = std::make_shared<memory_disk>(),
                        const options& opts = {})
    : node_fixture(1, opts, 3, std::move(kept)) {
    context->prober = prober;
    if (shown("p").empty())
      return;
    // Instances from the disk were published before the prober started.
    caf::anon_send_exit(context->naming.health_check.get(), caf::exit_reason::kill);
    advance(100ms);
  }

  void put(const std::string& ip) {
    register_instance("p", ip, {}, false);
    settle();
  }

  /// Lets thirty targets fail that were healthy before.
  void silence_many() {
    auto ip = [](int i) { return "10.0.0." + std::to_string(i); };
    for (int i = 1; i <= 30; ++i)
      put(ip(i));
    advance(10s);
    for (int i = 1; i <= 30; ++i)
      prober->says[ip(i)] = scripted_prober::silent();
  }

  std::string report(describe_health request = {}) {
    pending_write write;
    request.answer = write.ticket();
    request.rights = read_rights::unlimited();
    caf::anon_send(context->naming.health_check.get(), std::move(request));
    settle();
    return write.results->at(0).text;
  }

  std::int64_t reported(const char* name, describe_health request = {}) {
    json_document text(report(std::move(request)));
    return static_cast<std::int64_t>(text.root()[name].number().value_or(-1));
  }

  std::int64_t dead_for(milliseconds span) {
    describe_health request;
    request.dead_for = span;
    return reported("found", std::move(request));
  }

  void configure(cluster_metadata settings) {
    auto write = request_change(
      *context, replicated::put_cluster{name("p"), false, "DEFAULT", std::move(settings)});
    settle();
    REQUIRE(write.code() == ec::none);
  }

  std::shared_ptr<scripted_prober> prober = std::make_shared<scripted_prober>();
};

} // namespace

TEST_CASE("a dead target is unhealthy after three probes, and recovers later") {
  probing_node node;
  node.put("10.0.0.1");
  node.put("10.0.0.2");
  node.subscribe("p", "10.1.1.1");
  node.await_first_pushes();
  node.advance(10s);
  CHECK(node.shown("p") == "10.0.0.1+ 10.0.0.2+");
  auto pushes = node.sink->sent.size();
  node.prober->says["10.0.0.1"] = scripted_prober::silent();
  node.advance(1s);
  CHECK(node.shown("p") == "10.0.0.1+ 10.0.0.2+");
  node.advance(9s);
  CHECK(node.shown("p") == "10.0.0.1- 10.0.0.2+");
  CHECK(node.sink->sent.size() == pushes + 1);
  node.advance(40s); // without acknowledgements, the subscriber is forgotten
  node.subscribe("p", "10.1.1.1");
  pushes = node.sink->sent.size();
  node.prober->says.clear();
  node.advance(20s);
  CHECK(node.shown("p") == "10.0.0.1+ 10.0.0.2+");
  CHECK(node.sink->sent.size() > pushes);
}

TEST_CASE("a target that refuses connections is unhealthy after one probe") {
  probing_node node;
  node.prober->says["10.0.0.1"] = scripted_prober::refused();
  node.put("10.0.0.1");
  // The first probe comes at a random time within 2 s.
  for (int i = 0; i < 21 && node.shown("p") != "10.0.0.1-"; ++i)
    node.advance(100ms);
  CHECK(node.prober->asked["10.0.0.1"] == 1);
  CHECK(node.shown("p") == "10.0.0.1-");
}

TEST_CASE("only persistent instances are probed, until they are removed") {
  probing_node node;
  node.register_instance("e", "10.0.0.9");
  node.put("10.0.0.1");
  node.advance(5s);
  CHECK(node.prober->asked.count("10.0.0.9") == 0);
  auto asked = node.prober->asked["10.0.0.1"];
  CHECK(asked >= 2);
  node.deregister("p", "10.0.0.1", false);
  node.advance(10s);
  CHECK(node.prober->asked["10.0.0.1"] == asked);
  CHECK(node.reported("targets") == 0);
}

TEST_CASE("port and type of a cluster's health check take effect, also the type NONE") {
  probing_node node;
  node.put("10.0.0.1");
  cluster_metadata settings;
  settings.use_instance_port = false;
  settings.check_port = 8081;
  settings.checker.type = health_checker::kind::http;
  node.configure(settings);
  node.advance(6s);
  CHECK(node.prober->last_port == 8081);
  CHECK(node.report().find("\"type\":\"HTTP\"") != std::string::npos);
  settings.checker.type = health_checker::kind::none;
  node.configure(settings);
  node.advance(6s);
  auto asked = node.prober->asked["10.0.0.1"];
  node.prober->says["10.0.0.1"] = scripted_prober::refused();
  node.advance(20s);
  CHECK(node.prober->asked["10.0.0.1"] == asked);
  CHECK(node.shown("p") == "10.0.0.1+");
  CHECK(node.report().find("no health check") != std::string::npos);
}

TEST_CASE("a switch disables and enables all health checks") {
  probing_node node;
  node.put("10.0.0.1");
  auto turn = [&](const char* entry, const char* value) {
    auto write = request_change(*node.context, replicated::set_switch{entry, value});
    node.settle();
    REQUIRE(write.code() == ec::none);
  };
  turn("check", "false");
  node.prober->says["10.0.0.1"] = scripted_prober::refused();
  node.advance(20s);
  CHECK(node.prober->asked["10.0.0.1"] == 0);
  CHECK(node.shown("p") == "10.0.0.1+");
  turn("healthCheckWhiteList", "DEFAULT_GROUP@@p");
  node.advance(6s);
  CHECK(node.shown("p") == "10.0.0.1-");
  turn("healthCheckWhiteList", "");
  turn("check", "true");
  node.prober->says.clear();
  turn("healthCheckTimes", "1");
  node.advance(6s);
  CHECK(node.shown("p") == "10.0.0.1+");
}

TEST_CASE("targets that may not be probed are skipped, and operators see the reason") {
  options opts;
  opts.health.resolve_names = false;
  probing_node node(std::make_shared<memory_disk>(), opts);
  node.put("169.254.169.254");
  node.put("example.com");
  node.advance(20s);
  CHECK(node.prober->asked.empty());
  auto text = node.report();
  CHECK(text.find("its address is never probed") != std::string::npos);
  CHECK(text.find("it has a host name") != std::string::npos);
}

TEST_CASE(
  "a host name is resolved once while it is healthy, and the policy applies to its address") {
  probing_node node;
  auto& prober = *node.prober;
  prober.leads_to = {{"well.example", "10.0.0.7"}, {"steals.example", "169.254.169.254"}};
  prober.says["10.0.0.8"] = scripted_prober::refused();
  for (auto name : {"well.example", "steals.example", "nowhere.example"})
    node.put(name);
  node.advance(10s);
  CHECK(prober.asked["well.example"] == 1);
  CHECK(prober.asked["10.0.0.7"] >= 2);
  prober.leads_to["well.example"] = "10.0.0.8"; // the new address is not looked up
  node.advance(20s);
  CHECK(prober.asked["well.example"] == 1);
  CHECK(prober.asked.count("10.0.0.8") == 0);
  CHECK(prober.asked.count("169.254.169.254") == 0);
  CHECK(prober.asked["nowhere.example"] == 1);
  auto text = node.report();
  CHECK(text.find("\"address\":\"10.0.0.7\"") != std::string::npos);
  CHECK(text.find("its address is never probed") != std::string::npos);
  CHECK(text.find("its host name does not resolve") != std::string::npos);
  CHECK(node.shown("p").find("nowhere.example+") != std::string::npos);
  node.deregister("p", "well.example", false);
  node.put("well.example");
  node.advance(10s);
  CHECK(node.shown("p").find("well.example-") != std::string::npos);
}

TEST_CASE("an unhealthy instance follows its host name, but only to addresses that are allowed") {
  probing_node node;
  auto& prober = *node.prober;
  auto is_healthy_with = [&](const std::string& address) {
    prober.leads_to["db.example"] = address;
    node.advance(30s);
    return node.shown("p").find("db.example-") == std::string::npos;
  };
  prober.leads_to["db.example"] = "10.0.0.7";
  node.put("db.example");
  CHECK(is_healthy_with("10.0.0.7"));
  prober.says["10.0.0.7"] = scripted_prober::refused();
  CHECK(!is_healthy_with("")); // its name has gone with it
  prober.says.erase("10.0.0.7");
  CHECK(is_healthy_with(""));
  prober.says["10.0.0.7"] = scripted_prober::silent();
  CHECK(!is_healthy_with("169.254.169.254"));
  CHECK(prober.asked.count("169.254.169.254") == 0);
  CHECK(is_healthy_with("10.0.0.8"));
}

TEST_CASE("an instance whose host name moves is never unhealthy") {
  probing_node node;
  auto& prober = *node.prober;
  prober.leads_to["db.example"] = "10.0.0.1";
  node.put("db.example");
  node.advance(10s);
  for (std::string next : {"10.0.0.2", "10.0.0.3"}) {
    prober.says[std::exchange(prober.leads_to["db.example"], next)] =
      next == "10.0.0.2" ? scripted_prober::refused() : scripted_prober::silent();
    for (int i = 0; i < 300; ++i) {
      node.advance(100ms);
      REQUIRE(node.shown("p") == "db.example+");
    }
    CHECK(prober.asked[next] >= 2);
  }
}

TEST_CASE("a host name that rotates through dead addresses becomes unhealthy") {
  probing_node node;
  auto& prober = *node.prober;
  node.put("db.example");
  for (int i = 0; i < 200; ++i) {
    prober.says[prober.leads_to["db.example"] = "10.0.0." + std::to_string(i)] =
      scripted_prober::silent();
    node.advance(200ms);
  }
  CHECK(node.shown("p") == "db.example-");
}

TEST_CASE("operators see how long a target has been dead, also after a restart") {
  auto disk = std::make_shared<memory_disk>();
  {
    probing_node node(disk);
    node.prober->says["10.0.0.1"] = scripted_prober::refused();
    node.put("10.0.0.1");
    node.put("10.0.0.2");
    node.advance(90s);
    CHECK(node.dead_for(60s) == 1);
    CHECK(node.dead_for(120s) == 0);
    CHECK(node.dead_for(0s) == 1);
    CHECK(node.reported("found") == 2);
  }
  probing_node node(disk);
  node.prober->says["10.0.0.1"] = scripted_prober::refused();
  CHECK(node.shown("p") == "10.0.0.1- 10.0.0.2+");
  node.advance(5s);
  CHECK(node.report().find("\"unhealthySince\":17000") != std::string::npos);
}

TEST_CASE("a restarted actor continues the health checks") {
  probing_node node;
  node.put("10.0.0.1");
  node.put("10.0.0.2");
  node.advance(5s);
  caf::anon_send_exit(node.context->naming.health_check.get(), caf::exit_reason::kill);
  node.prober->says["10.0.0.1"] = scripted_prober::refused();
  node.advance(6s);
  CHECK(node.shown("p") == "10.0.0.1- 10.0.0.2+");
  CHECK(node.reported("targets") == 2);
}

TEST_CASE("a node that finds nearly all targets dead at once waits before it reports them") {
  probing_node node;
  node.silence_many();
  node.advance(20s);
  CHECK(node.shown("p").find('-') == std::string::npos);
  CHECK(node.reported("failing") == 30);
  CHECK(node.report().find("\"suspectsItself\":true") != std::string::npos);
  // Half of the targets respond, so the others are really dead.
  for (int i = 1; i <= 15; ++i)
    node.prober->says.erase("10.0.0." + std::to_string(i));
  node.advance(10s);
  CHECK(node.shown("p").find("10.0.0.1+") != std::string::npos);
  CHECK(node.shown("p").find("10.0.0.30-") != std::string::npos);
  CHECK(node.report().find("\"suspectsItself\":false") != std::string::npos);
}

TEST_CASE("instances that are never probed don't hide that nearly all probes fail") {
  probing_node node;
  for (int i = 1; i <= 10; ++i)
    node.put("host-" + std::to_string(i));
  node.silence_many();
  node.advance(20s);
  CHECK(node.reported("healthy") == 40);
  CHECK(node.reported("failing") == 30);
}

TEST_CASE("targets that stay dead for long are reported") {
  probing_node node;
  node.silence_many();
  node.advance(60s);
  CHECK(node.shown("p").find('+') == std::string::npos);
}

TEST_CASE("each target of a cluster is probed by one node, and by another if that node is lost") {
  simulated_cluster cluster(1);
  for (auto& x : cluster.nodes)
    x.prober = std::make_shared<scripted_prober>();
  cluster.start_all();
  std::string all;
  for (int i = 1; i <= 12; ++i) {
    auto ip = "10.0.0." + std::to_string(i);
    cluster.register_instance(0, "p", ip, {}, false);
    cluster.run(50ms);
  }
  cluster.run(10s);
  auto askers = [&](const std::string& ip) {
    std::set<std::size_t> found;
    for (std::size_t i = 0; i < 3; ++i)
      if (cluster.nodes[i].prober->asked.count(ip) != 0)
        found.insert(i);
    return found;
  };
  std::set<std::size_t> busy;
  for (int i = 1; i <= 12; ++i) {
    auto found = askers("10.0.0." + std::to_string(i));
    CHECK(found.size() == 1);
    busy.merge(found);
  }
  CHECK(busy.size() == 3);
  auto ip = std::string("10.0.0.1");
  auto owner = *askers(ip).begin();
  for (auto& x : cluster.nodes)
    x.prober->says[ip] = scripted_prober::silent();
  CHECK(cluster.run_until(
    [&] {
      for (std::size_t i = 0; i < 3; ++i)
        if (cluster.shown(i, "p").find(ip + '-') == std::string::npos)
          return false;
      return true;
    },
    10s));
  cluster.crash(owner);
  CHECK(cluster.run_until([&] { return askers(ip).size() == 2; }, 10s + 4s));
  for (auto& x : cluster.nodes)
    x.prober->says.clear();
  CHECK(cluster.run_until(
    [&] { return cluster.shown((owner + 1) % 3, "p").find(ip + '+') != std::string::npos; }, 10s));
}

namespace {

/// Three nodes with about thirty targets each. Those of the first node fail.
class doubting_cluster : public simulated_cluster {
public:
  doubting_cluster() : simulated_cluster(1) {
    for (auto& x : nodes)
      x.prober = std::make_shared<scripted_prober>();
    start_all();
    for (int i = 1; i <= 90; ++i)
      register_instance(0, "p", ip(i), {}, false);
    run(10s);
    for (int i = 1; i <= 90; ++i)
      if (prober(0).asked.count(ip(i)) != 0)
        own.push_back(ip(i));
    for (auto& x : own)
      prober(0).says[x] = scripted_prober::silent();
  }

  scripted_prober& prober(std::size_t i) { return *nodes[i].prober; }

  /// How often the other nodes probed the targets of the first one.
  int asked_elsewhere() {
    int sum = 0;
    for (auto& x : own)
      sum += prober(1).asked[x] + prober(2).asked[x];
    return sum;
  }

  bool all_dead(std::size_t i) {
    auto seen = shown(i, "p");
    return std::all_of(own.begin(), own.end(),
                       [&](auto& x) { return seen.find(x + '-') != std::string::npos; });
  }

  std::vector<std::string> own;

private:
  static std::string ip(int i) { return "10.0.1." + std::to_string(i); }
};

} // namespace

TEST_CASE("a target that another node finds healthy stays healthy while that node reports it") {
  doubting_cluster cluster;
  REQUIRE(cluster.own.size() >= 20);
  CHECK(cluster.asked_elsewhere() == 0);
  cluster.run(90s);
  for (std::size_t i = 0; i < 3; ++i)
    CHECK(cluster.shown(i, "p").find('-') == std::string::npos);
  auto asked = cluster.asked_elsewhere();
  CHECK(asked >= 3);
  CHECK(asked <= 3 * 18);
}

TEST_CASE("a target that another node finds dead as well is reported immediately") {
  doubting_cluster cluster;
  for (auto& x : cluster.own)
    for (std::size_t i = 1; i < 3; ++i)
      cluster.prober(i).says[x] = scripted_prober::silent();
  CHECK(cluster.run_until([&] { return cluster.all_dead(2); }, 15s));
  CHECK(cluster.asked_elsewhere() >= 3);
}

TEST_CASE("the confirmation of a short outage doesn't apply to a later local fault") {
  doubting_cluster cluster;
  for (auto& x : cluster.own)
    for (std::size_t i = 1; i < 3; ++i)
      cluster.prober(i).says[x] = scripted_prober::silent();
  REQUIRE(cluster.run_until([&] { return cluster.asked_elsewhere() >= 3; }, 15s));
  for (std::size_t i = 0; i < 3; ++i)
    cluster.prober(i).says.clear();
  cluster.run(40s);
  for (auto& x : cluster.own)
    cluster.prober(0).says[x] = scripted_prober::silent();
  cluster.run(25s);
  CHECK(cluster.shown(1, "p").find('-') == std::string::npos);
}

TEST_CASE("a second local fault is suspected for as long as the first") {
  probing_node node;
  node.silence_many();
  node.advance(20s);
  node.prober->says.clear();
  node.advance(60s);
  CHECK(node.reported("failing") == 0);
  node.silence_many();
  node.advance(10s);
  CHECK(node.shown("p").find('-') == std::string::npos);
}

TEST_SUITE_END();
