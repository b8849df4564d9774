// Reviews over HTTP and gRPC, on one node.
#include <doctest/doctest.h>

#include "protocol/access/crypto.hpp"
#include "protocol/text/json_reader.hpp"
#include "tests/kit/has.hpp"
#include "tests/kit/node_audit.hpp"
#include "tests/kit/node_with_users.hpp"
#include "tests/kit/rpc_node.hpp"
#include "tests/kit/zip_of.hpp"

TEST_SUITE_BEGIN("review");

using namespace nacre;
using namespace nacre::test;

namespace {

using enum http_method;

const std::string drafts = "/nacre/admin/drafts";
const std::string app = "?groupName=G&dataId=app";

const users team = {{"nacos", {}},
                    {"ann", {{"public:*:*", "rw"}}},
                    {"bob", {{"public:*:*", "rw"}}},
                    {"dubbo", {{"public:*:*", "rw"}}},
                    {"reader", {{"public:*:*", "r"}}},
                    {"stranger", {{"other:*:*", "rw"}}}};

std::string field(const std::string& json, std::string_view name) {
  json_document document(json);
  return document.root()[name].scalar_text().value_or("");
}

/// `public` requires a review, except for the user `dubbo` and the group `mapping`. It has `app`.
struct reviewed_node : node_with_users {
  reviewed_node() : node_with_users(team) {
    ok("ann", post, "/nacos/v1/cs/configs" + app + "&content=1");
    ok("nacos", put, "/nacre/admin/review?exemptUsers=dubbo&exemptGroups=mapping");
  }

  std::string ok(const std::string& user, http_method method, const std::string& target) {
    auto answer = ask_as(user, method, target);
    auto body = body_of(answer);
    REQUIRE_MESSAGE(answer.status == 200, target << ": " << body);
    return body;
  }

  reply upload(const std::string& target, std::string_view type, const std::string& body) {
    auto request = request_of(post, "POST", target);
    auto token = token_of("ann", context->clock.wall());
    request.access_token = token;
    request.content_type = type;
    request.body = body;
    return ask(request);
  }

  /// @returns the target that approves the new draft
  std::string submit(const std::string& parameters) {
    return approval_of(ok("ann", post, drafts + app + parameters));
  }

  std::string approval_of(const std::string& draft) {
    auto id = field(draft, "id");
    return drafts + "/approve?id=" + id
           + "&digest=" + field(read_as("bob", drafts + "/comparison?id=" + id), "digest");
  }

  std::string content() {
    return body_of(ask_as("ann", http_method::get, "/nacos/v1/cs/configs" + app));
  }
  std::string in(milliseconds x) { return std::to_string(to_ms(context->clock.wall() + x)); }
};

} // namespace

TEST_CASE("every HTTP call that changes a configuration is refused with the reason") {
  reviewed_node node;
  auto id = std::to_string(node.context->configs.table.find({"public", "G", "app"})->id);
  auto check = [](const reply& answer) {
    CHECK(answer.status == 403);
    CHECK_MESSAGE(has(body_of(answer), "the namespace public requires a review"), body_of(answer));
  };
  for (std::string path :
       {"/v1/cs/configs", "/v2/cs/config", "/v3/admin/cs/config", "/v3/console/cs/config"}) {
    CAPTURE(path);
    check(node.ask_as("nacos", post, "/nacos" + path + app + "&content=2&src_user=dubbo"));
    check(node.ask_as("ann", post, "/nacos" + path + app + "&content=2&tag=blue"));
    check(node.ask_as("ann", del, "/nacos" + path + app));
  }
  check(node.ask_as("ann", del, "/nacos/v3/admin/cs/config/beta" + app));
  check(node.ask_as("ann", del, "/nacos/v3/admin/cs/config/batch?ids=" + id));
  check(node.ask_as("ann", del, "/nacos/v1/cs/configs?delType=ids&ids=" + id));
  check(node.ask_as("ann", post, "/nacre/admin/configs/rollback" + app + "&nid=" + id));
  check(node.ask_as("ann", post, "/nacre/admin/configs/restore" + app + "&nid=" + id));
  check(node.upload("/nacos/v1/cs/configs?clone=true", "application/json",
                    R"([{"dataId":"copy","cfgId":)" + id + "}]"));
  // The first entry is exempt.
  check(
    node.upload("/nacos/v3/admin/cs/config/import", "multipart/form-data; boundary=b",
                "--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.zip\"\r\n\r\n"
                  + zip_of({{"mapping/a", "1"}, {"other/b", "1"}}) + "\r\n--b--\r\n"));
  check(node.ask_as("ann", post,
                    "/nacos/v3/admin/ai/mcp?mcpName=m&serverSpecification="
                    R"({"name":"m","protocol":"mcp-sse","version":"1"}&endpointSpecification=)"
                    R"({"type":"DIRECT","data":{"address":"10.0.0.1","port":"80"}})"));
  CHECK(node.context->naming.directory.size() == 0);
  CHECK(node.context->configs.table.size() == 1);
  CHECK(node.content() == "1");
  node.ok("ann", post, "/nacos/v1/cs/configs?group=mapping&dataId=a&content=1");
  node.ok("dubbo", post, "/nacos/v1/cs/configs" + app + "&content=" + std::string(600'000, 'x'));
  node.ok("dubbo", del, "/nacos/v3/admin/cs/config/batch?ids=" + id);
  CHECK_FALSE(node.context->configs.table.find({"public", "G", "app"}));
}

TEST_CASE("gRPC clients are refused with the reason, unless they are exempt") {
  rpc_node node(with_access({}));
  set_users(node.context->access.table, team);
  request_change(*node.context,
                 replicated::change_review{reviews::put_policy{"public", {{"dubbo"}, {}}}});
  node.settle();
  const std::pair<std::string_view, std::string> requests[] = {
    {"ConfigPublishRequest",
     R"({"group":"G","dataId":"app","content":"1","additionMap":{"src_user":"dubbo"}})"},
    {"ConfigRemoveRequest", R"({"group":"G","dataId":"app"})"},
    {"ReleaseMcpServerRequest",
     R"({"mcpName":"m","serverSpecification":{"name":"m","protocol":"stdio",)"
     R"("versionDetail":{"version":"1"}}})"}};
  for (auto& request : requests) {
    auto send = [&](const std::string& user) {
      auto token = token_of(user, node.context->clock.wall());
      return node.call(request.first, request.second, {{"accessToken", token}}).body;
    };
    auto refused = send("ann");
    CAPTURE(refused);
    CHECK(field(refused, "errorCode") == "403");
    CHECK(has(field(refused, "message"), "requires a review"));
    CHECK(field(send("dubbo"), "resultCode") == "200");
  }
}

TEST_CASE("history and audit log name author and approver") {
  reviewed_node node;
  auto approval = node.submit("&content=2&type=yaml&message=faster");
  auto comparison = node.read_as("reader", drafts + "/comparison?id=1");
  CHECK(has(comparison, R"("current":{"content":"1",)"));
  CHECK(has(comparison, R"("proposed":{"content":"2","clients":"","encryptedDataKey":"",)"
                        R"("details":{"type":"yaml"}})"));
  CHECK(node.content() == "1");
  node_audit audit(node.context);
  CHECK(field(node.ok("bob", post, approval), "state") == "published");
  CHECK(node.content() == "2");
  auto entries = audit.take();
  REQUIRE(entries.size() == 2);
  CHECK(has(entries[0], R"("dataId":"app","author":"ann","approvedBy":"bob","id":"1")"));
  node.ok("bob", post, node.submit("&action=remove"));
  auto history = node.read_as("ann", "/nacos/v3/admin/cs/history/list" + app);
  CHECK(has(history, R"("srcUser":"ann","approvedBy":"bob","opType":"U)"));
  CHECK(has(history, R"("srcUser":"ann","approvedBy":"bob","opType":"D)"));
  CHECK(has(history, R"("srcUser":"ann","opType":"I)"));
}

TEST_CASE("reviews and drafts need permissions") {
  reviewed_node node;
  auto approval = node.submit("&content=2");
  CHECK(node.ask_as("ann", put, "/nacre/admin/review?exemptUsers=ann").status == 403);
  CHECK(node.ask_as("ann", del, "/nacre/admin/review").status == 403);
  CHECK_FALSE(has(node.read_as("ann", "/nacre/admin/review"), "dubbo"));
  CHECK(has(node.read_as("dubbo", "/nacre/admin/review"), "dubbo"));
  for (auto* user : {"reader", "stranger"}) {
    CHECK(node.ask_as(user, post, drafts + app + "&content=3").status == 403);
    CHECK(node.ask_as(user, post, approval).status == 403);
    CHECK(node.ask_as(user, post, drafts + "/reject?id=1").status == 403);
    CHECK(node.ask_as(user, post, drafts + "/withdraw?id=1").status == 403);
  }
  CHECK(node.ask_as("ann", post, approval).status == 403);
  CHECK(node.ask(post, approval).status == 403);
  CHECK(node.ask_as("stranger", http_method::get, drafts + "/comparison?id=1").status == 403);
  CHECK(node.read_as("stranger", drafts) == R"({"drafts":[]})");
  CHECK(field(node.ok("bob", post, drafts + "/reject?id=1&reason=no"), "reason") == "no");
  CHECK(node.read_as("reader", drafts) == R"({"drafts":[]})");
  CHECK(has(node.read_as("reader", drafts + "?state=all"), R"("state":"rejected")"));
}

TEST_CASE("invalid drafts and settings are refused") {
  reviewed_node node;
  for (auto& more : std::vector<std::string>{
         "", "&content=+", "&content=%FF%FF", "&content=2&tag=a/b", "&content=2&action=x",
         "&content=2&publishAt=5", "&content=2&publishAt=soon", "&content=1",
         "&content=2&publishAt=" + node.in(9'000h), "&content=2&message=" + std::string(257, 'x')})
    CHECK_MESSAGE(node.ask_as("ann", post, drafts + app + more).status == 400, more);
  CHECK(node.ask_as("ann", post, drafts + app + "&content=2&casMd5=0").status == 409);
  CHECK(node.ask_as("nacos", post, drafts + app + "&content=2&namespaceId=other").status == 400);
  CHECK(node.ask_as("bob", post, drafts + "/approve?id=7&digest=0").status == 404);
  CHECK(node.ask_as("nacos", put, "/nacre/admin/review?namespaceId=typo").status == 404);
  CHECK(node.ask_as("nacos", put, "/nacre/admin/review?exemptGroups=dubbo*").status == 400);
  CHECK(node.context->configs.reviews.get()->drafts.empty());
}

TEST_CASE("a long draft is sent in parts") {
  reviewed_node node;
  std::string content(600'000, 'x');
  node.ok("bob", post, node.submit("&content=" + content));
  CHECK(hex_md5(node.content()) == hex_md5(content));
}

TEST_CASE("the node publishes a scheduled draft at its time") {
  reviewed_node node;
  auto first = node.submit("&content=2&publishAt=" + node.in(10s));
  auto second = node.submit("&content=3&publishAt=" + node.in(10s));
  CHECK(field(node.ok("bob", post, first), "state") == "scheduled");
  node.ok("bob", post, second + "&publishAt=" + node.in(20s));
  node_audit audit(node.context);
  node.advance(9s);
  CHECK(node.content() == "1");
  node.advance(2s);
  CHECK(node.content() == "2");
  CHECK(has(audit.take_one(), R"("author":"ann","approvedBy":"bob")"));
  CHECK(has(node.read_as("ann", drafts), R"("outdated":true)"));
  node.advance(20s);
  CHECK(node.content() == "2");
  CHECK(has(audit.take_one(), "has changed since the draft was submitted"));
  CHECK(field(node.read_as("ann", drafts + "/comparison?id=2"), "state") == "failed");
}

TEST_CASE("without authentication, a review can only be switched off") {
  http_node node;
  auto check = [&](http_method method, const std::string& target) {
    auto answer = node.ask(method, target);
    CHECK(answer.status == 409);
    CHECK(has(body_of(answer), "authentication is off"));
  };
  check(put, "/nacre/admin/review");
  CHECK(node.ask(del, "/nacre/admin/review").status == 400);
  request_change(*node.context,
                 replicated::change_review{reviews::put_policy{"public", {{"dubbo"}, {}}}});
  node.settle();
  check(post, drafts + app + "&content=1");
  check(post, drafts + "/approve?id=1&digest=0");
  auto publish = "/nacos/v1/cs/configs" + app + "&content=1&src_user=dubbo";
  CHECK(node.ask(post, publish).status == 403);
  node.done(del, "/nacre/admin/review");
  node.done(post, publish);
}

TEST_CASE("a draft doesn't ignore parameters that narrow it") {
  reviewed_node node;
  auto status = [&](const std::string& more, std::string_view beta_ips = {},
                    std::string_view md5 = {}) {
    auto target = drafts + app + more;
    auto request = request_of(post, "POST", target);
    auto token = token_of("ann", node.context->clock.wall());
    request.access_token = token;
    request.beta_ips = beta_ips;
    request.cas_md5 = md5;
    return node.ask(request).status;
  };
  for (auto* more :
       {"&action=remove&betaIps=10.0.0.1", "&action=remove&beta=true", "&action=remove&beta=1",
        "&content=2&grayName=canary", "&content=2&grayRuleExp=zone%3Da"})
    CHECK_MESSAGE(status(more) == 400, more);
  CHECK(status("&content=2", "10.0.0.1") == 400);
  CHECK(status("&content=2", "", "0") == 409);
  CHECK(status("&action=remove&casMd5=0") == 409);
  CHECK(status("&action=remove&betaIps=&tag=&grayName=&casMd5=" + hex_md5("1")) == 200);
  CHECK(status("&content=2&betaIps=10.0.0.1", "10.0.0.1") == 200);
}

TEST_CASE("a removal prefers the version for its tag to the one with this name") {
  reviewed_node node;
  const auto direct = "/nacos/v1/cs/configs" + app;
  auto proposed = [&](const std::string& tag) {
    return field(node.ok("ann", post, drafts + app + "&action=remove&tag=" + tag), "gray");
  };
  node.ok("bob", post, node.submit("&content=2&betaIps=10.0.0.1"));
  for (auto* tag : {"beta", "blue", "tag_blue"})
    node.ok("dubbo", post, direct + "&content=3&tag=" + tag);
  CHECK(proposed("beta") == "tag_beta");
  CHECK(proposed("tag_blue") == "tag_tag_blue");
  node.ok("dubbo", del, direct + "&tag=beta");
  node.ok("dubbo", del, direct + "&tag=tag_blue");
  CHECK(proposed("beta") == "beta");
  CHECK(proposed("tag_blue") == "tag_blue");
}

TEST_CASE("the comparison shows gray versions as they are") {
  reviewed_node node;
  auto compare = [&](const std::string& parameters) {
    auto id = field(node.ok("ann", post, drafts + parameters), "id");
    return node.read_as("bob", drafts + "/comparison?id=" + id);
  };
  node.ok("dubbo", post, "/nacos/v1/cs/configs" + app + "&content=1&desc=formal");
  CHECK(has(compare(app + "&content=2"), R"("details":{"desc":"formal"}},"check":)"));
  const std::string other = "?groupName=G&dataId=other";
  node.ok("dubbo", post, "/nacos/v1/cs/configs" + other + "&content=3&tag=blue&desc=gray");
  CHECK(has(compare(other + "&content=4&tag=blue"), R"("details":{"desc":"gray"}},"check":)"));
  CHECK(has(compare(other + "&action=remove"), R"("current":{"content":"3",)"));
}

TEST_SUITE_END();
