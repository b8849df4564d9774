// Calls of the admin API that another node answers, or all nodes.
#include "http/server/relay.hpp"

#include "actors/surveys/read_survey.hpp"
#include "grpc/link/link_protocol.hpp"
#include "http/server/router.hpp"
#include "protocol/wire/cluster_codec.hpp"
#include "tests/kit/access.hpp"
#include "tests/kit/http_api.hpp"
#include "tests/kit/node_audit.hpp"
#include "tests/kit/simulated_cluster.hpp"

#include <doctest/doctest.h>

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

TEST_SUITE_BEGIN("relay");

using namespace nacre;
using namespace nacre::test;

namespace {

/// Which node answers, and for whom.
std::optional<reply> tell(http_call& c) {
  auto who = !c.caller ? "anyone" : c.caller->is_admin ? "an administrator" : c.caller->name;
  return json_reply('"' + c.own_address() + " for " + who + '"');
}

std::optional<reply> refuse(http_call& c) {
  return text_error(418, "no, " + std::string(c.optional("a")));
}

std::optional<reply> fill(http_call& c) {
  return json_reply('"' + std::string(static_cast<std::size_t>(c.number("size")) - 2, 'x') + '"');
}

/// The test completes this.
ticket_ptr long_change;

std::optional<reply> start_long_change(http_call& c) {
  long_change = c.later([](const outcome&) { return json_reply("true"); });
  return std::nullopt;
}

void add_calls(api_table& table) {
  table.add({http_method::post, "/nacre/admin/long", main_api, start_long_change, api_style::own,
             needs_admin, cost::small, "", call_details{.for_any_node = true}});
  auto add = [&](std::string_view path, handler handle, const protection& needs,
                 const call_details& more = {}) {
    table.add(
      {http_method::get, path, main_api, handle, api_style::own, needs, cost::small, "", more});
  };
  add("/nacre/admin/tell", tell, needs_login(reveals::nothing));
  add("/nacre/admin/secret", tell, needs_admin);
  add("/nacre/admin/refuse", refuse, needs_login(reveals::nothing));
  add("/nacre/admin/fill", fill, needs_login(reveals::nothing));
  add("/nacre/admin/direct", tell, needs_login(reveals::nothing), {.direct = true});
}

/// Three nodes with their HTTP APIs.
struct three_nodes {
  simulated_cluster cluster{1};
  std::vector<std::unique_ptr<router>> routers;

  explicit three_nodes(options opts = {}) {
    cluster.node_options = std::move(opts);
    cluster.node_options.cluster.dead_clients_after = 15s;
  }

  ~three_nodes() {
    for (auto& x : cluster.nodes)
      if (x.context)
        x.context->work.reads_for_nodes.set(nullptr);
  }

  void open_ports() {
    for (auto& x : cluster.nodes) {
      api_environment env{x.context, ""};
      routers.push_back(std::make_unique<router>(std::move(env), add_calls));
      answer_other_nodes(*x.context, *routers.back());
    }
  }

  void start() {
    cluster.start_all();
    open_ports();
  }

  reply ask(std::size_t node, std::string_view target, const std::string& token = {},
            http_method method = http_method::get) {
    auto request = request_of(method, name_of(method), target);
    request.access_token = token;
    auto sink = std::make_shared<keeping_sink>();
    if (auto answer = routers[node]->handle(as_operator(routers[node]->context(), request), sink))
      return std::move(*answer);
    REQUIRE(cluster.run_until([&] { return !sink->kept.empty(); }, 10s));
    return std::move(sink->kept.front());
  }

  std::string text(std::size_t node, std::string_view target, const std::string& token = {}) {
    return body_of(ask(node, target, token));
  }

  std::string token(const std::string& user) {
    return token_of(user, cluster.nodes[0].context->clock.wall());
  }
};

} // namespace

TEST_CASE("a call can be answered by another node, or by all nodes") {
  three_nodes x;
  x.start();
  CHECK(x.text(0, "/nacre/admin/tell") == R"("10.0.0.1:8848 for anyone")");
  CHECK(x.text(0, "/nacre/admin/tell?node=10.0.0.1:8848") == R"("10.0.0.1:8848 for anyone")");
  CHECK(x.text(0, "/nacre/admin/tell?node=10.0.0.2:8848") == R"("10.0.0.2:8848 for anyone")");
  CHECK(x.text(1, "/nacre/admin/tell?node=all")
        == R"({"nodes":[{"node":"10.0.0.2:8848","status":200,"answer":"10.0.0.2:8848 for anyone"},)"
           R"({"node":"10.0.0.1:8848","status":200,"answer":"10.0.0.1:8848 for anyone"},)"
           R"({"node":"10.0.0.3:8848","status":200,"answer":"10.0.0.3:8848 for anyone"}]})");
}

TEST_CASE("an error of another node is relayed with its status, its type and its text") {
  three_nodes x;
  x.start();
  auto answer = x.ask(0, "/nacre/admin/refuse?a=%26b&node=10.0.0.2:8848");
  CHECK(answer.status == 418);
  CHECK(answer.content_type == text_plain);
  CHECK(body_of(answer) == "no, &b");
  CHECK(x.text(0, "/nacre/admin/refuse?node=all&a=%22")
          .find(R"({"node":"10.0.0.3:8848","status":418,"answer":"no, \""})")
        != std::string::npos);
}

TEST_CASE("nodes that don't answer are listed with the reason") {
  three_nodes x;
  x.start();
  x.cluster.cut(0, 1);
  auto silent = x.ask(0, "/nacre/admin/tell?node=10.0.0.2:8848");
  CHECK(silent.status == 503);
  CHECK(body_of(silent) == R"({"error":"10.0.0.2:8848: no answer"})");
  REQUIRE(x.cluster.run_until(
    [&] { return !x.cluster.nodes[0].context->cluster->peers.find("10.0.0.2:8848")->open(); },
    30s));
  CHECK(x.text(0, "/nacre/admin/tell?node=all")
          .find(R"({"node":"10.0.0.2:8848","error":"not connected"})")
        != std::string::npos);
}

TEST_CASE("a node without an HTTP API reports that it is starting") {
  three_nodes x;
  x.start();
  x.cluster.nodes[1].context->work.reads_for_nodes.set(nullptr);
  CHECK(x.text(0, "/nacre/admin/tell?node=10.0.0.2:8848")
        == R"({"error":"10.0.0.2:8848: it is starting"})");
}

TEST_CASE("a standalone node answers for all nodes") {
  http_node node;
  auto text = node.done(http_method::get, "/nacre/admin/cluster?node=all");
  CHECK(text
        == R"({"nodes":[{"node":"10.1.1.1:8848","status":200,"answer":{"mode":"standalone"}}]})");
  auto unknown = node.get("/nacre/admin/cluster?node=10.1.1.2:8848");
  CHECK(unknown.status == 404);
  CHECK(body_of(unknown) == R"({"error":"no node has the address 10.1.1.2:8848"})");
}

TEST_CASE("the other node answers with the permissions of the caller") {
  three_nodes x(with_access({}));
  x.start();
  for (auto& node : x.cluster.nodes)
    set_users(node.context->access.table, {{"nacos", {}}, {"ann", {}}});
  constexpr auto ask = "/nacre/admin/tell?node=10.0.0.2:8848";
  constexpr auto ask_secret = "/nacre/admin/secret?node=10.0.0.2:8848";
  CHECK(x.text(0, ask, x.token("ann")) == R"("10.0.0.2:8848 for ann")");
  CHECK(x.text(0, ask_secret, x.token("nacos")) == R"("10.0.0.2:8848 for an administrator")");
  // This node refuses them itself.
  CHECK(x.ask(0, ask_secret, x.token("ann")).status == 403);
  CHECK(x.ask(0, ask).status == 403);
  // Other nodes don't have this node's credential.
  x.cluster.nodes[0].context->access.local_credential = "local";
  CHECK(x.text(0, ask_secret, "local") == R"("10.0.0.2:8848 for an administrator")");
  // The other node no longer knows the caller.
  set_users(x.cluster.nodes[1].context->access.table, {{"nacos", {}}});
  CHECK(x.ask(0, ask, x.token("ann")).status == 403);
}

TEST_CASE("a node without authentication can ask one that needs a login") {
  three_nodes x;
  x.cluster.start(0);
  x.cluster.node_options = with_access(x.cluster.node_options);
  x.cluster.start(1);
  x.cluster.start(2);
  REQUIRE(x.cluster.run_until([&] { return x.cluster.all_ready(); }, 10s));
  x.open_ports();
  CHECK(x.text(0, "/nacre/admin/secret?node=10.0.0.2:8848")
        == R"("10.0.0.2:8848 for an administrator")");
  CHECK(x.ask(1, "/nacre/admin/secret?node=10.0.0.1:8848").status == 403);
}

TEST_CASE("an answer that is too long for a link becomes an error") {
  CHECK(relayed_bytes_max + 1024 < frame_bytes_max);
  three_nodes x;
  x.start();
  auto ask = [&](std::size_t size) {
    auto target = "/nacre/admin/fill?node=10.0.0.2:8848&size=" + std::to_string(size);
    return x.ask(0, target);
  };
  CHECK(ask(relayed_bytes_max).body_size() == relayed_bytes_max);
  auto refused = ask(relayed_bytes_max + 1);
  CHECK(refused.status == 503);
  CHECK(body_of(refused).find("its answer is too long to be relayed (8388609 bytes)")
        != std::string::npos);
}

TEST_CASE("files and changes are not relayed") {
  http_api node({}, add_calls);
  CHECK(node.get("/nacre/admin/direct?node=all").status == 400);
  node.context->access.local_credential = "local";
  CHECK(node.get("/nacre/admin/store/copy?node=10.0.0.2:8848&accessToken=local").status == 400);
  CHECK(node.get("/nacre/admin/direct?node=10.1.1.1:8848").status == 200);
  CHECK(node.get("/nacre/admin/direct").status == 200);
}

TEST_CASE("another node can be drained, and only the node that gets the request records it") {
  three_nodes x;
  x.start();
  auto is_draining = [&](std::size_t node) {
    return x.cluster.nodes[node].context->draining_since.load() != never;
  };
  {
    node_audit other(x.cluster.nodes[1].context);
    CHECK(x.ask(0, "/nacre/admin/drain?node=10.0.0.2:8848", {}, http_method::post).status == 200);
    CHECK(other.take().empty());
  }
  CHECK(is_draining(1));
  CHECK(!is_draining(0));
  node_audit first(x.cluster.nodes[0].context);
  CHECK(x.ask(0, "/nacre/admin/drain?node=10.0.0.2:8848", {}, http_method::del).status == 200);
  CHECK(first.take_one().find("DELETE /nacre/admin/drain") != std::string::npos);
  CHECK(!is_draining(1));
  CHECK(x.ask(0, "/nacre/admin/drain?node=all", {}, http_method::post).status == 400);
}

TEST_CASE("a change on another node may take longer than a read") {
  three_nodes x;
  x.start();
  auto sink = std::make_shared<keeping_sink>();
  auto request = request_of(http_method::post, "POST", "/nacre/admin/long?node=10.0.0.2:8848");
  request.access_token = x.cluster.nodes[0].context->access.local_credential = "local";
  REQUIRE(!x.routers[0]->handle(request, sink));
  auto has_answer = [&] { return !sink->kept.empty(); };
  CHECK(!x.cluster.run_until(has_answer, 20s));
  complete(std::exchange(long_change, nullptr));
  REQUIRE(x.cluster.run_until(has_answer, 5s));
  CHECK(sink->kept.front().status == 200);
}

TEST_CASE("relayed reads and their answers can be sent to other nodes") {
  const read_query query{7, "GET", "/nacre/admin/status", "a=b", {"ann", true, "10.0.0.9"}};
  const read_answer answer{7, "why", 404, "text/plain", "text"};
  for (const cluster_message& x : {cluster_message(query), cluster_message(answer)}) {
    auto bytes = encode_frame({3, x});
    auto back = decode_frame(bytes);
    CHECK(back.message.index() == x.index());
    CHECK(encode_frame(back) == bytes);
  }
}

TEST_SUITE_END();
