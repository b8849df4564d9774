// What a gRPC client gets besides contents: fuzzy watches, its gray version, requests for metrics.
#include <set>

#include "actors/configs/client_metrics.hpp"
#include "protocol/configs/make_publish.hpp"
#include "protocol/text/text.hpp"
#include "tests/kit/access.hpp"
#include "tests/kit/rpc_node.hpp"

TEST_SUITE_BEGIN("clients of configurations");

using namespace nacre;
using namespace nacre::test;

namespace {

using keys = std::set<std::string>;

connection_info java_client() {
  connection_info x;
  x.client_version = "Nacos-Java-Client:v2.5.1";
  x.labels = {{"app_zone", "a"}, {"module", "config"}};
  return x;
}

std::string text_in(const json_value& x) { return std::string(x.string().value_or("")); }

struct config_client : rpc_node {
  explicit config_client(options opts = {}, connection_info info = java_client())
    : rpc_node(std::move(opts), std::move(info)) {}

  void change(configs::change x) {
    auto write = request_change(*context, replicated::change_config{std::move(x)});
    settle();
    REQUIRE(write.done());
    CHECK(write.code() == ec::none);
  }
  void publish(configs::publish_fields x) {
    if (x.content.empty())
      x.content = "x";
    change(make_publish(std::move(x), {}).value());
  }
  void create(const std::string& data_id) { publish({{"public", "G", data_id}}); }
  void remove(const std::string& data_id) {
    change(configs::remove{{"public", "G", data_id}, {}, {}, {}});
  }

  /// @returns the error code
  int watch(const std::string& pattern, const std::string& more = R"("initializing":true)",
            const std::string& type = "WATCH") {
    auto body = R"({"groupKeyPattern":")" + pattern + R"(","watchType":")" + type + "\"," + more;
    json_document answer(call("ConfigFuzzyWatchRequest", body + '}', login).body);
    return static_cast<int>(answer.root()["errorCode"].number().value_or(-1));
  }

  /// Responds to the last request of the node.
  void respond(const std::string& request, bool ok, std::string body = {}) {
    auto id = parse_int64(text_in(json_document(request).root()["requestId"]));
    REQUIRE(id);
    caf::anon_send(client->actor.get(),
                   request_answered{static_cast<std::uint64_t>(*id), ok, std::move(body)});
    settle();
  }

  /// Takes all notices into `known`. @returns their number
  std::size_t read_notices() {
    std::size_t count = 0;
    auto take = [this](const json_value& key, const json_value& type) {
      if (text_in(type) == "DELETE_CONFIG")
        CHECK(known.erase(text_in(key)) == 1);
      else
        CHECK(known.insert(text_in(key)).second);
    };
    for (std::string push; !(push = take_push()).empty(); ++count) {
      json_document body(push);
      for (auto& x : body.root()["contexts"].elements())
        take(x["groupKey"], x["changedType"]);
      if (body.root()["groupKey"])
        take(body.root()["groupKey"], body.root()["changeType"]);
      respond(push, true);
    }
    return count;
  }

  pending_write ask_for_metrics(const config_key& key = {"public", "G", "a"},
                                std::string_view ip = client_ip) {
    pending_write write;
    collect_client_metrics(*context, ip, key, write.ticket());
    settle();
    return write;
  }

  keys known;
  headers login;
};

} // namespace

// --- fuzzy watch ---

TEST_CASE("a fuzzy watch reports configurations in batches, and then new and removed ones") {
  config_client node;
  for (int i = 0; i < 41; ++i)
    node.create("app-" + std::to_string(i));
  CHECK(node.watch("public>>G>>app-*") == 0);
  CHECK(node.read_notices() == 4);
  CHECK(node.known.size() == 41);
  node.create("app-new");
  node.remove("app-0");
  CHECK(node.read_notices() == 2);
  CHECK(node.known.contains("app-new+G+public"));
  CHECK_FALSE(node.known.contains("app-0+G+public"));
  node.publish({{"public", "G", "app-1"}, "another content"});
  node.publish({.key = {"public", "G", "app-gray"}, .tag = "blue"});
  node.create("other");
  node.register_instance("app-service", "10.0.0.2");
  CHECK(node.read_notices() == 0);
  CHECK(node.watch("public>>G>>app-*", R"("initializing":false)", "CANCEL_WATCH") == 0);
  node.create("app-late");
  CHECK(node.read_notices() == 0);
}

TEST_CASE(
  "each form of a pattern finds its configurations, with the client's name of the namespace") {
  config_client node;
  for (auto* space : {"a", "public", "z"})
    for (auto* group : {"F", "G", "GG", "H"})
      for (auto* data_id : {"a", "ab", "ba"})
        node.publish({{space, group, data_id}});
  auto found = [&](const std::string& pattern) {
    CHECK(node.watch(pattern) == 0);
    node.read_notices();
    return std::exchange(node.known, {});
  };
  CHECK(found("public>>G>>a") == keys{"a+G+public"});
  CHECK(found("public>>G>>a*") == keys{"a+G+public", "ab+G+public"});
  CHECK(found("z>>G>>*a") == keys{"a+G+z", "ba+G+z"});
  CHECK(found("a>>G*>>b*") == keys{"ba+G+a", "ba+GG+a"});
  CHECK(found("a>>*G>>ab") == keys{"ab+G+a", "ab+GG+a"});
  CHECK(found("null>>H>>*b*") == keys{"ab+H+null", "ba+H+null"});
  CHECK(found("public>>*>>*").size() == 12);
  CHECK(found("*>>*>>*").empty());
}

TEST_CASE("a client that watches again gets only the differences") {
  config_client node;
  node.create("kept");
  node.create("new");
  node.known = {"kept+G+public", "old+G+public"};
  node.watch("public>>G>>*", R"("receivedGroupKeys":["kept+G+public","old+G+public"])");
  CHECK(node.last_push().find("FUZZY_WATCH_DIFF_SYNC_NOTIFY") != std::string::npos);
  CHECK(node.read_notices() == 1);
  CHECK(node.known == keys{"kept+G+public", "new+G+public"});
}

TEST_CASE("a restarted fuzzy watch reports the configurations that it has missed") {
  config_client node;
  node.create("a");
  node.watch("public>>G>>*");
  node.read_notices();
  node.context->configs.table.set({"public", "G", "a"}, nullptr);
  caf::anon_send(node.client->actor.get(), fuzzy_watch_restarted{});
  node.settle();
  CHECK(node.read_notices() == 1);
  CHECK(node.known.empty());
}

TEST_CASE("fuzzy watches of configurations have the limits and errors of Nacos") {
  config_client node;
  CHECK(node.watch("public>>G") == 400);
  for (int i = 0; i < 500; ++i)
    node.create(std::to_string(i));
  CHECK(node.watch("public>>G>>*") == 0);
  node.create("more");
  node.read_notices();
  CHECK(node.known.size() == 500);
  CHECK(node.watch("public>>*>>*") == 50311);
  // The SDK's periodic comparison is refused too, but the watch continues.
  CHECK(node.watch("public>>G>>*", R"("initializing":false)") == 50311);
  node.remove("0");
  node.read_notices();
  CHECK(node.known.contains("more+G+public"));
  for (int i = 1; i < 20; ++i)
    CHECK(node.watch("public>>H>>" + std::to_string(i)) == 0);
  CHECK(node.watch("public>>H>>20") == 50310);
}

TEST_CASE("a fuzzy watch that has grown beyond its limit continues on a new connection") {
  for (int last_known : {519, 599}) {
    CAPTURE(last_known);
    config_client node;
    std::string received = R"("initializing":false,"receivedGroupKeys":["old+G+public")";
    node.known = {"old+G+public"};
    for (int i = 0; i < 600; ++i) {
      node.create(std::to_string(i));
      if (i < 21 || i > last_known)
        continue;
      node.known.insert(std::to_string(i) + "+G+public");
      received += ",\"" + std::to_string(i) + "+G+public\"";
    }
    CHECK(node.watch("public>>G>>*", received + ']') == 50311);
    node.read_notices();
    CHECK_FALSE(node.known.contains("old+G+public"));
    CHECK(node.known.size() == (last_known == 519 ? 500 : 579));
    REQUIRE(node.client->rows.watches.size() == 1);
    CHECK(node.client->rows.watches.begin()->second.told.size() == 500);
    node.remove("99");
    node.read_notices();
    CHECK_FALSE(node.known.contains("99+G+public"));
  }
}

TEST_CASE("a fuzzy watch of configurations needs a permission for all that it could show") {
  config_client node(with_access({}));
  const users allowed{
    {"ann", {{"public:G:config/app*", "r"}, {"null:*:*", "r"}, {"*:*:naming/*", "r"}}}};
  set_users(node.context->access.table, allowed);
  node.login = {{"accessToken", token_of("ann", node.context->clock.wall())}};
  for (auto* refused : {"public>>G>>*", "public>>*>>app", "null>>*>>*", "other>>G>>app"})
    CHECK(node.watch(refused) == 403);
  CHECK(node.watch("public>>G>>app-*") == 0);
  node.read_notices();
  set_users(node.context->access.table, {{"ann", {{"*:*:naming/*", "r"}}}});
  node.create("app-1");
  node.advance(2s);
  CHECK(node.read_notices() == 0);
  set_users(node.context->access.table, allowed);
  node.advance(2s);
  node.read_notices();
  CHECK(node.known == keys{"app-1+G+public"});
}

// --- gray versions ---

TEST_CASE("queries, listen requests and notifications agree about the version for labels") {
  config_client node;
  const config_key key{"public", "G", "a"};
  auto read = [&] {
    json_document x(node.call("ConfigQueryRequest", R"({"group":"G","dataId":"a"})").body);
    CHECK_FALSE(x.root()["tag"]);
    auto listened = node.call("ConfigBatchListenRequest",
                              R"({"configListenContexts":[{"group":"G","dataId":"a","md5":")"
                                + text_in(x.root()["md5"]) + "\"}]}");
    CHECK(listened.body.find(R"("changedConfigs":[])") != std::string::npos);
    return text_in(x.root()["content"]);
  };
  auto is_notified_of = [&](const std::string& rule) {
    node.publish({.key = key, .content = "gray", .labelled = labelled_clients{"canary", rule}});
    return !node.take_push().empty();
  };
  node.publish({key, "formal"});
  CHECK(read() == "formal");
  CHECK_FALSE(is_notified_of("zone=b"));
  CHECK(is_notified_of("zone=a,b"));
  CHECK(read() == "gray");
  node.change(configs::set_details{key, {{"desc", "new"}}});
  CHECK(node.take_push().empty());
  CHECK(is_notified_of("zone=c"));
  CHECK(read() == "formal");
  node.change(configs::set_details{key, {{"desc", "newer"}}});
  CHECK(node.take_push().empty());
}

// --- metrics ---

TEST_CASE("a client is asked for metrics with its own name of the namespace") {
  config_client node;
  auto asked = node.ask_for_metrics();
  auto request = node.take_push();
  CHECK(request.find(R"({"type":"cacheData","key":"a+G"})") != std::string::npos);
  CHECK_FALSE(asked.done());
  node.respond(request, true, R"({"metrics":{"id":"{}"}})");
  CHECK(asked.results->at(0).text == R"({"id":"{}"})");
  node.ask_for_metrics({"test", "G", "a"});
  CHECK(node.take_push().find(R"("key":"a+G+test")") != std::string::npos);
}

TEST_CASE("only Java clients for configurations at the named address are asked for metrics") {
  auto info = java_client();
  std::string ip = rpc_node::client_ip;
  SUBCASE("another address") { ip = "10.0.0.2"; }
  SUBCASE("another SDK") { info.client_version = "Nacos-Go-Client:v2.3.5"; }
  SUBCASE("services") { info.labels = {{"module", "naming"}}; }
  config_client node({}, info);
  CHECK(node.ask_for_metrics({"public", "G", "a"}, ip).results->at(0).text == "{}");
  CHECK(node.last_push().empty());
}

TEST_CASE("a client whose metrics are missing is named with the reason") {
  config_client node;
  auto asked = node.ask_for_metrics();
  std::string why = "no answer";
  SUBCASE("silent") { node.advance(4s); }
  SUBCASE("error") { node.respond(node.take_push(), false); }
  SUBCASE("no metrics") { node.respond(node.take_push(), true, R"({"metrics":1})"); }
  SUBCASE("disconnected") {
    end_connection(node.client, change_reason::connection_closed);
    node.settle();
  }
  SUBCASE("too long") {
    node.respond(node.take_push(), true, std::string(1024 * 1024 + 1, ' '));
    why = "the answer has more than 1048576 bytes";
  }
  SUBCASE("too many requests") {
    for (int i = 0; i < 4; ++i)
      asked = node.ask_for_metrics();
    why = "too many requests wait for this client";
  }
  CHECK(asked.results->at(0).text == R"({"1":"{\"error\":\")" + why + R"(\"}"})");
}

TEST_SUITE_END();
