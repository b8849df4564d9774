// The store of a single node: acknowledged data survives killed actors and disk errors.
#include <doctest/doctest.h>

#include "actors/store/replicated_state.hpp"
#include "tests/kit/deterministic.hpp"

TEST_SUITE_BEGIN("store");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

namespace {

constexpr auto operator_address = "10.9.9.9";

pending_write ask(node_fixture& node, replicated::command command, std::string by = {}) {
  return request_change(*node.context, std::move(command), std::move(by));
}

pending_write set_weight(node_fixture& node, const std::string& service, const std::string& ip,
                         double weight) {
  return ask(
    node, replicated::put_overrides{node.name(service), {{ip + ":80:DEFAULT", {weight, true, {}}}}},
    operator_address);
}

double weight_of(const node_fixture& node, const std::string& service, const std::string& ip) {
  auto view = node.find(service);
  auto found = view ? view->find_instance(ip, 80, "DEFAULT") : std::nullopt;
  return found ? found->weight : -1;
}

std::string report_of(node_fixture& node) {
  pending_write write;
  caf::anon_send(node.context->store.raft.get(), describe_store{write.ticket()});
  node.settle();
  return write.results->at(0).text;
}

} // namespace

TEST_CASE("a restarted node shows everything that was committed") {
  auto disk = std::make_shared<memory_disk>();
  {
    node_fixture node(1, {}, 3, disk);
    CHECK(node.context->store.is_shown);
    auto registered = node.register_instance("kept", "10.0.0.1", {{"k", "v"}}, false);
    node.register_instance("kept", "10.0.0.2", {}, false);
    node.settle();
    CHECK(registered.code() == ec::none);
    CHECK(set_weight(node, "kept", "10.0.0.1", 7.0).results->empty()); // not before it is committed
    node.deregister("kept", "10.0.0.2", false);
    service_metadata settings;
    settings.protect_threshold = 0.5;
    ask(node, replicated::create_service{node.name("empty"), settings});
    ask(node, replicated::put_namespace{{"dev", "Dev", ""}, false});
    ask(node, replicated::set_switch{"pushEnabled", "false"});
    node.settle();
    pending_write local; // a switch for this node only is not stored
    caf::anon_send(node.context->store.publisher.get(),
                   set_local_switch{"autoChangeHealthCheckEnabled", "false", local.ticket()});
    node.settle();
    CHECK(local.code() == ec::none);
    CHECK(weight_of(node, "kept", "10.0.0.1") == 7.0);
  }
  node_fixture node(2, {}, 2, disk);
  CHECK(node.context->store.is_shown);
  CHECK(node.shown("kept") == "10.0.0.1+");
  auto view = node.find("kept");
  CHECK(view->kind == service_kind::persistent);
  CHECK(find_metadata(view->find_instance("10.0.0.1", 80, "DEFAULT")->metadata, "k"));
  CHECK(weight_of(node, "kept", "10.0.0.1") == 7.0);
  REQUIRE(node.find("empty"));
  CHECK(node.find("empty")->listed);
  CHECK(node.find("empty")->metadata->protect_threshold == 0.5);
  auto& store = node.context->naming.metadata;
  CHECK(store.find_namespace("dev")->name == "Dev");
  CHECK_FALSE(store.switches()->push_enabled);
  auto overrides = store.overrides(node.key("kept")->view());
  CHECK(overrides->at("10.0.0.1:80:DEFAULT")->set_by == operator_address);
  // The restarted node continues from there.
  auto again = node.register_instance("kept", "10.0.0.3", {}, false);
  node.settle();
  CHECK(again.code() == ec::none);
  CHECK(node.shown("kept") == "10.0.0.1+ 10.0.0.3+");
}

TEST_CASE("a refused switch is not written to the disk") {
  node_fixture node;
  node.advance(2s);
  auto rounds = node.disk->rounds;
  std::string huge(2'000'000, 'x');
  for (auto& [given_entry, value] : {std::pair<std::string, std::string>("masters", huge),
                                     {"clientBeatInterval", huge},
                                     {huge, "1"},
                                     {"distroThreshold", "x"}}) {
    auto& entry = given_entry;
    CAPTURE(entry.substr(0, 64));
    auto refused = ask(node, replicated::set_switch{entry, value});
    node.settle();
    REQUIRE(refused.done());
    CHECK(refused.code() == ec::illegal_value);
  }
  CHECK(node.disk->rounds == rounds);
  auto taken = ask(node, replicated::set_switch{"pushEnabled", "false"});
  node.settle();
  REQUIRE(taken.done());
  CHECK(taken.code() == ec::none);
  CHECK(node.disk->rounds > rounds);
}

TEST_CASE("a service with settings stays until it is removed, even without instances") {
  node_fixture node;
  ask(node, replicated::create_service{node.name("s"), {}});
  node.advance(200s, 1s);
  REQUIRE(node.find("s"));
  CHECK(node.find("s")->listed);
  auto removed = ask(node, replicated::remove_service{node.name("s")});
  node.settle();
  CHECK(removed.code() == ec::none);
  CHECK_FALSE(node.find("s")->listed);
  CHECK_FALSE(node.context->naming.metadata.metadata(node.key("s")->view()));
  auto again = ask(node, replicated::remove_service{node.name("s")});
  node.settle();
  CHECK(again.code() == ec::service_not_found);
  node.advance(70s, 1s);
  CHECK_FALSE(node.find("s"));
}

TEST_CASE("a service that is created during a registration has the committed type") {
  under_seeds([](std::uint64_t seed) {
    node_fixture node(seed);
    node.register_instance("s", "10.0.0.1");
    auto created = ask(node, replicated::create_service{node.name("s"), {}});
    node.advance(1s);
    bool is_persistent = created.code() == ec::none;
    CHECK(node.find("s")->kind
          == (is_persistent ? service_kind::persistent : service_kind::ephemeral));
    CHECK(node.shown("s") == (is_persistent ? "" : "10.0.0.1+"));
    auto late = node.register_instance("s", "10.0.0.2");
    node.advance(1s);
    CHECK(late.code() == (is_persistent ? ec::kind_conflict : ec::none));
  });
}

TEST_CASE("removing a service while an instance registers is refused, or removes its settings") {
  under_seeds([](std::uint64_t seed) {
    node_fixture node(seed);
    service_metadata settings;
    settings.ephemeral = true;
    ask(node, replicated::create_service{node.name("s"), settings});
    node.settle();
    auto removed = ask(node, replicated::remove_service{node.name("s")});
    auto registered = node.register_instance("s", "10.0.0.1");
    node.advance(1s);
    CHECK(registered.code() == ec::none);
    CHECK(node.shown("s") == "10.0.0.1+");
    bool is_kept = removed.code() != ec::none;
    CHECK((node.find("s")->metadata != nullptr) == is_kept);
    CHECK((node.context->naming.metadata.metadata(node.key("s")->view()) != nullptr) == is_kept);
  });
}

TEST_CASE("an override applies while it is stored, even if its service was empty in between") {
  node_fixture node;
  node.subscribe("s", "10.9.9.9");
  node.register_instance("s", "10.0.0.1");
  node.settle();
  ask(node, replicated::put_overrides{node.name("s"), {{"10.0.0.1:80:DEFAULT", {5.0, true, {}}}}},
      "10.9.9.9");
  node.settle();
  node.deregister("s", "10.0.0.1");
  while (!node.find("s") || node.find("s")->listed) {
    node.subscribe("s", "10.9.9.9");
    node.advance(1s);
  }
  REQUIRE(node.context->naming.metadata.overrides(node.key("s")->view()));
  node.register_instance("s", "10.0.0.1");
  node.settle();
  CHECK(node.find("s")->find_instance("10.0.0.1", 80, "DEFAULT")->weight == 5.0);
}

TEST_CASE("if both types of instances register at once, only the committed type remains") {
  under_seeds(
    [](std::uint64_t seed) {
      auto disk = std::make_shared<memory_disk>();
      std::string shown;
      {
        node_fixture node(seed, {}, 3, disk);
        auto persistent = node.register_instance("s", "10.0.0.1", {}, false);
        auto ephemeral = node.register_instance("s", "10.0.0.2");
        node.advance(1s);
        bool agreed = persistent.code() == ec::none;
        CHECK((agreed || persistent.code() == ec::kind_conflict));
        // If the persistent instance was refused, the ephemeral one must have been accepted.
        CHECK((agreed || ephemeral.code() == ec::none));
        CHECK(node.shown("s") == (agreed ? "10.0.0.1+" : "10.0.0.2+"));
        auto late = node.register_instance("s", "10.0.0.3", {}, agreed);
        node.advance(1s);
        CHECK(late.code() == ec::kind_conflict);
        caf::anon_send_exit(node.context->naming.directory.find_actor(node.key("s")->view()),
                            caf::exit_reason::kill);
        node.advance(1s);
        CHECK(node.shown("s") == (agreed ? "10.0.0.1+" : "10.0.0.2+"));
        shown = agreed ? "10.0.0.1+" : "";
      }
      node_fixture node(seed, {}, 3, disk);
      CHECK(node.shown("s") == shown);
    },
    200);
}

TEST_CASE("if any actor is killed, acknowledged data remains, also after a restart") {
  under_seeds(
    [](std::uint64_t seed) {
      auto disk = std::make_shared<memory_disk>();
      std::vector<pending_write> writes;
      auto ip_of = [](std::size_t i) { return "10.0.0." + std::to_string(i); };
      auto check_all = [&](const node_fixture& node) {
        for (std::size_t i = 0; i < writes.size(); ++i) {
          CAPTURE(i);
          auto view = node.find("s");
          bool is_there = view && view->find_instance(ip_of(i), 80, "DEFAULT");
          if (writes[i].code() == ec::none)
            CHECK(is_there);
        }
      };
      std::string shown;
      {
        node_fixture node(seed, {}, 2, disk);
        auto& store = node.context->store;
        for (std::size_t i = 0; i < 30; ++i) {
          writes.push_back(node.register_instance("s", ip_of(i), {}, false));
          for (auto n = node.rng() % 12; n > 0; --n)
            node.step();
          switch (node.rng() % 12) {
            case 0:
              caf::anon_send_exit(store.raft.get(), caf::exit_reason::kill);
              break;
            case 1:
              caf::anon_send_exit(store.writer.get(), caf::exit_reason::kill);
              break;
            case 2:
              caf::anon_send_exit(store.change_keeper.get(), caf::exit_reason::kill);
              break;
            case 3:
              caf::anon_send_exit(store.publisher.get(), caf::exit_reason::kill);
              break;
            case 4:
              node.advance(300ms);
              break;
            default:
              break;
          }
        }
        node.advance(10s);
        for (auto& x : writes)
          REQUIRE(x.done());
        auto last = node.register_instance("s", "10.0.1.1", {}, false);
        node.advance(1s);
        CHECK(last.code() == ec::none);
        check_all(node);
        shown = node.shown("s");
      }
      node_fixture node(seed, {}, 2, disk);
      check_all(node);
      CHECK(node.shown("s") == shown);
    },
    300);
}

TEST_CASE("while the disk fails, writes are refused and reads continue, until it recovers") {
  node_fixture node;
  node.disk->fails = "no space left";
  auto first = node.register_instance("p", "10.0.0.1", {}, false);
  auto ephemeral = node.register_instance("e", "10.0.0.1");
  node.settle();
  CHECK(ephemeral.code() == ec::none);
  node.advance(3s + 250ms);
  CHECK(first.code() == ec::unavailable);
  auto second = node.register_instance("p", "10.0.0.2", {}, false);
  node.settle();
  CHECK(second.code() == ec::unavailable);
  CHECK(second.results->at(0).text.find("no space left") != std::string::npos);
  CHECK(report_of(node).find("no space left") != std::string::npos);
  node.disk->fails.clear();
  node.advance(2s);
  auto third = node.register_instance("p", "10.0.0.3", {}, false);
  node.settle();
  CHECK(third.code() == ec::none);
  // The first write got no response in time, but was committed later.
  CHECK(node.shown("p") == "10.0.0.1+ 10.0.0.3+");
}

TEST_CASE("a node that starts with a full disk serves the data that it has read") {
  auto disk = std::make_shared<memory_disk>();
  {
    node_fixture node(1, {}, 3, disk);
    node.register_instance("p", "10.0.0.1", {}, false);
    node.settle();
  }
  disk->is_full = true;
  for (bool is_new : {false, true}) {
    CAPTURE(is_new);
    if (is_new) {
      disk = std::make_shared<memory_disk>();
      disk->is_full = true;
    }
    disk->fails = "no space left";
    node_fixture node(2, {}, 3, disk);
    CHECK(node.context->store.is_shown);
    CHECK(node.shown("p") == (is_new ? "" : "10.0.0.1+"));
    auto ephemeral = node.register_instance("e", "10.0.0.1");
    auto refused = node.register_instance("p", "10.0.0.2", {}, false);
    node.settle();
    CHECK(ephemeral.code() == ec::none);
    CHECK(refused.code() == ec::unavailable);
    CHECK(refused.results->at(0).text.find("no space left") != std::string::npos);
    disk->fails.clear();
    node.advance(2s);
    auto written = node.register_instance("p", "10.0.0.3", {}, false);
    node.settle();
    CHECK(written.code() == ec::none);
    CHECK(node.shown("p") == (is_new ? "10.0.0.3+" : "10.0.0.1+ 10.0.0.3+"));
  }
}

TEST_CASE("a long log is replaced by a state without losing data") {
  auto disk = std::make_shared<memory_disk>();
  std::string shown;
  {
    node_fixture node(1, {}, 2, disk);
    std::string text(1'000, 'x');
    for (int i = 0; i < 20'000 && disk->states < 2; ++i) {
      node.register_instance("s", "10.0.0." + std::to_string(i % 50),
                             {{"k", text + std::to_string(i)}}, false);
      node.settle();
    }
    CHECK(disk->states == 2);
    CHECK(report_of(node).find("\"storedStates\":2") != std::string::npos);
    shown = node.shown("s");
  }
  CHECK(disk->load()->member.entries.size() < 10'000);
  node_fixture node(1, {}, 2, disk);
  CHECK(node.shown("s") == shown);
}

TEST_CASE("a linearizable read immediately includes all acknowledged writes") {
  node_fixture node;
  for (int i = 1; i < 20; ++i) {
    auto ip = "10.0.0." + std::to_string(i);
    auto write = node.register_instance("s", ip, {}, false);
    node.settle();
    REQUIRE(write.code() == ec::none);
    pending_write read;
    caf::anon_send(node.context->store.raft.get(), confirm_reads{read.ticket()});
    node.settle();
    CHECK(read.code() == ec::none);
    CHECK(node.shown("s").find(ip + '+') != std::string::npos);
  }
}

TEST_CASE("a single node has no other node to transfer its leadership to, or to remove") {
  node_fixture node;
  for (auto text : {"", "1", "10.0.0.1:8848"}) {
    pending_write transferred;
    pending_write removed;
    auto store = node.context->store.raft.get();
    caf::anon_send(store, transfer_leadership{text, transferred.ticket()});
    caf::anon_send(store, remove_member{text, removed.ticket()});
    node.settle();
    CHECK(transferred.code() == ec::illegal_value);
    CHECK(removed.code() == ec::illegal_value);
  }
}

TEST_CASE("writes that are too large or too many are refused") {
  node_fixture node;
  auto propose_of = [&](std::size_t bytes, const std::string& ip) {
    instance x;
    x.ip = ip;
    x.port = 80;
    x.ephemeral = false;
    x.metadata = metadata_map{{"k", std::string(bytes, 'x')}};
    pending_write write;
    caf::anon_send(node.context->store.raft.get(),
                   propose{replicated::put_instance{replicated::name_of(*node.key("s")), x}, "",
                           write.ticket()});
    return write;
  };
  auto too_large = propose_of(8'500'000, "10.0.0.1");
  std::vector<pending_write> many;
  for (int i = 2; i < 12; ++i)
    many.push_back(propose_of(8'000'000, "10.0.0." + std::to_string(i)));
  node.settle();
  CHECK(too_large.code() == ec::limit_reached);
  CHECK(many.front().code() == ec::none);
  CHECK(many.back().code() == ec::unavailable);
  auto later = propose_of(10, "10.0.0.1");
  node.settle();
  CHECK(later.code() == ec::none);
  CHECK(report_of(node).find("\"waitingBytes\":0") != std::string::npos);
}

TEST_SUITE_END();
