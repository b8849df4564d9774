#include "protocol/access/crypto.hpp"
#include "protocol/text/json_reader.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <string>

TEST_SUITE_BEGIN("configuration history");

using namespace nacre;
using namespace nacre::test;

namespace {

using enum http_method;

/// A node whose configuration `G@@app` has a history.
struct node_with_history : http_node {
  explicit node_with_history(options opts = {}) : http_node(std::move(opts)) {}

  void change(http_method method, const std::string& more = "") {
    done(method, "/nacos/v1/cs/configs?dataId=app&group=G" + more);
    advance(1s); // the history is written with the next round
  }

  /// The number of a change: 0 is the newest one.
  std::string id(std::size_t age) {
    auto text = done(http_method::get, "/nacos/v2/cs/history/list?dataId=app&group=G");
    json_document list(text);
    auto events = list.root()["data"]["pageItems"].elements();
    REQUIRE(age < events.size());
    return std::string(events[age]["id"].string().value_or(""));
  }

  reply again(const std::string& call, const std::string& change) {
    return ask(post, "/nacre/admin/configs/" + call + "?dataId=app&group=G&nid=" + change);
  }

  std::string content() { return body_of(get_config()); }
  reply get_config() { return http_node::get("/nacos/v1/cs/configs?dataId=app&group=G"); }

  const config_version& formal() {
    entry = context->configs.table.find({"public", "G", "app"});
    REQUIRE(entry);
    return entry->formal;
  }

  config_entry_ptr entry;
};

} // namespace

TEST_CASE("restoring a change publishes its content and details again") {
  node_with_history node;
  node.change(post, "&content=one&type=yaml&config_tags=eu&encryptedDataKey=k1");
  node.change(post, "&content=two&type=json&desc=new&encryptedDataKey=k2");
  auto answer = node.again("restore", node.id(1));
  CHECK(answer.status == 200);
  CHECK(body_of(answer) == "true");
  CHECK(node.content() == "one");
  CHECK(node.formal().details == config_details{{"type", "yaml"}, {"config_tags", "eu"}});
  CHECK(node.formal().encrypted_key == "k1");
}

TEST_CASE("a change that removed the configuration can't be restored") {
  node_with_history node;
  node.change(post, "&content=one");
  node.change(del);
  auto removal = node.id(0);
  auto answer = node.again("restore", removal);
  CHECK(answer.status == 400);
  CHECK(
    body_of(answer)
    == R"({"error":"change )" + removal
         + R"( removed app, so there is nothing to restore from it. Restore an earlier change"})");
  CHECK(node.get_config().status == 404);
  CHECK(node.again("restore", node.id(1)).status == 200);
  CHECK(node.content() == "one");
}

TEST_CASE("undoing a change restores the content from before it") {
  node_with_history node;
  node.change(post, "&content=one");
  node.change(post, "&content=two");
  CHECK(node.again("rollback", node.id(0)).status == 200);
  CHECK(node.content() == "one");
  node.advance(1s);
  CHECK(node.again("rollback", node.id(2)).status == 200);
  CHECK(node.get_config().status == 404);
}

TEST_CASE("an unknown change can't be restored or undone") {
  node_with_history node;
  node.change(post, "&content=one");
  for (auto call : {"restore", "rollback"}) {
    auto answer = node.again(call, "99");
    CHECK(answer.status == 404);
    CHECK(body_of(answer) == R"({"error":"there is no such change"})");
  }
}

TEST_CASE("the beta version of certain clients needs them again after it was removed") {
  node_with_history node;
  node.change(post, "&content=one");
  const std::string target = "/nacos/v1/cs/configs?dataId=app&group=G&content=beta";
  auto request = request_of(post, "POST", target);
  request.beta_ips = "10.0.0.1";
  CHECK(node.ask(request).status == 200);
  node.change(del, "&beta=true");
  auto restore = "/nacre/admin/configs/restore?dataId=app&group=G&nid=" + node.id(1);
  CHECK(node.ask(post, restore).status == 400);
  auto complete = request_of(post, "POST", restore);
  complete.beta_ips = "10.0.0.2";
  CHECK(node.ask(complete).status == 200);
  node.formal();
  CHECK(node.entry->gray("beta")->clients == "10.0.0.2");
}

TEST_CASE("the context path doesn't decide in which form the history is shown") {
  options opts;
  opts.http.context_path = "/v3/nacos";
  http_node node(opts);
  node.done(post, "/v3/nacos/v1/cs/configs?dataId=app&group=G&content=one");
  node.advance(1s);
  for (auto path : {"v1/cs/history?search=accurate", "v2/cs/history/list?"}) {
    auto text = node.done(get, "/v3/nacos/" + std::string(path) + "&dataId=app&group=G");
    CHECK(text.find("\"tenant\":") != text.npos);
    CHECK(text.find("\"namespaceId\":") == text.npos);
  }
}

TEST_CASE("a content that an earlier release stored in GBK comes back unchanged") {
  node_with_history node;
  configs::publish gbk;
  gbk.key = {"public", "G", "app"};
  gbk.content = "\xC4\xE3\xBA\xC3";
  request_change(*node.context, replicated::change_config{gbk});
  node.settle();
  auto md5 = node.formal().md5;
  node.change(post, "&content=new");
  CHECK(node.again("rollback", node.id(0)).status == 200);
  CHECK(node.formal().md5 == md5);
}

TEST_CASE("browsers don't store live answers, which can have contents") {
  node_with_history node;
  CHECK(node.ask(get, "/nacre/admin/live?part=nacre/admin/drain").more_headers.find("no-store")
        != std::string::npos);
}

TEST_CASE("a bridge can't keep the version of Nacos in a namespace that requires a review") {
  node_with_history node;
  node.change(post, "&content=ours");
  request_change(*node.context, replicated::change_review{reviews::put_policy{"public", {}}});
  node.settle();
  auto answer =
    node.ask(post, "/nacre/admin/bridges/configurations?dataId=app&groupName=G&outdated="
                     + node.formal().md5);
  CHECK(answer.status == 403);
}

TEST_CASE("rollbacks and deletions with casMd5 only replace that version") {
  node_with_history node;
  node.change(post, "&content=1");
  node.change(post, "&content=2");
  auto status = [&](http_method method, const std::string& target, const std::string& seen) {
    auto request = request_of(method, "M", target);
    auto md5 = hex_md5(seen);
    request.cas_md5 = md5;
    return node.ask(request).status;
  };
  const std::string key = "?dataId=app&group=G";
  auto creation = key + "&nid=" + node.id(1);
  CHECK(status(post, "/nacre/admin/configs/restore" + creation, "1") == 409);
  CHECK(status(post, "/nacre/admin/configs/rollback" + creation, "1") == 409);
  CHECK(status(del, "/nacos/v3/admin/cs/config" + key, "1") == 500);
  CHECK(node.content() == "2");
  CHECK(status(post, "/nacre/admin/configs/restore" + creation, "2") == 200);
  CHECK(node.content() == "1");
  node.change(post, "&content=3&tag=t");
  CHECK(status(del, "/nacos/v3/admin/cs/config" + key + "&tag=t", "1") == 500);
  CHECK(status(del, "/nacos/v3/admin/cs/config" + key + "&tag=t", "3") == 200);
  CHECK(status(del, "/nacos/v3/admin/cs/config" + key, "1") == 200);
  CHECK(node.get_config().status == 404);
}

TEST_SUITE_END();
