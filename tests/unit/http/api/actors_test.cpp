#include "protocol/text/json_reader.hpp"
#include "tests/kit/access.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <string>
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

} // namespace

TEST_CASE("the tree of actors lists a few services, but counts all of them and their messages") {
  http_node node;
  register_services(node, "s", 40);
  auto handled = node.context->work.handled_by_services.total();
  CHECK(handled >= 40);
  actor_outline tree(node.done(http_method::get, tree_path));
  CHECK(tree.services.size() == 8);
  auto root = tree.document.root();
  CHECK(root["count"].number() == static_cast<double>(tree.others.size() + 40));
  auto groups = root["groups"].elements();
  REQUIRE(groups.size() == 1);
  CHECK(groups[0]["kind"].string() == "service");
  CHECK(groups[0]["count"].number() == 40);
  CHECK(groups[0]["parent"].number() == tree.services[0]["parent"].number());
  // Only some services get a message.
  CHECK(groups[0]["messagesHandled"].number() == static_cast<double>(handled + 32));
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

TEST_SUITE_END();
