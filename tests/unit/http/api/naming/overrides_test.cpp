#include <doctest/doctest.h>

#include <string>

#include "protocol/text/json_reader.hpp"
#include "tests/kit/http_api.hpp"

TEST_SUITE_BEGIN("overrides with an end");

using namespace nacre;
using namespace std::chrono_literals;
using test::http_node;

namespace {

using enum http_method;
const std::string path = "/nacre/admin/overrides?";

/// The instances that consumers of a service get, such as `10.0.0.1 10.0.0.2`.
std::string consumers_get(http_node& node, const std::string& service) {
  auto text = node.done(http_method::get, "/nacos/v1/ns/instance/list?serviceName=" + service);
  json_document document(text);
  std::string result;
  for (auto& x : document.root()["hosts"].elements())
    result += (result.empty() ? "" : " ") + x["ip"].scalar_text().value_or("");
  return result;
}

void register_persistent(http_node& node, const std::string& service, const std::string& ip) {
  node.register_instance(service, ip, {}, false);
  node.settle();
}

reply undo(http_node& node, const std::string& scope, const std::string& steps) {
  auto target = "/nacre/admin/overrides/undo?" + scope;
  auto request = test::request_of(post, "POST", target);
  request.content_type = "application/json";
  request.body = steps;
  return node.ask(request);
}

std::string undo_step(const std::string& service, const std::string& more = "") {
  return R"({"namespaceId":"public","service":"DEFAULT_GROUP@@)" + service
         + R"(","instance":"10.0.0.1:80","cluster":"DEFAULT")" + more + '}';
}

} // namespace

TEST_CASE("an instance that is offline for a while comes back on time") {
  http_node node;
  register_persistent(node, "shop", "10.0.0.1");
  register_persistent(node, "shop", "10.0.0.2");
  node.done(put, path + "service=shop&instance=10.0.0.1:80&enabled=false&reason=reboot&for=10m");
  CHECK(consumers_get(node, "shop") == "10.0.0.2");
  auto listed = node.done(http_method::get, path + "service=shop");
  json_document document(listed);
  auto x = document.root()["overrides"].elements().front();
  CHECK(x["reason"].string() == "reboot");
  CHECK(x["until"].number() == x["setAt"].number().value() + 600'000);
  node.advance(599s, 1s);
  CHECK(consumers_get(node, "shop") == "10.0.0.2");
  node.advance(2s);
  CHECK(consumers_get(node, "shop") == "10.0.0.1 10.0.0.2");
  auto history = node.done(http_method::get, "/nacre/admin/services/shop/history");
  CHECK(history.find(R"("what":"online","why":"override ended")") != history.npos);
}

TEST_CASE("an instance in maintenance stays offline if it returns within a day") {
  http_node node;
  register_persistent(node, "shop", "10.0.0.1");
  register_persistent(node, "shop", "10.0.0.2");
  node.done(put, path + "service=shop&instance=10.0.0.1:80&weight=3");
  node.done(put, path + "service=shop&instance=10.0.0.1:80&enabled=false&reason=disk");
  auto stay_away = [&](auto time) {
    node.done(del, "/nacos/v1/ns/instance?serviceName=shop&ip=10.0.0.1&port=80&ephemeral=false");
    node.advance(time, 10min);
    register_persistent(node, "shop", "10.0.0.1");
  };
  stay_away(23h);
  CHECK(consumers_get(node, "shop") == "10.0.0.2");
  CHECK(node.done(http_method::get, path).find(R"("part":"weight")") != std::string::npos);
  node.advance(1min, 1s);
  stay_away(25h);
  CHECK(consumers_get(node, "shop") == "10.0.0.1 10.0.0.2");
  CHECK(node.done(http_method::get, path) == R"({"overrides":[],"found":0})");
}

TEST_CASE("the end of an override can be a time") {
  http_node node;
  register_persistent(node, "shop", "10.0.0.1");
  auto change = path + "service=shop&instance=10.0.0.1&enabled=false&until=";
  auto until = std::to_string(to_ms(node.context->clock.wall() + 10s));
  for (auto& wrong : {until + "&for=1h", until + "0", std::string("0"), std::string("noon")})
    CHECK(node.ask(put, change + wrong).status == 400);
  node.done(put, change + until);
  node.advance(9s);
  CHECK(consumers_get(node, "shop") == "");
  node.advance(2s);
  CHECK(consumers_get(node, "shop") == "10.0.0.1");
}

TEST_CASE("an override with an end stays while its instance restarts") {
  http_node node;
  register_persistent(node, "shop", "10.0.0.1");
  register_persistent(node, "shop", "10.0.0.2");
  node.done(put, path + "service=shop&instance=10.0.0.1&enabled=false&for=1h");
  node.deregister("shop", "10.0.0.1", false);
  node.advance(10min, 1s); // without an end, it would be removed now
  register_persistent(node, "shop", "10.0.0.1");
  CHECK(consumers_get(node, "shop") == "10.0.0.2");
}

TEST_CASE("an override that no longer changes anything is removed") {
  http_node node;
  register_persistent(node, "shop", "10.0.0.1");
  auto change = [&](const std::string& fields) {
    node.done(put, path + "service=shop&instance=10.0.0.1:80&" + fields);
    return node.context->naming.metadata.overrides(node.key("shop")->view()) != nullptr;
  };
  CHECK(change("enabled=false"));
  CHECK_FALSE(change("enabled=true"));
  CHECK(change("enabled=false&weight=3"));
  CHECK(change("enabled=true"));
  node.done(del, path + "service=shop&instance=10.0.0.1:80");
  CHECK(node.context->naming.metadata.overrides(node.key("shop")->view()) == nullptr);
}

TEST_CASE("a preview says what would remain, and changes nothing") {
  http_node node;
  register_persistent(node, "shop", "10.0.0.1");
  register_persistent(node, "shop", "10.0.0.2");
  register_persistent(node, "cart", "10.0.0.1");
  node.subscribe("shop", "10.0.0.7");
  node.settle();
  auto text =
    node.done(put, path + "everywhere=true&instance=10.0.0.1:80&enabled=false&preview=true");
  json_document document(text);
  auto services = document.root()["services"].elements();
  REQUIRE(services.size() == 2);
  CHECK(services[0]["service"].string() == "DEFAULT_GROUP@@cart");
  CHECK(services[0]["availableBefore"].number() == 1);
  CHECK(services[0]["availableAfter"].number() == 0);
  CHECK(services[1]["availableAfter"].number() == 1);
  CHECK(services[0]["subscribers"].number() == 0);
  CHECK(services[1]["subscribers"].number() == 1);
  CHECK(consumers_get(node, "cart") == "10.0.0.1");

  node.done(put, path + "everywhere=true&instance=10.0.0.1:80&enabled=false");
  CHECK(consumers_get(node, "cart").empty());
  CHECK(consumers_get(node, "shop") == "10.0.0.2");
  node.done(del, path + "everywhere=true&instance=10.0.0.1:80");
  CHECK(consumers_get(node, "cart") == "10.0.0.1");
}

TEST_CASE("a change without an end reports that an earlier end is removed") {
  http_node node;
  register_persistent(node, "shop", "10.0.0.1");
  auto change = [&](const std::string& fields) {
    auto text = node.done(put, path + "service=shop&instance=10.0.0.1:80&" + fields);
    json_document document(text);
    auto x = document.root();
    auto removed = x["services"].elements().front()["removedEnd"].number().value_or(0);
    return std::pair(x["lastsMs"].number().value_or(0), removed);
  };
  CHECK(change("enabled=false") == std::pair(0.0, 0.0));
  CHECK(change("weight=2&for=60") == std::pair(60'000.0, 0.0));
  CHECK(change("weight=3&for=1h") == std::pair(3'600'000.0, 0.0));
  auto until = static_cast<double>(to_ms(node.context->clock.wall() + 1h));
  CHECK(change("weight=4") == std::pair(0.0, until));
  CHECK(change("weight=5") == std::pair(0.0, 0.0));
}

TEST_CASE("a boolean has the same meaning in each spelling") {
  http_node node;
  register_persistent(node, "shop", "10.0.0.1");
  const std::string change = "service=shop&instance=10.0.0.1:80&enabled=False&preview=";
  for (auto* word : {"true", "True", "1", "yes"})
    CHECK(node.ask(put, path + change + word).body.starts_with(R"({"preview":true)"));
  for (auto* word : {"", "False", "0", "no"})
    CHECK(node.ask(put, path + change + word).body.starts_with(R"({"preview":false)"));
}

TEST_CASE("changes that make no sense are refused with a reason") {
  http_node node;
  register_persistent(node, "shop", "10.0.0.1");
  auto refusal = [&](const std::string& fields) {
    auto answer = node.ask(put, path + fields);
    json_document document(answer.body);
    return std::to_string(answer.status) + ' ' + document.root()["error"].scalar_text().value();
  };
  const std::string shop = "service=shop&instance=10.0.0.1:80";
  CHECK(refusal("instance=10.0.0.1:80&enabled=false")
        == "400 either specify a service, or set everywhere=true");
  CHECK(refusal(shop) == "400 set enabled, weight or metadata");
  CHECK(refusal(shop + "&enabled=flase") == "400 enabled must be true or false");
  CHECK(refusal(shop + "&enabled=false&preview=ture") == "400 preview must be true or false");
  CHECK(refusal(shop + "&enabled=false&everywhere=2") == "400 everywhere must be true or false");
  CHECK(refusal(shop + "&weight=-1") == "400 weight must be a number from 0 to 10000");
  CHECK(refusal(shop + "&weight=nan") == "400 weight must be a number from 0 to 10000");
  for (auto span : {"0s", "-1h", "soon", "367d"})
    CHECK(refusal(shop + "&enabled=false&for=" + span).starts_with("400 for must be a duration"));
  CHECK(refusal("service=shop&instance=10.0.0.1:81&enabled=false")
        == "404 there is no instance 10.0.0.1:81 of DEFAULT_GROUP@@shop");
  CHECK(refusal("service=shop&instance=10.0.0&enabled=false")
        == "404 there is no instance 10.0.0 of DEFAULT_GROUP@@shop");
}

TEST_CASE("a change through Nacos' API replaces an override with an end") {
  http_node node;
  register_persistent(node, "shop", "10.0.0.1");
  node.done(put, path + "service=shop&instance=10.0.0.1:80&enabled=false&reason=x&for=1m");
  node.done(put, "/nacos/v1/ns/instance?serviceName=shop&ip=10.0.0.1&port=80&ephemeral=false&"
                 "weight=5&enabled=true");
  CHECK(consumers_get(node, "shop") == "10.0.0.1");
  node.advance(2min, 1s);
  auto overrides = node.context->naming.metadata.overrides(node.key("shop")->view());
  REQUIRE(overrides);
  auto& left = *overrides->begin()->second;
  CHECK(left.weight == 5);
  CHECK(left.reason.empty());
  CHECK(left.until_ms == 0);
}

TEST_CASE("an instance stays offline although its client had disabled itself") {
  http_node node;
  auto announce = [&](const std::string& enabled) {
    node.done(http_method::post,
              "/nacos/v1/ns/instance?serviceName=shop&ip=10.0.0.1&port=80&ephemeral=false&enabled="
                + enabled);
  };
  const auto instance = path + "service=shop&instance=10.0.0.1:80&";
  announce("false");
  node.done(put, instance + "weight=1"); // changes nothing, so the client still decides
  announce("true");
  CHECK(consumers_get(node, "shop") == "10.0.0.1");
  for (auto fields : {"enabled=false&for=1h", "enabled=false&for=4h", "weight=1"}) {
    CAPTURE(fields);
    announce("false");
    node.done(put, instance + fields);
    announce("true");
    CHECK(consumers_get(node, "shop").empty());
  }
  node.done(put, instance + "enabled=true");
  CHECK(node.context->naming.metadata.overrides(node.key("shop")->view()) == nullptr);
}

TEST_CASE("the override of an absent instance can be extended and ended") {
  for (std::string where : {"service=shop", "everywhere=true"})
    for (bool has_service : {true, false}) {
      CAPTURE(where);
      CAPTURE(has_service);
      http_node node;
      const auto instance = path + where + "&instance=10.0.0.1&";
      auto leave = [&] {
        node.deregister("shop", "10.0.0.1", false);
        node.advance(has_service ? 1s : 200s, 1s);
        REQUIRE((node.context->naming.directory.find(node.key("shop")->view()) != nullptr)
                == has_service);
      };
      register_persistent(node, "shop", "10.0.0.1");
      node.done(put, instance + "enabled=false&for=4m");
      leave();
      node.done(put, instance + "enabled=false&for=2h");
      node.advance(4min, 1s);
      register_persistent(node, "shop", "10.0.0.1");
      CHECK(consumers_get(node, "shop").empty());
      leave();
      node.done(put, instance + "enabled=true");
      register_persistent(node, "shop", "10.0.0.1");
      CHECK(consumers_get(node, "shop") == "10.0.0.1");
    }
}

TEST_CASE("the absence of an instance only counts after the warm-up") {
  http_node node{options{}};
  register_persistent(node, "shop", "10.0.0.1");
  node.done(put, path + "service=shop&instance=10.0.0.1:80&weight=2");
  node.deregister("shop", "10.0.0.1", false);
  auto is_kept = [&] {
    return node.context->naming.metadata.overrides(node.key("shop")->view()) != nullptr;
  };
  node.advance(130s, 1s);
  CHECK(is_kept());
  node.advance(20s, 1s);
  CHECK_FALSE(is_kept());
}

TEST_CASE("one request undoes a change in several services") {
  http_node node;
  for (auto* service : {"cart", "shop"})
    register_persistent(node, service, "10.0.0.1");
  node.done(put, path + "everywhere=true&instance=10.0.0.1&enabled=false");
  auto steps = '[' + undo_step("cart") + ',' + undo_step("gone") + ','
               + undo_step("shop", R"(,"enabled":true,"weight":0.5,"reason":"new")") + ']';
  CHECK(undo(node, "everywhere=true&preview=true", steps).status == 200);
  CHECK(consumers_get(node, "cart").empty());
  CHECK(test::body_of(undo(node, "everywhere=true", steps)) == R"({"changed":2})");
  CHECK(consumers_get(node, "cart") + consumers_get(node, "shop") == "10.0.0.110.0.0.1");
  json_document listed(node.done(http_method::get, path));
  auto left = listed.root()["overrides"].elements();
  REQUIRE(left.size() == 1);
  CHECK(left[0]["weight"].number() == 0.5);
  CHECK(left[0]["reason"].string() == "new");
}

TEST_CASE("an undo changes nothing if one step is invalid, or outside of its scope") {
  http_node node;
  register_persistent(node, "shop", "10.0.0.1");
  node.done(put, path + "service=shop&instance=10.0.0.1&enabled=false");
  auto with = [](const std::string& step) { return '[' + undo_step("shop") + ',' + step + ']'; };
  for (auto& x : std::vector<std::pair<std::string, std::string>>{
         {"service=shop", with(undo_step("cart"))},
         {"everywhere=true&namespaceId=test", with(undo_step("cart"))},
         {"everywhere=true&groupName=pay", with(undo_step("cart"))},
         {"everywhere=true", with(undo_step("cart", R"(,"enabled":true,"weight":-1)"))},
         {"everywhere=true", with("1")},
         {"everywhere=true", with(undo_step("shop", R"(,"part":"colour")"))},
         {"everywhere=true", undo_step("shop")},
         {"", with(undo_step("shop"))}})
    CHECK_MESSAGE(undo(node, x.first, x.second).status == 400, x.first, x.second);
  CHECK(consumers_get(node, "shop").empty());
}

TEST_SUITE_END();
