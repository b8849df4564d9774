#include "actors/naming/service.hpp"
#include "protocol/text/json_reader.hpp"
#include "tests/kit/access.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <future>
#include <set>
#include <string>
#include <thread>
#include <utility>
#include <vector>

TEST_SUITE_BEGIN("actors");

using namespace nacre;
using namespace nacre::test;

namespace {

constexpr std::string_view tree_path = "/nacre/admin/actors/tree";

/// The answer about all actors of a node.
struct actor_outline {
  explicit actor_outline(std::string answer) : text(std::move(answer)), document(text) {
    for (auto& x : document.root()["actors"].elements())
      (x["kind"].string() == "service" ? services : others).push_back(x);
  }

  std::set<std::string> names() const {
    std::set<std::string> result;
    for (auto& x : services)
      result.insert(std::string(x["key"].string().value_or("")));
    return result;
  }

  const std::string text;
  json_document document;
  std::vector<json_value> services;
  std::vector<json_value> others;
};

void register_services(http_node& node, const std::string& prefix, int count) {
  for (int i = 0; i < count; ++i)
    node.register_instance(prefix + std::to_string(i), "10.0.0.1");
  node.settle();
}

struct throwing_sink final : datagram_sink {
  void send(const std::string&, std::uint16_t, std::shared_ptr<const std::string>) override {
    throw std::runtime_error("no route\nto secret");
  }
};

/// Sends the request as the user `nacos`. @returns where the response will be
std::shared_ptr<keeping_sink> request_restart(http_node& node, std::uint64_t actor) {
  auto token = token_of("nacos", node.context->clock.wall());
  auto target = "/nacre/admin/actors/" + std::to_string(actor) + "/restart";
  auto request = request_of(http_method::post, "POST", target);
  request.access_token = token;
  auto sink = std::make_shared<keeping_sink>();
  node.routes.handle(request, sink);
  return sink;
}

} // namespace

TEST_CASE("the tree of actors lists a few services, but counts all of them and their messages") {
  http_node node;
  register_services(node, "s", 40);
  actor_outline tree(node.done(http_method::get, tree_path));
  CHECK(tree.services.size() == 8);
  auto root = tree.document.root();
  CHECK(root["count"].number() == static_cast<double>(tree.others.size() + 40));
  auto groups = root["groups"].elements();
  REQUIRE(groups.size() == 1);
  CHECK(groups[0]["kind"].string() == "service");
  CHECK(groups[0]["count"].number() == 40);
  CHECK(groups[0]["parent"].number() == tree.services[0]["parent"].number());
  CHECK(groups[0]["messagesHandled"].number() == 40);
}

TEST_CASE("the tree lists the services that changed last, and first those that failed") {
  http_node node;
  register_services(node, "old", 2);
  auto failed_at = node.now_ms();
  caf::anon_send_exit(node.context->naming.directory.find_actor(node.key("old0")->view()),
                      caf::exit_reason::kill);
  node.advance(1s);
  register_services(node, "new", 40);
  actor_outline tree(node.done(http_method::get, tree_path));
  REQUIRE(tree.services.size() == 8);
  CHECK_FALSE(tree.names().contains("public@@DEFAULT_GROUP@@old1"));
  auto& first = tree.services[0];
  CHECK(first["key"].string() == "public@@DEFAULT_GROUP@@old0");
  CHECK(first["restarts"].number() == 1);
  CHECK(first["lastFailureAt"].number() == static_cast<double>(1'700'000'000'000 + failed_at));
  CHECK(tree.services[1]["lastFailureAt"].is_null());
}

TEST_CASE("the tree shows services and connections only to users who may list them") {
  http_node node(with_access({}));
  set_users(node.context->access.table,
            {{"nacos", {}}, {"ann", {{"public:DEFAULT_GROUP:naming/s3", "r"}}}});
  register_services(node, "s", 5);
  auto tree_of = [&](const std::string& user) {
    auto token = token_of(user, node.context->clock.wall());
    auto request = request_of(http_method::get, "GET", tree_path);
    request.access_token = token;
    return body_of(node.ask(request));
  };
  CHECK(actor_outline(tree_of("nacos")).services.size() == 5);
  actor_outline tree(tree_of("ann"));
  CHECK(tree.names() == std::set<std::string>{"public@@DEFAULT_GROUP@@s3"});
  CHECK(tree.others.size() > 10);
  CHECK(node.get(tree_path).status == 403);
}

TEST_CASE("the history of a service names each reason with a fixed code and with clear words") {
  struct row {
    std::string_view why, reason;
  };
  // Scripts compare the codes, so they can't change.
  const row rows[] = {
    {"request", "request"},
    {"beat", "beat"},
    {"beats stopped", "heartbeats stopped"},
    {"queries stopped", "queries stopped"},
    {"restart", "restart"},
    {"connection closed", "connection closed"},
    {"connection silent", "connection silent"},
    {"peer", "peer"},
    {"peer lost", "node lost"},
    {"a persistent instance was agreed on", "service became persistent"},
    {"probe", "probe"},
    {"override ended", "override ended"},
  };
  http_api node;
  auto service = make_service_ref({"public", "DEFAULT_GROUP", "s"});
  for (std::uint8_t i = 0; i < std::size(rows); ++i) {
    change_event event;
    event.why = static_cast<change_reason>(i);
    node.context->naming.history.add(service, std::move(event));
  }
  auto text = body_of(node.get("/nacre/admin/services/s/history"));
  json_document document(text);
  auto events = document.root()["events"];
  REQUIRE(events.size() == std::size(rows));
  auto expected = std::begin(rows);
  for (auto& x : events.elements()) {
    CHECK(x["why"].string() == expected->why);
    CHECK(x["reason"].string() == expected->reason);
    ++expected;
  }
}

TEST_CASE("messages are counted by kind and type, without those of the inspector") {
  http_node node;
  register_services(node, "s", 3);
  auto before = node.done(http_method::get, "/nacre/admin/actors/messages");
  CHECK(before.find(R"("kind":"service","message":"client_register_service",)"
                    R"("event":"ClientRegisterServiceEvent","count":3,)")
        != before.npos);
  auto actors = node.done(http_method::get, "/nacre/admin/actors");
  CHECK(node.done(http_method::get, "/nacre/admin/actors") == actors);
  CHECK(node.done(http_method::get, "/nacre/admin/actors/messages") == before);
}

TEST_CASE("an actor that keeps throwing comes first, with what it threw") {
  http_node node(with_access({}));
  set_users(node.context->access.table, {{"nacos", {}}, {"ann", {}}});
  node.context->push.datagrams = std::make_shared<throwing_sink>();
  register_services(node, "s", 3);
  node.subscribe("s0", "10.9.9.9");
  node.advance(10s);
  auto list = [&](const std::string& user, const std::string& rest) {
    auto token = token_of(user, node.context->clock.wall());
    auto target = "/nacre/admin/actors" + rest;
    auto request = request_of(http_method::get, "GET", target);
    request.access_token = token;
    return actor_outline(body_of(node.ask(request)));
  };
  for (auto rest : {"?limit=1", "?kind=udp_push", "/tree"}) {
    auto all = list("nacos", rest);
    auto& first = all.others.at(0);
    CHECK(first["kind"].string() == "udp-push");
    CHECK(first["state"].string() == "restarting");
    CHECK(first["restarts"].number() > 3);
    CHECK(first["lastFailure"].string()->starts_with("exception: no route"));
    CHECK(first["lastFailure"].string()->find('\n') == std::string::npos);
    CHECK(list("ann", rest).others.at(0)["lastFailure"].string() == "exception");
  }
  CHECK(list("nacos", "?offset=1").others.at(0)["kind"].string() == "node");

  node.context->push.datagrams = node.sink;
  node.advance(6s);
  auto recovered = list("nacos", "?kind=udp-push");
  REQUIRE(recovered.others.size() == 1);
  CHECK(recovered.others[0]["state"].string() == "running");
}

TEST_CASE("a stuck actor is named, also if it blocks the thread of its supervisor") {
  http_node node;
  register_services(node, "s", 3);
  auto victim = node.context->naming.directory.find_actor(node.key("s2")->view());
  auto& meter = node.context->runtime.messages;
  std::promise<void> released;
  std::jthread handler([&, done = released.get_future()] {
    std::chrono::nanoseconds lasted{};
    message_meter::measurement running(meter, type_of_message<service_state, time_jumped>,
                                       victim.id(), lasted);
    done.wait();
  });
  while (meter.running_for(1s).empty())
    std::this_thread::sleep_for(50ms);
  CHECK(std::ranges::any_of(meter.totals(), [](auto& x) { return x.count == 0 && x.busy >= 1s; }));
  auto stalled = {caf::actor_cast<caf::actor>(victim),
                  caf::actor_cast<caf::actor>(node.context->work.root.get())};
  std::vector<std::string> answers;
  for (auto& x : stalled) {
    node.stall_actor(x);
    auto sink = std::make_shared<keeping_sink>();
    node.routes.handle(request_of(http_method::get, "GET", "/nacre/admin/actors?limit=1"), sink);
    node.advance(3s);
    answers.push_back(sink->kept.empty() ? "" : body_of(sink->kept[0]));
  }
  released.set_value();
  for (auto& x : stalled)
    node.resume_actor(x);
  for (auto& text : answers) {
    actor_outline list(text);
    CHECK(list.services.at(0)["id"].number() == victim.id());
    CHECK(list.services.at(0)["state"].string() == "unresponsive");
    CHECK(list.services.at(0)["stuck"]["message"].string() == "time_jumped");
  }
}

TEST_CASE("a restart of an actor that handles no messages is not reported as done") {
  http_node node(with_access({}));
  set_users(node.context->access.table, {{"nacos", {}}});
  auto engine = caf::actor_cast<caf::actor>(node.context->push.engine.get());
  node.stall_actor(engine);
  auto sink = request_restart(node, engine.id());
  node.advance(4s);
  CHECK(sink->kept.at(0).status == 503);
  node.resume_actor(engine);
  node.settle();
  CHECK(node.context->runtime.restarts == 1);
}

TEST_CASE("a fifth restart is refused for a minute, also if many other actors have failed since") {
  constexpr int others = 150;
  http_node node(with_access({}));
  set_users(node.context->access.table, {{"nacos", {}}});
  register_services(node, "s", 1 + others);
  auto service = [&](int i) {
    return node.context->naming.directory.find_actor(node.key("s" + std::to_string(i))->view());
  };
  auto restart = [&] {
    auto sink = request_restart(node, service(0).id());
    node.advance(1s);
    return sink->kept.at(0).status;
  };
  for (int i = 0; i < 4; ++i)
    REQUIRE(restart() == 200);
  for (int i = 1; i <= others; ++i)
    caf::anon_send_exit(service(i), caf::exit_reason::kill);
  node.advance(1s);
  CHECK(restart() == 409);
  node.advance(60s);
  register_services(node, "s", 1);
  CHECK(restart() == 200);
}

TEST_SUITE_END();
