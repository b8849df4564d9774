// The syntax check of publishes, on one node.
#include <doctest/doctest.h>

#include "protocol/configs/content_format.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/text.hpp"
#include "tests/kit/has.hpp"
#include "tests/kit/http_api.hpp"
#include "tests/kit/rpc_node.hpp"

TEST_SUITE_BEGIN("syntax check of publishes");

using namespace nacre;
using namespace nacre::test;

namespace {

using enum http_method;
const std::string publish_v1 = "/nacos/v1/cs/configs?group=G";
const std::string broken = "&content=" + url_encoded("a:\n\tpassword: secret\n");

options refusing(std::string namespaces) {
  options x;
  x.configs.refuse_broken = std::move(namespaces);
  return x;
}

struct leaving_sink final : reply_sink {
  void post(reply&& x) override { kept.push_back(std::move(x)); }
  bool client_has_left() const override { return has_left; }

  bool has_left = false;
  std::vector<reply> kept;
};

/// A node whose queue for long contents only runs when the test says so.
struct node_with_backlog : node_fixture {
  node_with_backlog() : node_fixture(1, refusing("prod")) {}

  api_environment environment() {
    api_environment x{context, "10.1.1.1"};
    x.queues = [this](queue_kind kind, const std::string&, queued_job job) {
      queue = kind;
      if (is_full)
        return outcome{ec::unavailable, "full"};
      waiting = std::move(job);
      return outcome{};
    };
    return x;
  }

  reply publish_long(const std::string& parameters, milliseconds delay) {
    auto target = publish_v1 + parameters + content + std::string(70'000, 'x');
    auto sink = std::make_shared<leaving_sink>();
    sink->has_left = caller_leaves;
    REQUIRE_FALSE(routes.handle(request_of(post, "POST", target), sink));
    advance(delay);
    if (waiting)
      std::exchange(waiting, nullptr)(nullptr);
    settle();
    REQUIRE(sink->kept.size() == 1);
    return std::move(sink->kept.front());
  }

  std::string content = broken;
  bool is_full = false;
  bool caller_leaves = false;
  queue_kind queue = queue_kind::none;
  queued_job waiting;
  router routes{environment()};
};

} // namespace

TEST_CASE("the extension decides the format, otherwise the type") {
  auto type_of = [](std::string_view data_id, std::string_view type, std::string_view key = "") {
    auto found = format_of(data_id, type, key);
    return found ? std::string(type_of_format(found->what)) + (found->is_by_type ? "?" : "") : "";
  };
  CHECK(type_of("app.YML", "json") == "yaml");
  CHECK(type_of("app.properties", "text") == "properties");
  CHECK(type_of("com.example.rules", "json") == "json?");
  CHECK(type_of("log", "xml") == "xml?");
  CHECK(type_of("app.toml", "yaml").empty());
  CHECK(type_of("app", "text").empty());
  CHECK(type_of("cipher-aes-app.yaml", "yaml").empty());
  CHECK(type_of("app.yaml", "yaml", "key").empty());
}

TEST_CASE("by default, a broken content is published with a warning that quotes no value") {
  http_node node;
  auto answer = node.ask(post, publish_v1 + "&dataId=app.yaml" + broken);
  CHECK(body_of(answer) == "true");
  CHECK(has(answer.more_headers, "Nacre-Warning: app.yaml is not valid YAML: line 2, column 1: "
                                 "tabs are not allowed for indentation\r\n"));
  CHECK(has(answer.more_headers, "Cache-Control"));
  CHECK(node.context->configs.syntax.accepted == 1);
  CHECK_FALSE(has(node.ask(post, publish_v1 + "&dataId=app.yaml&content=a").more_headers, "Nacre"));
}

TEST_CASE("a content without a type of its own is checked by the stored type") {
  http_node node(refusing("*"));
  node.done(post, publish_v1 + "&dataId=app&type=yaml&content=a");
  auto answer = node.ask(post, publish_v1 + "&dataId=app" + broken);
  CHECK(answer.status == 400);
  CHECK(has(body_of(answer), "app has the type yaml, but is not valid YAML"));
  node.done(post, publish_v1 + "&dataId=app&type=text" + broken);
}

TEST_CASE("a namespace that refuses broken contents does so in each call, unless it is forced") {
  http_node node(refusing("test,public"));
  node.done(post, publish_v1 + "&dataId=app.yaml&content=a");
  int number = 0;
  for (std::string call :
       {"/nacos/v1/cs/configs?", "/nacos/v1/cs/configs?tag=blue", "/nacos/v2/cs/config?",
        "/nacos/v3/admin/cs/config?", "/nacos/v3/console/cs/config?",
        "/nacos/v3/admin/cs/config/gray?grayName=a&grayRuleExp=zone%3Da",
        "/nacre/admin/rollouts?"}) {
    CAPTURE(call);
    auto target = call + "&groupName=G&dataId=app.yaml" + broken + std::to_string(++number);
    auto before = node.context->configs.table.version();
    auto answer = node.ask(post, target);
    CHECK(answer.status == 400);
    CHECK(has(body_of(answer), force_hint));
    CHECK_FALSE(has(body_of(answer), "secret"));
    CHECK(node.context->configs.table.version() == before);
    answer = node.ask(post, target + "&force=true");
    CHECK(answer.status == 200);
    CHECK(has(answer.more_headers, "Nacre-Warning"));
  }
  node.done(post, publish_v1 + "&tenant=other&dataId=app.yaml" + broken);
}

TEST_CASE("gRPC refuses a broken content too, unless it is forced") {
  rpc_node node(refusing("*"));
  auto publish = [&](const std::string& more) {
    return node
      .call("ConfigPublishRequest",
            R"({"dataId":"a.json","group":"G","content":"{","additionMap":{)" + more + "}}")
      .body;
  };
  CHECK(has(publish(""), "a.json is not valid JSON"));
  CHECK_FALSE(node.context->configs.table.find({"public", "G", "a.json"}));
  CHECK(has(publish(R"("force":"true")"), R"("resultCode":200)"));
}

TEST_CASE("a way back is never refused") {
  http_node node(refusing("*"));
  auto app = publish_v1 + "&dataId=app.yaml";
  node.done(post, app + broken + "&force=true");
  node.done(post, app + broken + "&desc=unchanged");
  node.done(post, app + "&content=a");
  node.done(post, "/nacre/admin/configs/rollback?group=G&dataId=app.yaml&nid=2");
  node.done(post, app + "&content=b");
  node.done(post, "/nacre/admin/configs/restore?group=G&dataId=app.yaml&nid=1");
  CHECK(has(body_of(node.get(app)), "secret"));
}

TEST_CASE("a backlog of checks refuses no publish, except where broken contents are refused") {
  node_with_backlog node;
  CHECK(has(node.publish_long("&dataId=a.yaml", 1500ms).more_headers, "is not valid YAML"));
  CHECK(node.queue == queue_kind::warning_check);
  CHECK(node.publish_long("&tenant=prod&dataId=a.yaml", 1500ms).status == 400);
  CHECK(node.queue == queue_kind::refusing_check);
  for (bool is_full : {false, true}) {
    CAPTURE(is_full);
    node.is_full = is_full;
    std::string name = is_full ? "&dataId=b.yaml" : "&dataId=c.yaml";
    auto answer = node.publish_long(name, 2s);
    CHECK(answer.status == 200);
    CHECK(has(answer.more_headers, "was not checked"));
    CHECK(node.publish_long("&tenant=prod" + name, 2s).status == 503);
    CHECK(node.publish_long("&tenant=prod&force=true" + name, 2s).status == 200);
  }
}

TEST_CASE("a valid content that has waited for its check is published in every namespace") {
  node_with_backlog node;
  node.content = "&content=a:+";
  for (std::string tenant : {"public", "prod"}) {
    auto answer = node.publish_long("&dataId=a.yaml&tenant=" + tenant, 1500ms);
    CHECK(answer.status == 200);
    CHECK_FALSE(has(answer.more_headers, "Nacre-Warning"));
  }
}

TEST_CASE("a publish that has waited for its check is dropped if its caller has left") {
  node_with_backlog node;
  node.caller_leaves = true;
  CHECK(node.publish_long("&dataId=a.yaml", 1500ms).status != 200);
  CHECK_FALSE(node.context->configs.table.find({"public", "G", "a.yaml"}));
  CHECK(node.publish_long("&dataId=a.yaml", 500ms).status == 200); // as with `nc -N`
}

TEST_CASE("a content that only Spring can read is published, and the warning has the place") {
  http_node node(refusing("*"));
  auto answer =
    node.ask(post, publish_v1 + "&dataId=a.yaml&content=" + url_encoded("\na: {b:[1]}"));
  CHECK(answer.status == 200);
  CHECK(has(answer.more_headers, "was not checked: the check can't read the syntax at line 2"));
}

TEST_CASE("a stored content is checked even if a publish would refuse its name") {
  http_node node;
  configs::publish x;
  x.key = {"public", "G", "订单.json"};
  x.content = "{";
  request_change(*node.context, replicated::change_config{x});
  node.settle();
  CHECK(has(node.done(post, "/nacre/admin/configs/check?groupName=G&dataId=订单.json"),
            "the content is not valid JSON"));
}

TEST_CASE("the check call judges a sent or the stored content, and publishes nothing") {
  http_node node(refusing("prod"));
  std::string check = "/nacre/admin/configs/check?groupName=G&dataId=app.yaml";
  CHECK(node.done(post, check + "&namespaceId=prod" + broken)
        == R"({"format":"yaml","byType":false,"checked":true,"broken":true,"line":2,"column":1,)"
           R"("reason":"Tabs are not allowed for indentation","refuses":true,"message":"app.yaml )"
           R"(is not valid YAML: line 2, column 1: tabs are not allowed for indentation"})");
  CHECK(node.ask(post, check).status == 404);
  node.done(post, publish_v1 + "&dataId=app.yaml" + broken);
  CHECK(has(node.done(post, check), R"("broken":true)"));
  CHECK(has(node.done(post, check + "&content=a"), R"("checked":true,"broken":false)"));
  node.done(post, publish_v1 + "&dataId=app.yaml&encryptedDataKey=k" + broken);
  CHECK(has(node.done(post, check), R"("format":null)"));
}

TEST_CASE("an import says once that the time for its checks is over") {
  bool is_over = false;
  syntax_survey survey([&] { return is_over; });
  configs::publish x;
  x.key.data_id = "a.json";
  x.content = "{";
  CHECK(has(survey.warning_for(x, nullptr), "is not valid JSON"));
  x.content = "{}";
  CHECK(survey.warning_for(x, nullptr).empty());
  is_over = true;
  CHECK(has(survey.warning_for(x, nullptr), "run out of time"));
  CHECK(survey.warning_for(x, nullptr).empty());
}

TEST_CASE("a broken content starts no rollout in any namespace, unless it is forced") {
  http_node node;
  const std::string start = "/nacre/admin/rollouts?groupName=G&dataId=";
  auto& table = node.context->configs.table;
  for (auto name : {"a.yaml", "b.yaml"})
    node.done(post, publish_v1 + "&content=a&dataId=" + name);
  auto answer = node.ask(post, start + "a.yaml" + broken);
  CHECK(answer.status == 400);
  CHECK(has(body_of(answer), force_hint));
  CHECK(table.open_rollouts() == 0);
  node.done(post, start + "a.yaml&force=1" + broken);
  answer = node.ask(post, start + "b.yaml&content=" + url_encoded("a: {b:[1]}"));
  CHECK(has(answer.more_headers, "was not checked"));
  CHECK(table.open_rollouts() == 2);
  node.done(post, publish_v1 + "&content=b&dataId=a.yaml");
  node.done(http_method::del, publish_v1 + "&dataId=b.yaml");
  CHECK(table.open_rollouts() == 0);
}
