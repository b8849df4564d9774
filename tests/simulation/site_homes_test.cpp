// Mirrors and moves of their homes in virtual time, one case at a time.
#include "actors/sites/feed_page.hpp"
#include "tests/kit/home_command.hpp"

TEST_SUITE_BEGIN("site homes");

using namespace nacre;
using namespace nacre::test;

namespace {

/// Site `a` has node 0, and site `b` the nodes 1 to 3. Each follows the other.
class two_homes : public simulated_sites {
public:
  using result = home_command::state;

  two_homes() : simulated_sites(1, {1, 3}) {
    start_sites();
    for (std::size_t i : {0U, 1U})
      REQUIRE(change(i, replicated::change_sites{sites::put_site{settings_of(1 - i)}}).ok());
  }

  outcome change(std::size_t i, replicated::command x) {
    auto write = request_change(*nodes[i].context, std::move(x));
    REQUIRE(run_until([&] { return write.done(); }, 30s));
    return write.results->at(0);
  }

  void put(std::size_t i, const std::string& group, const std::string& data_id,
           std::string content) {
    configs::publish x;
    x.key = {"public", group, data_id};
    x.content = std::move(content);
    REQUIRE(change(i, replicated::change_config{std::move(x)}).ok());
  }

  bool agree(const std::string& group, const std::string& data_id) const {
    auto at = [&](std::size_t i) {
      return nodes[i].context->configs.table.find({"public", group, data_id});
    };
    return at(0) && at(1) && at(0)->formal.md5 == at(1)->formal.md5;
  }

  result home(std::size_t i, const std::string& site, const std::string& group) {
    home_command command(*this, i, site, {"public", group});
    auto state = result::running;
    while ((state = command.step()) == result::running)
      run(100ms);
    return state;
  }

  bool says(std::size_t i, const std::string& path, const std::string& text) {
    return ask(i, http_method::get, "/nacre/admin/" + path).text.find(text) != std::string::npos;
  }

  std::string state_of_mirror() {
    json_document answer(ask(1, http_method::get, "/nacre/admin/sites").text);
    return std::string(answer.root()["mirrors"].elements().at(0)["state"].string().value_or(""));
  }
};

} // namespace

TEST_CASE("a mirror is loading until its first copy is complete, however long that takes") {
  two_homes world;
  for (int i = 0; i < 450; ++i)
    world.put(0, "G", std::to_string(i), std::string(1'000, 'x'));
  world.line.bytes_per_s = 20'000;
  REQUIRE(world
            .change(1, replicated::change_sites{sites::set_home{
                         {{"public", "G"}, "a", store_id(*world.nodes[0].context)}}})
            .ok());
  for (auto span : {5s, 20s}) {
    world.run(span);
    CHECK(world.state_of_mirror() == "loading");
    CHECK(world.says(2, "status", "site-mirror-loading"));
  }
  world.run(25s);
  CHECK(world.nodes[1].context->configs.table.size() == 450);
  CHECK(world.state_of_mirror() == "current");
  CHECK(!world.says(2, "status", "site-mirror"));
}

TEST_CASE("a version whose request always fails blocks neither its group nor the others") {
  two_homes world;
  for (auto* group : {"G", "H"})
    world.put(0, group, "first", "1");
  REQUIRE(world.home(1, "a", "*") == two_homes::result::done);
  world.on_answer = [](std::size_t, const std::string& target, std::string& body) {
    if (target.find("dataId=bad") != target.npos)
      body.clear();
  };
  world.line.cuts = {{1, 0}, {2, 0}, {3, 0}};
  world.put(0, "G", "bad", "1");
  for (auto* group : {"G", "H"})
    world.put(0, group, "good", "1");
  world.line.cuts.clear();
  CHECK(world.run_until([&] { return world.agree("G", "good") && world.agree("H", "good"); }, 15s));
  CHECK(!world.agree("G", "bad"));
}

TEST_CASE("if the leader can't reach the home, the status names the remedy") {
  two_homes world;
  world.put(0, "G", "x", "1");
  REQUIRE(world.home(1, "a", "G") == two_homes::result::done);
  std::size_t leader = 1;
  while (!world.nodes.at(leader).context->store.view.get()->leads_here)
    ++leader;
  world.line.cuts = {{leader, 0}};
  world.put(0, "G", "x", "2");
  world.run(25s);
  CHECK(world.says(1 + leader % 3, "status", "site-mirror-stale"));
  CHECK(world.says(1 + leader % 3, "status", "run nacre store transfer"));
  pending_write transfer;
  caf::anon_send(world.nodes[leader].context->store.raft.get(),
                 transfer_leadership{{}, transfer.ticket()});
  CHECK(world.run_until([&] { return world.agree("G", "x"); }, 10s));
}

TEST_CASE("a failover during a planned move drops nothing, also after a restart") {
  two_homes world;
  world.put(0, "G", "x", "1");
  REQUIRE(world.home(1, "a", "G") == two_homes::result::done);
  world.line.cuts = {{1, 0}, {2, 0}, {3, 0}};
  world.put(0, "G", "x", "2");
  CHECK(world.home(0, "b", "G") == two_homes::result::failed);
  REQUIRE(world.home(1, "here", "G") == two_homes::result::done);
  world.line.cuts.clear();
  world.crash(0);
  world.start_node(0);
  world.run(15s);
  CHECK(!world.agree("G", "x"));
  CHECK(world.says(0, "sites", "b lacks changes of this site"));
  world.put(1, "G", "x", "2");
  world.put(1, "G", "y", "1");
  CHECK(world.run_until([&] { return world.agree("G", "y"); }, 10s));
}

TEST_CASE("a site that records no moves only becomes the home of a group that is empty here") {
  two_homes world;
  world.on_answer = [](std::size_t, const std::string&, std::string& body) {
    constexpr std::string_view evidence = R"("recordsMoves":true,)";
    for (auto at = body.find(evidence); at != std::string::npos; at = body.find(evidence))
      body.erase(at, evidence.size());
  };
  world.put(0, "EMPTY", "x", "1");
  world.put(1, "USED", "x", "1");
  for (const std::string group : {"USED", "*"})
    CHECK(world.says(1, "sites/home/preview?home=a&namespaceId=public&groupName=" + group,
                     "a can't record a move"));
  CHECK(world.home(1, "a", "EMPTY") == two_homes::result::done);
  CHECK(world.agree("EMPTY", "x"));
}

TEST_SUITE_END();
