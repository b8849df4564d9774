// Two joined sites in virtual time, one case at a time.
#include "tests/kit/simulated_sites.hpp"

#include <regex>

#include "actors/cluster/readiness.hpp"
#include "actors/sites/feed_page.hpp"

TEST_SUITE_BEGIN("sites");

using namespace nacre;
using namespace nacre::test;

namespace {

const config_group shared_group{"public", "G"};

/// Site `a` has node 0, and site `b` the nodes 1 to 3.
class two_sites : public simulated_sites {
public:
  two_sites() : simulated_sites(1, {1, 3}) {}

  outcome change(std::size_t i, replicated::command x) {
    auto write = request_change(*nodes[i].context, std::move(x));
    REQUIRE(run_until([&] { return write.done(); }, 30s));
    return write.results->at(0);
  }

  outcome command(sites::change x) { return change(1, replicated::change_sites{std::move(x)}); }

  /// `b` follows `a`, which has one instance of `shop`.
  void join() {
    start_sites();
    register_instance(0, "shop", ip_at(0, 1), {}, false);
    REQUIRE(command(sites::put_site{settings_of(0)}).ok());
    run(3s);
  }

  /// `a` becomes the home of `shared_group`.
  void mirror() {
    REQUIRE(command(sites::put_home{shared_group, "a", store_id(*nodes[0].context)}).ok());
  }

  bool says(std::size_t i, const std::string& path, const std::string& text) {
    auto answer = ask(i, http_method::get, path).text;
    CAPTURE(answer);
    return answer.find(text) != answer.npos;
  }
};

configs::publish version_of(std::string content) {
  configs::publish x;
  x.key = shared_group.key("a");
  x.content = std::move(content);
  return x;
}

} // namespace

TEST_CASE("each node reports the one that can't reach a site") {
  two_sites world;
  world.join();
  world.line.cuts.insert({3, 0});
  world.run(25s);
  auto node = "\"node\":\"" + world.nodes[3].address + '"';
  CHECK(world.says(1, "/nacre/admin/status", R"("name":"site-stale","severity":"error",)" + node));
  CHECK(world.says(1, "/nacre/admin/sites", R"(no answer in 5 s",)" + node));
  CHECK(world.says(1, "/nacre/admin/sites?node=" + world.nodes[2].address, R"("state":"current")"));
}

TEST_CASE("a node that starts is not ready before it has the lists of other sites") {
  two_sites world;
  world.join();
  world.line.bytes_per_s = 50;
  world.crash(3);
  world.start_node(3);
  REQUIRE(world.run_until(
    [&] { return why_not_serving(*world.nodes[3].context) == obstacle::none; }, 20s));
  CHECK(world.listed(3, "shop") == world.ip_at(0, 1));
}

TEST_CASE("a node that starts during a cut waits for all servers at once, and then warms up") {
  two_sites world;
  world.join();
  REQUIRE(world.change(0, replicated::change_sites{sites::put_site{world.settings_of(1)}}).ok());
  world.line.cuts.insert({0, 1});
  world.node_options.push.warm_up = 5s;
  world.crash(0);
  world.start_node(0);
  auto& node = *world.nodes[0].context;
  REQUIRE(world.run_until([&] { return why_not_serving(node) == obstacle::none; }, 7s));
  CHECK(why_in_doubt(node) == obstacle::warming_up);
}

TEST_CASE("lists stay while the providers of a restarted site return") {
  two_sites world;
  world.join();
  world.register_instance(0, "pay", world.ip_at(0, 2));
  world.run(2s);
  world.node_options.push.warm_up = 30s;
  world.crash(0);
  world.start_node(0);
  world.run(10s);
  auto subscriber = world.connect(0);
  world.subscribe(subscriber, "pay");
  world.register_instance(0, "cart", world.ip_at(0, 3));
  world.run(10s);
  CHECK(world.listed(1, "cart") == world.ip_at(0, 3));
  world.run(5s);
  CHECK(world.says(1, "/nacre/admin/sites", R"("state":"current")"));
  CHECK(world.listed(1, "pay") == world.ip_at(0, 2));
  CHECK(world.run_until([&] { return world.listed(1, "pay").empty(); }, 15s));
}

TEST_CASE("a mirror shows its configurations after a restart without its home") {
  two_sites world;
  world.join();
  REQUIRE(world.change(0, replicated::change_config{version_of("1")}).ok());
  world.mirror();
  world.run(3s);
  world.crash(0);
  world.crash(1);
  world.start_node(1);
  world.run(15s);
  CHECK(world.says(1, "/nacre/admin/sites", R"("configurations":1)"));
}

TEST_CASE("an answer without the home's last change is not taken for a restored home") {
  two_sites world;
  world.join();
  REQUIRE(world.change(0, replicated::change_config{version_of("1")}).ok());
  world.mirror();
  world.run(3s);
  world.on_answer = [](std::size_t, const std::string&, std::string& body) {
    if (auto field = body.find("lastChange"); field != body.npos)
      body[field] = 'p';
  };
  REQUIRE(world.change(0, replicated::change_config{version_of("2")}).ok());
  world.run(10s);
  world.on_answer = nullptr;
  auto md5_at = [&](std::size_t i) {
    return world.nodes[i].context->configs.table.find(shared_group.key("a"))->formal.md5;
  };
  CHECK(md5_at(1) != md5_at(0));
  CHECK(world.run_until([&] { return md5_at(1) == md5_at(0); }, 15s));
}

TEST_CASE("a mirror that has never needed a copy notices that its home went back to old data") {
  two_sites world;
  world.join();
  for (std::size_t i : {0U, 1U})
    REQUIRE(world.change(i, replicated::change_config{version_of("new")}).ok());
  world.mirror();
  world.run(3s);
  world.on_answer = [](std::size_t, const std::string&, std::string& body) {
    body = std::regex_replace(body, std::regex(R"("lastChange":"\d+")"), R"("lastChange":"0")");
  };
  REQUIRE(world.change(0, replicated::change_config{version_of("old")}).ok());
  world.run(5s);
  CHECK(world.says(1, "/nacre/admin/status", "site-store-changed"));
}

TEST_CASE("sites that start together don't wait for each other") {
  two_sites world;
  world.join();
  REQUIRE(world.change(0, replicated::change_sites{sites::put_site{world.settings_of(1)}}).ok());
  for (std::size_t i = 0; i < world.nodes.size(); ++i)
    world.crash(i);
  world.start_sites();
  CHECK(world.run_until([&] { return world.listed(2, "shop") == world.ip_at(0, 1); }, 10s));
}

TEST_CASE("copies that were read before other ones are refused") {
  two_sites world;
  world.join();
  world.line.cuts = {{1, 0}, {2, 0}, {3, 0}};
  world.mirror();
  auto counter = world.nodes[1].context->sites.mirrors.get()->find(shared_group)->counter;
  CHECK(world.change(1, replicated::copy_configs{shared_group, counter, {version_of("new")}}).ok());
  CHECK(world.change(1, replicated::copy_configs{shared_group, counter, {version_of("old")}}).code
        == ec::config_conflict);
}

TEST_CASE("a site follows at most 16 others, in the order of the operator") {
  two_sites world;
  world.start_sites();
  auto add = [&](int number, std::uint32_t place) {
    return world.command(sites::put_site{{std::to_string(number), {"10.9.0.1"}}, place});
  };
  for (int number = 1; number <= 16; ++number)
    REQUIRE(add(number, 0).ok());
  CHECK(add(17, 0).text == "there can be at most 16 followed sites");
  CHECK(add(16, 2).ok());
  CHECK(world.nodes[1].context->sites.settings.get()->followed[1].name == "16");
}

TEST_SUITE_END();
