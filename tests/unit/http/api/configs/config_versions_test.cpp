// Gray versions by labels, messages of publishes, and details without a publish.
#include "protocol/text/json_reader.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("versions of configurations");

using namespace nacre;
using namespace nacre::test;

namespace {

using enum http_method;

using texts = std::vector<std::string>;

/// The target of a call of v3 about `G@@app`.
std::string v3(const std::string& path, const std::string& more = "") {
  return "/nacos/v3/admin/cs/" + path + "?dataId=app&groupName=G" + more;
}

struct versions_node : http_node {
  versions_node() { done(post, v3("config", "&content=1&desc=old&configTags=a&message=first")); }

  std::string field(const std::string& target, std::string_view name) {
    json_document answer(done(http_method::get, target));
    return answer.root()["data"][name].scalar_text().value_or("-");
  }

  /// One field of all changes, the newest first.
  texts history(std::string_view name) {
    advance(1s); // the history is written with the next round
    json_document list(done(http_method::get, v3("history/list")));
    texts all;
    for (auto& x : list.root()["data"]["pageItems"].elements())
      all.push_back(x[name].scalar_text().value_or("-"));
    return all;
  }

  void again(const std::string& call, std::size_t age, const std::string& more = "") {
    done(post, "/nacre/admin/configs/" + call + "?dataId=app&group=G&nid=" + history("id").at(age)
                 + more);
  }

  /// @returns the body of a response with status 400
  std::string refusal_of(http_method method, const std::string& target) {
    CAPTURE(target);
    auto answer = ask(method, target);
    CHECK(answer.status == 400);
    return body_of(answer);
  }

  config_entry_ptr entry() { return context->configs.table.find({"public", "G", "app"}); }
};

const std::string canary = "&grayName=canary";

} // namespace

TEST_CASE("a gray version for labels is published, shown and removed by its name") {
  versions_node node;
  node.done(post, v3("config/gray", canary + "&content=2&grayPriority=5&grayVersion=1.1.0"
                                      + "&grayRuleExp=x%3Dy&grayMatchRuleExp=a%3D1%7C%7Cb%3D2"));
  CHECK(node.field(v3("config/gray", canary), "content") == "2");
  CHECK(node.field(v3("config/gray", canary), "grayRule")
        == R"({"version":"1.1.0","type":"tagv2","expr":"a=1||b=2","priority":5})");
  CHECK(node.field(v3("config"), "content") == "1");
  CHECK(body_of(node.get("/nacos/v1/cs/configs?dataId=app&group=G")) == "1");
  for (auto* path : {"/nacre/admin/configs?key=G@@app", "/nacre/admin/configs/list"})
    CHECK(body_of(node.get(path)).find(R"("clients":"","rule":"a=1||b=2")") != std::string::npos);
  node.done(del, v3("config/gray", canary));
  CHECK(node.get(v3("config/gray", canary)).status == 404);
  CHECK(node.entry()->formal);
  node.again("rollback", 0);
  REQUIRE(node.entry()->gray("canary"));
  CHECK(node.entry()->gray("canary")->rule() == "a=1||b=2");
  CHECK(node.entry()->gray("canary")->version.detail(priority_detail) == "5");
}

TEST_CASE("the calls for gray versions also find the version for a tag") {
  versions_node node;
  node.done(post, v3("config", "&content=2&tag=blue"));
  CHECK(node.field(v3("config/gray", "&grayName=tag_blue"), "grayRule")
        == R"({"version":"1.0.0","type":"tag","expr":"blue","priority":2147483646})");
}

TEST_CASE("an invalid request about a gray version names the parameter, and changes nothing") {
  versions_node node;
  auto before = node.entry();
  const std::pair<std::string, std::string> cases[] = {
    {"&grayRuleExp=a%3D1", "grayName"},
    {"&grayName=beta&grayRuleExp=a%3D1", "grayName"},
    {canary, "grayRuleExp"},
    {canary + "&grayRuleExp=a", "gray rule"},
    {canary + "&grayRuleExp=a%3D1&grayType=beta", "grayType"},
    {canary + "&grayRuleExp=a%3D1&grayVersion=2", "grayVersion"},
    {canary + "&grayRuleExp=a%3D1%26%26b%3D2&grayVersion=1.0.0", "grayVersion"},
    {canary + "&grayRuleExp=a%3D1&grayPriority=high", "high"}};
  for (auto& x : cases)
    CHECK(node.refusal_of(post, v3("config/gray", "&content=2" + x.first)).find(x.second)
          != std::string::npos);
  node.refusal_of(del, v3("config/gray", "&grayName="));
  CHECK(node.entry() == before);
}

TEST_CASE("description and tags change without a new version") {
  versions_node node;
  auto before = node.entry()->formal;
  node.advance(1s);
  node.done(put, v3("config/metadata", "&desc=new"));
  CHECK(node.field(v3("config"), "desc") == "new");
  CHECK(node.field(v3("config"), "configTags") == "a");
  node.done(put, v3("config/metadata", "&configTags="));
  CHECK(node.field(v3("config"), "desc") == "new");
  CHECK(node.field(v3("config"), "configTags") == "-");
  CHECK(node.entry()->formal.number == before.number);
  CHECK(node.entry()->formal.modified_ms == before.modified_ms);
  CHECK(node.history("message") == texts{"first"});
  node.refusal_of(put, v3("config/metadata", "&configTags=1,2,3,4,5,6"));
  node.refusal_of(put, v3("config/metadata", "&desc=%FF"));
  node.done(del, v3("config"));
  CHECK(node.ask(put, v3("config/metadata", "&desc=new")).status == 404);
  auto late = request_change(
    *node.context, replicated::change_config{configs::set_details{{"public", "G", "app"}, {}}});
  node.settle();
  CHECK(late.code() == ec::illegal_value);
}

TEST_CASE("a message belongs to the publish that has created a version") {
  versions_node node;
  node.done(post, v3("config", "&content=1&message=same+content"));
  CHECK(node.entry()->formal.detail(message_detail) == "first");
  node.done(post, "/nacos/v1/cs/configs?dataId=app&group=G&content=2");
  node.done(post, v3("config", "&content=3&message=third"));
  CHECK(node.field(v3("history/detail", "&nid=" + node.history("id").at(0)), "message") == "third");
  node.again("restore", 2);
  node.again("rollback", 0, "&message=back");
  node.done(del, v3("config"));
  node.again("rollback", 0);
  CHECK(node.history("message") == texts{"-", "-", "back", "-", "third", "-", "first"});
  CHECK(node.refusal_of(post, v3("config", "&content=4&message=" + std::string(1'025, 'm')))
          .find("too long message")
        != std::string::npos);
}

TEST_SUITE_END();

TEST_CASE("the previous version is never a gray one") {
  versions_node node;
  node.done(post, v3("config", "&content=2"));
  auto previous = v3("history/previous", "&id=" + std::to_string(node.entry()->id));
  for (const char* content : {"a", "b", "c"})
    node.done(post, v3("config", std::string("&tag=blue&content=") + content));
  CHECK(node.field(previous, "content") == "1");
  node.done(del, v3("config/gray", "&grayName=tag_blue"));
  node.advance(1s);
  CHECK(node.field(previous, "content") == "1");
}

TEST_CASE("a publish without a description keeps it in v3, and erases it in v2") {
  versions_node node;
  for (const std::string api : {"admin", "console"}) {
    node.done(post, "/nacos/v3/" + api + "/cs/config?dataId=app&groupName=G&content=" + api);
    CHECK(node.entry()->formal.detail("desc") == "old");
  }
  node.done(post, v3("config", "&content=3&desc="));
  CHECK(node.entry()->formal.detail("desc").empty());
  node.done(post, v3("config", "&content=4&desc=new"));
  node.done(post, "/nacos/v2/cs/config?dataId=app&group=G&content=5");
  CHECK(node.entry()->formal.detail("desc").empty());
}

TEST_CASE("the list of v3 has descriptions and tags") {
  versions_node node;
  json_document list(node.done(http_method::get, v3("config/list")));
  auto item = list.root()["data"]["pageItems"].elements().at(0);
  CHECK(item["desc"].string() == "old");
  CHECK(item["configTags"].string() == "a");
}

TEST_CASE("the rule of a beta version is JSON text") {
  versions_node node;
  auto target = v3("config", "&content=2");
  auto request = request_of(post, "POST", target);
  request.beta_ips = "10.0.0.7";
  CHECK(node.ask(request).status == 200);
  CHECK(node.field(v3("config/beta"), "grayRule")
        == R"({"version":"1.0.0","type":"beta","expr":"10.0.0.7","priority":2147483647})");
}
