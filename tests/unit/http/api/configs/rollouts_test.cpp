// Rollouts over HTTP, on one node.
#include <doctest/doctest.h>

#include "protocol/access/crypto.hpp"
#include "protocol/configs/visible_config.hpp"
#include "protocol/text/json_reader.hpp"
#include "tests/kit/has.hpp"
#include "tests/kit/node_with_users.hpp"

TEST_SUITE_BEGIN("rollouts");

using namespace nacre;
using namespace nacre::test;

namespace {

using enum http_method;
const std::string rollouts = "/nacre/admin/rollouts";
const std::string configs_v1 = "/nacos/v1/cs/configs";
const std::string app = "?groupName=G&dataId=app";

std::string field(const std::string& json, std::string_view name) {
  json_document document(json);
  return document.root()[name].scalar_text().value_or("");
}

/// `app` has the content `old`.
struct rollout_node : node_with_users {
  rollout_node()
    : node_with_users({{"nacos", {}},
                       {"ann", {{"public:*:*", "rw"}}},
                       {"bob", {{"public:*:*", "rw"}}},
                       {"reader", {{"public:*:*", "r"}}},
                       {"stranger", {{"other:*:*", "rw"}}}}) {
    ok("ann", configs_v1 + app + "&content=old&desc=before&appName=shop&use=x");
  }

  std::string ok(const std::string& user, const std::string& target, http_method method = post) {
    auto answer = ask_as(user, method, target);
    REQUIRE_MESSAGE(answer.status == 200, target << ": " << body_of(answer));
    return body_of(answer);
  }

  void start(const std::string& more = "&content=new") {
    id = field(ok("ann", rollouts + app + more), "id");
  }

  /// @returns the status
  unsigned step(const std::string& name, const std::string& more = "",
                const std::string& user = "bob") {
    return ask_as(user, post, rollouts + '/' + name + app + "&id=" + id + more).status;
  }

  config_entry_ptr entry() const { return context->configs.table.find({"public", "G", "app"}); }

  bool sees(std::string_view ip, const std::string& content, std::string_view tag = "") const {
    return visible_to({.ip = ip, .tag = tag}, entry().get()).md5() == hex_md5(content);
  }

  /// The newest first, as in `U|formal|message`.
  std::vector<std::string> history() {
    json_document page(read_as("ann", "/nacos/v3/admin/cs/history/list" + app));
    std::vector<std::string> all;
    for (auto& x : page.root()["data"]["pageItems"].elements())
      all.push_back(x["opType"].scalar_text()->substr(0, 1) + '|' + *x["grayName"].scalar_text()
                    + '|' + x["rolloutEnd"].scalar_text().value_or("") + '|'
                    + x["message"].scalar_text().value_or(""));
    return all;
  }

  std::string id;
};

} // namespace

TEST_CASE("a rollout reaches only its addresses, and other gray versions keep their clients") {
  rollout_node node;
  node.ok("ann", configs_v1 + app + "&content=blue&tag=blue");
  node.start();
  CHECK(node.sees("10.0.0.1", "old"));
  CHECK(node.step("widen", "&addresses=10.0.0.1") == 200);
  CHECK(node.step("widen", "&addresses=10.9.9.9,10.0.0.1") == 200);
  CHECK(node.sees("10.0.0.1", "new"));
  CHECK(node.sees("10.0.0.10", "old"));
  CHECK(node.sees("", "old"));
  CHECK(node.read_as("ann", configs_v1 + app) == "new");
  CHECK(has(node.read_as("reader", rollouts), R"("addresses":["10.0.0.1","10.9.9.9"])"));
  CHECK(node.read_as("stranger", rollouts) == R"({"rollouts":[]})");
  CHECK(node.step("widen", "&addresses=*") == 200);
  CHECK(node.step("widen", "&addresses=10.0.0.2") == 200);
  CHECK(node.sees("10.0.0.10", "new"));
  CHECK(node.sees("10.0.0.1", "blue", "blue"));
  CHECK(node.history().size() == 3);
}

TEST_CASE("a rollout takes only plain addresses, and a limited number of them") {
  rollout_node node;
  node.start();
  for (std::string wrong : {"", "0.0.0.0/0", "*,10.0.0.1", "$(id)", "-x", "a+b"})
    CHECK_MESSAGE(node.step("widen", "&addresses=" + wrong) == 400, wrong);
  std::string many = "&addresses=fd00::1";
  for (int i = 1; i < 1'000; ++i)
    many += ",host-" + std::to_string(i);
  CHECK(node.step("widen", many) == 200);
  CHECK(node.step("widen", "&addresses=10.0.0.1") == 400);
  CHECK(node.step("widen", "&addresses=*", "reader") == 403);
  CHECK(node.step("widen", "&addresses=*") == 200);
}

TEST_CASE("a start needs a formal version that differs, and no other rollout") {
  rollout_node node;
  auto status = [&](const std::string& more) {
    return node.ask_as("ann", post, rollouts + more).status;
  };
  CHECK(status(app + "2&content=new") == 409);
  CHECK(status(app + "&content=old") == 409);
  CHECK(status(app + "&content=new&casMd5=0") == 409);
  CHECK(status(app + "&content=new&tag=blue") == 400);
  CHECK(status(app + "&content=new&casMd5=" + hex_md5("old")) == 200);
  CHECK(status(app + "&content=newer") == 409);
}

TEST_CASE("a refused call stays out of the log, so that the previous release can still read it") {
  rollout_node node;
  node.ok("nacos", "/nacre/admin/review?exemptUsers=ann", http_method::put);
  auto commit_index = [&] {
    node.advance(2s);
    return field(node.read_as("nacos", "/nacre/admin/store"), "commitIndex");
  };
  auto before = commit_index();
  REQUIRE_FALSE(before.empty());
  node.id = "7";
  for (std::string step : {"widen", "finish", "stop"})
    CHECK(node.step(step, "&addresses=*") == 409);
  CHECK(node.ask_as("ann", post, rollouts + app + "&content=old").status == 409);
  CHECK(node.ask_as("bob", post, "/nacre/admin/drafts" + app + "&action=rollout&content=old").status
        == 409);
  CHECK(commit_index() == before);
}

TEST_CASE("a finish publishes the content with its author, and changes only the sent details") {
  rollout_node node;
  std::string long_text(600'000, 'x'); // it is sent in parts
  node.start("&message=why&use=&appName=mall&content=" + long_text);
  node.ok("bob", "/nacos/v3/admin/cs/config/metadata" + app + "&desc=meanwhile", http_method::put);
  CHECK(node.step("finish") == 200);
  CHECK(node.read_as("ann", configs_v1 + app) == long_text);
  CHECK(node.entry()->grays.empty());
  CHECK(node.entry()->formal.user == "ann");
  CHECK(node.entry()->formal.details
        == config_details{{"appName", "mall"}, {"desc", "meanwhile"}, {"message", "why"}});
  CHECK(node.history()
        == std::vector<std::string>{"U|||why", "D|(rollout)|finished|finished", "I|(rollout)||why",
                                    "I|||"});
}

TEST_CASE("the steps of a rollout that has ended change nothing, also in the next one") {
  rollout_node node;
  node.start();
  CHECK(node.step("stop", "&reason=errors") == 200);
  CHECK(node.history().front() == "D|(rollout)|stopped|errors");
  node.ok("ann", rollouts + app + "&content=new");
  for (std::string step : {"widen", "finish", "stop"})
    CHECK(node.step(step, "&addresses=*") == 409);
  CHECK(node.sees("10.0.0.1", "old"));
  CHECK(node.entry()->gray(rollout_name));
}

TEST_CASE("an edit of details leaves a rollout open, a new content ends it, and both warn") {
  rollout_node node;
  node.start();
  node.step("widen", "&addresses=*");
  auto headers = [&](const std::string& target) {
    return node.ask_as("bob", post, target).more_headers;
  };
  for (auto edit : {"&desc=after", "&appName=cart", "&type=yaml"})
    CHECK(has(headers(configs_v1 + app + "&content=old" + edit), "To go back, stop it"));
  CHECK(node.entry()->formal.detail("desc") == "after");
  for (std::string call : {"restore", "rollback"})
    CHECK(node.ask_as("bob", post, "/nacre/admin/configs/" + call + app + "&nid=" + node.id).status
          == 400);
  CHECK(node.sees("10.0.0.1", "new"));
  CHECK(has(headers(configs_v1 + app + "&content=fix"), "has ended rollout " + node.id));
  CHECK(node.sees("10.0.0.1", "fix"));
  CHECK(node.history().at(1) == "D|(rollout)|replaced|replaced");
  CHECK(node.step("finish") == 409);
}

TEST_CASE("publishing or restoring the formal content ends the rollout") {
  auto again = configs_v1 + app + "&content=old";
  for (auto& target : {again, again + "&type=text", again + "&desc=before&appName=shop",
                       "/nacre/admin/configs/restore" + app + "&nid=1"}) {
    CAPTURE(target);
    rollout_node node;
    node.start();
    node.step("widen", "&addresses=*");
    REQUIRE(node.sees("10.0.0.1", "new"));
    CHECK(has(node.ask_as("bob", post, target).more_headers, "has ended rollout " + node.id));
    CHECK(node.sees("10.0.0.1", "old"));
    CHECK(node.entry()->formal.number == 1);
    CHECK(node.history().front() == "D|(rollout)|replaced|replaced");
    CHECK(node.step("finish") == 409);
  }
}

TEST_CASE("deleting a configuration stops its rollout") {
  rollout_node node;
  node.start();
  node.ok("bob", configs_v1 + app, http_method::del);
  CHECK_FALSE(node.entry());
  CHECK(node.history().front() == "D|(rollout)|stopped|");
}

TEST_CASE("under a review, only an approved rollout goes on, but any can be stopped") {
  rollout_node node;
  node.start();
  node.ok("nacos", "/nacre/admin/review?exemptUsers=ann", http_method::put);
  CHECK(node.step("widen", "&addresses=*") == 403);
  CHECK(node.step("finish") == 403);
  CHECK(node.step("widen", "&addresses=10.0.0.1", "ann") == 200);
  CHECK(node.step("stop") == 200);
  CHECK(node.ask_as("bob", post, rollouts + app + "&content=new").status == 403);

  auto draft =
    field(node.ok("bob", "/nacre/admin/drafts" + app + "&action=rollout&content=new"), "id");
  auto comparison = node.read_as("ann", "/nacre/admin/drafts/comparison?id=" + draft);
  CHECK(field(comparison, "gray") == rollout_name);
  node.ok("ann",
          "/nacre/admin/drafts/approve?id=" + draft + "&digest=" + field(comparison, "digest"));
  CHECK(node.sees("10.0.0.1", "old"));
  node.id = std::to_string(node.entry()->gray(rollout_name)->version.number);
  CHECK(node.step("widen", "&addresses=*") == 200);
  CHECK(node.step("finish") == 200);
  CHECK(node.entry()->formal.user == "bob");
  CHECK(node.entry()->formal.detail(approver_detail) == "ann");
}
