#include "actors/connections/connection_client.hpp"
#include "import/config_zip.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/wire/record_version.hpp"
#include "tests/kit/access.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <array>
#include <string>

TEST_SUITE_BEGIN("configuration lists");

using namespace nacre;
using namespace nacre::test;

namespace {

const std::string base = "/nacre/admin/configs/";
const std::string admin(admin_name);

struct node_with_configs : http_node {
  explicit node_with_configs(options opts = {}) : http_node(std::move(opts)) {}

  /// @param user empty if the node has no authentication
  reply ask_as(const std::string& user, http_method method, const std::string& target) {
    auto request = request_of(method, "M", target);
    auto token = user.empty() ? "" : token_of(user, context->clock.wall());
    request.access_token = token;
    return ask(request);
  }

  /// Publishes a configuration one second after the previous change.
  void publish(const std::string& parameters, const std::string& user = "") {
    advance(1s);
    auto answer = ask_as(user, http_method::post, "/nacos/v1/cs/configs?" + parameters);
    CAPTURE(parameters);
    REQUIRE(body_of(answer) == "true");
  }

  std::string read(const std::string& call, const std::string& user = "") {
    auto answer = ask_as(user, http_method::get, base + call);
    CAPTURE(call);
    CHECK(answer.status == 200);
    return body_of(answer);
  }

  /// The data ids in an answer, each with the value of `field` if it has one.
  std::string rows(const std::string& call, const std::string& field = "",
                   const std::string& user = "") {
    auto text = read(call, user);
    json_document answer(text);
    std::string result;
    for (auto& x : answer.root()["configs"].elements()) {
      result += (result.empty() ? "" : " ") + x["dataId"].scalar_text().value_or("?");
      if (auto value = x[field].scalar_text())
        result += '=' + *value;
    }
    return result;
  }

  /// `total` and `found` of a list.
  std::string counts(const std::string& call, const std::string& user = "") {
    auto text = read(call, user);
    json_document answer(text);
    return answer.root()["total"].scalar_text().value_or("-") + ' '
           + answer.root()["found"].scalar_text().value_or("-");
  }

  /// Waits for a change of `G@@name`, like a client at 10.0.0.1 without a content.
  pending_write poll(const std::string& name) {
    pending_write answer;
    caf::anon_send(
      context->configs.listeners.get(),
      poll_configs{"10.0.0.1", {}, {{{"public", "G", name}, "", ""}}, 10s, answer.ticket()});
    settle();
    return answer;
  }
};

/// A gRPC client that listens to configurations.
struct listening_client {
  struct silent_link final : connection_link {
    bool send(server_request) override { return true; }
    void close(std::string_view) override {}
  };

  listening_client(http_node& of, std::string id, const std::vector<config_key>& keys) : node(of) {
    connection_info info;
    info.id = std::move(id);
    client =
      std::make_shared<connection>(std::move(info), std::make_shared<silent_link>(), node.now());
    REQUIRE(open_connection(node.sys, node.context, client)
            == connection_table::admission::admitted);
    pending_write answer;
    for (const auto& key : keys)
      caf::anon_send(node.context->configs.listeners.get(),
                     listen_to_configs{client, true, {}, {{key, "", ""}}, answer.ticket()});
    node.settle();
  }
  ~listening_client() {
    end_connection(client, change_reason::connection_closed);
    node.settle();
  }

  http_node& node;
  connection_ptr client;
};

/// `ann` may read the group `G` of two namespaces, and the group `H` of only one.
struct node_with_users : node_with_configs {
  node_with_users() : node_with_configs(with_access({})) {
    set_users(context->access.table,
              {{admin, {}}, {"ann", {{"public:G:*", "r"}, {"test:G:*", "r"}, {"test:H:*", "r"}}}});
    for (std::string name : {"group=G&dataId=a", "group=H&dataId=b"})
      for (std::string id : {"public", "test"})
        publish(name + "&content=1&tenant=" + id, admin);
  }
};

} // namespace

TEST_CASE("the list starts with the last change, and can be sorted by name") {
  node_with_configs node;
  for (std::string name : {"b", "c", "a"})
    node.publish("group=G&content=1&dataId=" + name);
  node.publish("group=G&content=1&dataId=x&tenant=test");
  CHECK(node.rows("list") == "a c b");
  CHECK(node.rows("list?sort=name") == "a b c");
  CHECK(node.rows("list?sort=name&offset=1&limit=1") == "b");
  CHECK(node.counts("list?sort=name&offset=1&limit=1") == "3 3");
  CHECK(node.rows("list?namespaceId=test") == "x");
  node.publish("group=G&content=2&dataId=b&tag=blue");
  CHECK(node.rows("list") == "b a c");
  CHECK(body_of(node.get(base + "list?sort=size"))
        == R"({"error":"'sort' must be changed or name"})");
}

TEST_CASE("a search finds names, and the first line with the text in a content") {
  node_with_configs node;
  node.publish("group=G&dataId=app.yaml&content=server:%0A++timeout:+2s%0A++timeout:+3s");
  node.publish("group=G&dataId=timeouts&content=none");
  node.publish("group=G&dataId=other&content=none");
  CHECK(node.rows("list?text=TIMEOUT") == "timeouts");
  CHECK(node.counts("list?text=TIMEOUT") == "3 1");
  CHECK(node.rows("list?text=TIMEOUT&inContent=true", "line") == "timeouts app.yaml=  timeout: 2s");
  CHECK(node.rows("list?text=TIMEOUT&inContent=true", "lineNumber") == "timeouts app.yaml=2");
  CHECK(node.rows("list?text=g@@other") == "other");
  // The line is also shown if the name matches.
  CHECK(node.rows("list?text=o&inContent=true&sort=name&limit=2", "line")
        == "app.yaml=  timeout: 2s other=none");
}

TEST_CASE("the list contains the details of a configuration") {
  node_with_configs node;
  node.publish("group=G&dataId=a&content=one&type=yaml&desc=Words&src_user=ben&tag=blue");
  auto only_gray = node.read("list");
  auto version = [&](std::string_view gray) {
    return R"("version":")"
           + version_of(*node.context->configs.table.find({"public", "G", "a"}), gray) + '"';
  };
  CHECK(only_gray.find(R"("md5":null,"version":null,"bytes":null,)") != only_gray.npos);
  CHECK(
    only_gray.find(R"("gray":[{"name":"tag_blue",)" + version("tag_blue") + R"(,"clients":""}])")
    != only_gray.npos);
  node.publish("group=G&dataId=a&content=one&type=yaml&desc=Words&src_user=ben");
  auto at =
    std::to_string(node.context->configs.table.find({"public", "G", "a"})->formal.modified_ms);
  CHECK(node.read("list")
        == R"({"namespaceId":"public","total":1,"configs":[{"groupName":"G","dataId":"a",)"
           R"("type":"yaml","description":"Words","md5":")"
             + hex_md5("one") + "\"," + version("")
             + R"(,"bytes":3,"modifiedBy":"ben","modifiedFrom":"10.9.9.9","modifiedAt":)" + at
             + R"(,"gray":[{"name":"tag_blue",)" + version("tag_blue")
             + R"(,"clients":""}],)"
               R"("id":"1","appName":"","tags":""}],"found":1})");
}

TEST_CASE("the clients of several configurations are counted with one request") {
  node_with_configs node;
  auto first = node.poll("a");
  auto second = node.poll("a");
  CHECK(node.read("listening?config=G@@b&config=G@@a")
        == R"({"total":{"clients":2,"late":0,"gray":0},"configs":[)"
           R"({"clients":0,"late":0,"gray":0},{"clients":2,"late":0,"gray":0}]})");
  CHECK(node.read("listening?namespaceId=test")
        == R"({"total":{"clients":0,"late":0,"gray":0},"configs":[]})");
  std::string names = "listening?config=a";
  for (int i = 0; i < 99; ++i)
    names += ",a";
  CHECK(node.get(base + names).status == 200);
  CHECK(node.get(base + names + ",a").status == 400);
}

TEST_CASE("the configurations of a client are found by its address") {
  node_with_configs node;
  auto poll = node.poll("a");
  CHECK(node.rows("listened?ip=10.0.0.1", "isCurrent") == "a=true");
  CHECK(node.rows("listened?ip=10.0.0.2") == "");
  CHECK(node.get(base + "listened").status == 400);
}

TEST_CASE("a comparison lists equal configurations last") {
  node_with_configs node;
  for (std::string name : {"a&content=1", "b&content=1", "c&content=1"})
    node.publish("tenant=production&group=G&dataId=" + name);
  for (std::string name : {"a&content=1", "b&content=2", "d&content=1", "e&content=1&tag=blue"})
    node.publish("tenant=staging&group=G&dataId=" + name);
  const std::string call = "compare?from=production&to=staging";
  CHECK(node.rows(call, "state") == "b=differs c=onlyFrom d=onlyTo a=equal");
  CHECK(node.rows(call + "&offset=2&limit=1") == "d");
  auto text = node.read(call + "&limit=0");
  CHECK(text == R"({"configs":[],"differing":3,"found":4})");
  auto c = node.read(call + "&offset=1&limit=1");
  CHECK(c.find(R"("type":"text","state":"onlyFrom","from":{"md5":")" + hex_md5("1") + '"')
        != c.npos);
  CHECK(c.find(R"(},"to":null})") != c.npos);
  CHECK(node.get(base + "compare?from=production").status == 400);
}

TEST_CASE("users only see configurations that they may read") {
  node_with_users node;
  CHECK(node.rows("list?sort=name", "", admin) == "a b");
  CHECK(node.rows("list?sort=name", "", "ann") == "a");
  CHECK(node.counts("list", "ann") == "1 1");
  CHECK(node.rows("compare?from=public&to=test", "", "ann") == "a");
  CHECK(node.rows("compare?from=test&to=public", "", "ann") == "a");
  CHECK(node.read("compare?from=test&to=other", "ann")
        == R"({"configs":[],"differing":0,"found":0})");
}

TEST_CASE("users only get the numbers of clients for what they may read") {
  node_with_users node;
  auto poll = node.poll("new");
  auto unknown = std::string(R"({"clients":null,"late":null,"gray":null})");
  auto one = std::string(R"({"clients":1,"late":0,"gray":0})");
  auto none = std::string(R"({"clients":0,"late":0,"gray":0})");
  auto call = "listening?config=G@@new&config=H@@b";
  CHECK(node.read(call, "ann")
        == R"({"total":)" + unknown + R"(,"configs":[)" + one + ',' + unknown + "]}");
  CHECK(node.read(call, admin)
        == R"({"total":)" + one + R"(,"configs":[)" + one + ',' + none + "]}");
  CHECK(node.rows("listened?ip=10.0.0.1", "", "ann") == "new");
}

TEST_CASE("who listens to a configuration is only shown to users who may read it") {
  node_with_users node;
  auto status = [&](const std::string& key) {
    return node.ask_as("ann", http_method::get, "/nacre/admin/configs?key=" + key).status;
  };
  CHECK(status("G@@a") == 200);
  CHECK(status("H@@b") == 403);
  CHECK(status("H@@b&namespaceId=test") == 200);
}

TEST_CASE("the list and its export have the filters of Nacos' console") {
  node_with_configs node;
  node.publish("dataId=order.yaml&group=SHOP&type=yaml&content=1&appName=web&config_tags=a,core");
  node.publish("dataId=reorder.json&group=SHOP&type=json&content=1&desc=nightly");
  node.publish("dataId=order.txt&group=BANK&content=1");
  auto rows = [&](const std::string& filter) { return node.rows("list?sort=name&" + filter); };
  CHECK(rows("dataId=ORDER&groupName=shop") == "order.yaml reorder.json");
  CHECK(rows("dataId=order*") == "order.txt order.yaml");
  CHECK(rows("text=order*&inContent=true") == "order.txt order.yaml");
  CHECK(rows("text=night&inContent=true") == "reorder.json");
  CHECK(rows("tag=core") == "order.yaml");
  CHECK(rows("appName=web") == "order.yaml");
  CHECK(rows("type=json") == "reorder.json");
  CHECK(rows("type=json&groupName=BANK").empty());
  auto archive = read_config_zip(node.read("export?dataId=order*&groupName=BANK"));
  auto& exported = std::get<config_archive_contents>(archive).configs;
  REQUIRE(exported.size() == 1);
  CHECK(exported[0].data_id == "order.txt");
}

TEST_CASE("the missing configurations of a namespace include those that are meant in it") {
  node_with_configs node;
  node.done(http_method::post, "/nacos/v3/admin/core/namespace?namespaceId=n1&namespaceName=shop");
  for (std::string name : {"app.yaml", "db", "mail"})
    node.publish("tenant=n1&group=G&content=1&dataId=" + name);
  node.publish("tenant=n2&group=G&content=1&dataId=own");
  const config_key own{"n2", "G", "own"};
  listening_client wrong_extension(node, "1", {{"n1", "G", "app.json"}, {"n1", "G", "db"}});
  listening_client wrong_id(node, "2", {{"shop", "G", "db"}, own});
  listening_client wrong_namespace(node, "3", {{"public", "G", "mail"}});
  listening_client satisfied(node, "4", {{"n2", "G", "mail"}, {"public", "G", "db"}, own});
  auto polls = std::array{node.poll("mail"), node.poll("db")};
  const std::string in_n1 = "app.json=extension mail=namespace db=namespace-name";
  CHECK(node.rows("missing?namespaceId=n1", "cause") == in_n1);
  CHECK(node.rows("missing?namespaceId=n1", "clients") == "app.json=1 mail=2 db=1");
  CHECK(node.rows("missing?namespaceId=n2", "cause") == "mail");
  CHECK(node.rows("missing", "cause") == in_n1 + " mail db");
}

TEST_SUITE_END();
