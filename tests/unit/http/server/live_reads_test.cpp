// Pages that follow a node: /nacre/admin/live.
#include "http/server/live_reads.hpp"

#include "http/server/check_access.hpp"
#include "http/server/router.hpp"
#include "protocol/text/json_reader.hpp"
#include "tests/kit/access.hpp"
#include "tests/kit/http_api.hpp"
#include "tests/kit/node_audit.hpp"

#include <doctest/doctest.h>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

TEST_SUITE_BEGIN("live reads");

using namespace nacre;
using namespace nacre::test;

namespace {

/// What the test calls answer, and how often they were read.
struct source {
  static inline source* current = nullptr;

  source() { current = this; }
  ~source() { current = nullptr; }

  std::map<std::string, int> values;
  std::map<std::string, int> reads;
  /// Called during each read.
  std::function<void()> work = [] {};
  std::vector<ticket_ptr> waiting;
};

std::optional<reply> show_value(http_call& c) {
  std::string name(c.optional("name"));
  ++source::current->reads[name];
  source::current->work();
  return json_reply(std::to_string(source::current->values[name]));
}

std::optional<reply> show_later(http_call& c) {
  source::current->waiting.push_back(c.later([](const outcome&) { return json_reply("7"); }));
  return std::nullopt;
}

/// For whom the node reads.
std::optional<reply> show_caller(http_call& c) {
  auto who = reader_of(c);
  return text_reply(who.user + '@' + who.address);
}

void add_calls(api_table& table) {
  auto add = [&](std::string_view path, handler handle, const protection& needs,
                 call_cost costs = cost::small) {
    table.add({http_method::get, path, main_api, handle, api_style::own, needs, costs, ""});
  };
  add("/nacre/admin/value", show_value, needs_login(reveals::nothing));
  add("/nacre/admin/slow", show_value, needs_login(reveals::nothing), cost::scan);
  add("/nacre/admin/secret", show_value, needs_admin);
  add("/nacre/admin/later", show_later, needs_login(reveals::nothing));
  add("/nacre/admin/caller", show_caller, open_to_all);
}

/// The request of a page, and its answer.
struct page_sink final : reply_sink {
  void post(reply&& x) override { answer = std::move(x); }
  bool client_has_left() const override { return has_left; }

  /// `revision` and then the parts, one per line.
  std::string parts() const {
    REQUIRE(answer);
    CHECK(answer->status == 200);
    auto text = body_of(*answer);
    auto begin = text.find("[");
    return text.substr(begin + 1, text.size() - begin - 3);
  }

  std::string revision() const {
    REQUIRE(answer);
    auto text = body_of(*answer);
    json_document document(text);
    return std::string(document.root()["revision"].string().value_or(""));
  }

  std::optional<reply> answer;
  bool has_left = false;
};

using page = std::shared_ptr<page_sink>;

class live_node : public node_fixture {
public:
  explicit live_node(options opts = {}) : node_fixture(1, std::move(opts)) {}

  /// @param parts `part=…&…`
  page ask(const std::string& parts, const std::string& revision = {}, const std::string& user = {},
           std::string_view address = "10.9.9.9") {
    auto target = "/nacre/admin/live?" + parts + "&revision=" + revision;
    auto request = request_of(http_method::get, "GET", target);
    request.remote_ip = address;
    auto token = user.empty() ? "" : token_of(user, context->clock.wall());
    request.access_token = token;
    auto sink = std::make_shared<page_sink>();
    if (auto answer = routes.handle(request, sink))
      sink->post(std::move(*answer));
    settle();
    return sink;
  }

  source what;
  api_environment env{context, "10.1.1.1"};
  router routes{env, add_calls};
};

constexpr auto a_and_b = "part=nacre/admin/value?name%3Da&part=nacre/admin/value?name%3Db";

} // namespace

TEST_CASE("without a revision, a page gets all parts immediately, each with its status") {
  live_node node;
  auto first = node.ask("part=nacre/admin/value?name%3Da&part=v3/console/health/liveness"
                        "&part=nacre/admin/nosuch&part=nacre/admin/live?part%3Dx"
                        "&part=nacre/admin/store/copy&part=v1/console/health/liveness");
  auto text = first->parts();
  CHECK(text.starts_with(R"({"status":200,"answer":0},)"
                         R"({"status":200,"answer":{"code":0,"message":"success","data":"ok"}},)"
                         R"({"status":404,"answer":{"timestamp":")"));
  const std::string refused =
    R"({"status":400,"answer":{"error":"this call only answers requests that are sent to the node itself"}},)";
  CHECK(text.find(refused + R"({"status":403,)") != text.npos);
  CHECK(text.ends_with(R"({"status":200,"answer":"OK"})"));
}

TEST_CASE("parts that are answered later are waited for") {
  live_node node;
  auto first = node.ask("part=nacre/admin/value?name%3Da&part=nacre/admin/later");
  node.advance(5s);
  CHECK_FALSE(first->answer);
  node.what.waiting.front()->complete({});
  CHECK(first->parts() == R"({"status":200,"answer":0},{"status":200,"answer":7})");
}

TEST_CASE("a stalled part is an error until it answers, and delays other parts only once") {
  live_node node;
  const std::string parts = "part=nacre/admin/value?name%3Da&part=nacre/admin/later";
  const std::string error = R"({"status":503,"answer":{"error":"there is no answer yet"}})";
  auto waiting = node.ask(parts);
  SUBCASE("in its first read") {}
  SUBCASE("after an answer") {
    node.what.waiting.back()->complete({});
    waiting = node.ask(parts, waiting->revision());
  }
  node.advance(6s);
  CHECK_FALSE(waiting->answer);
  node.advance(3s);
  CHECK(waiting->parts().ends_with(error));
  CHECK(node.ask(parts)->parts() == R"({"status":200,"answer":0},)" + error);
  auto next = node.ask(parts, waiting->revision());
  node.advance(10s);
  CHECK_FALSE(next->answer);
  node.what.waiting.back()->complete({});
  CHECK(next->parts() == R"({"unchanged":true},{"status":200,"answer":7})");
}

TEST_CASE("a pause of the node makes no part stalled") {
  live_node node;
  auto next = node.ask(a_and_b, node.ask(a_and_b)->revision());
  node.sched.clock().advance_time(9s);
  node.advance(1s);
  CHECK_FALSE(next->answer);
}

TEST_CASE("with a revision, a page gets only what has changed, a second after its last answer") {
  live_node node;
  auto first = node.ask(a_and_b);
  auto next = node.ask(a_and_b, first->revision());
  node.what.values["b"] = 5;
  node.advance(900ms);
  CHECK_FALSE(next->answer);
  node.advance(400ms);
  CHECK(next->parts() == R"({"unchanged":true},{"status":200,"answer":5})");
  CHECK(next->revision() != first->revision());
  auto last = node.ask(a_and_b, next->revision());
  node.advance(10s);
  CHECK_FALSE(last->answer);
}

TEST_CASE("after 25 seconds without a change, the page gets an answer without content") {
  live_node node;
  // The time in an error is no change.
  auto parts = a_and_b + std::string("&part=nacre/admin/nosuch");
  auto next = node.ask(parts, node.ask(parts)->revision());
  node.advance(24s);
  CHECK_FALSE(next->answer);
  node.advance(2s);
  CHECK(next->parts() == R"({"unchanged":true},{"unchanged":true},{"unchanged":true})");
}

TEST_CASE("a revision that doesn't fit is ignored") {
  live_node node;
  auto known = node.ask(a_and_b)->revision();
  for (const std::string& revision :
       {known + "-0", std::string("x"), std::string("-1-2-3"), std::string("1-2-%22")}) {
    CAPTURE(revision);
    CHECK(node.ask(a_and_b, revision)->parts()
          == R"({"status":200,"answer":0},{"status":200,"answer":0})");
  }
  // It may come from a node whose clock is ahead.
  auto next = node.ask(a_and_b, "9223372036854775807-0-0");
  node.advance(1'200ms);
  CHECK(next->answer);
}

TEST_CASE("a part is read once per second for all pages, and not without pages") {
  live_node node;
  std::vector<page> pages;
  auto revision = node.ask(a_and_b)->revision();
  for (int i = 0; i < 10; ++i)
    pages.push_back(node.ask(a_and_b, revision));
  CHECK(node.what.reads["a"] == 1);
  node.advance(10s);
  CHECK(node.what.reads["a"] >= 9);
  CHECK(node.what.reads["a"] <= 11);
  node.what.values["a"] = 1;
  node.advance(1'200ms);
  for (auto& x : pages)
    CHECK(x->answer);
  auto reads = node.what.reads["a"];
  node.advance(10s);
  CHECK(node.what.reads["a"] == reads);
}

TEST_CASE("a part that takes longer is read less often") {
  live_node node;
  node.what.work = [&] { node.sched.clock().advance_time(40ms); };
  const std::string parts = "part=nacre/admin/slow?name%3Da";
  auto next = node.ask(parts, node.ask(parts)->revision());
  node.advance(20s);
  CHECK(node.what.reads["a"] >= 9);
  CHECK(node.what.reads["a"] <= 11);
}

TEST_CASE("after a very slow read, the next one follows after a pause of ten seconds") {
  live_node node;
  node.what.work = [&] { node.sched.clock().advance_time(12s); };
  const std::string parts = "part=nacre/admin/slow?name%3Da";
  auto next = node.ask(parts, node.ask(parts)->revision());
  node.what.work = [] {};
  node.what.values["a"] = 1;
  node.advance(9s);
  CHECK(node.what.reads["a"] == 1);
  node.advance(2s);
  REQUIRE(next->answer);
  CHECK(next->parts() == R"({"status":200,"answer":1})");
}

TEST_CASE("the pause is also limited for a part that has waited for other nodes") {
  live_node node;
  const std::string parts = "part=nacre/admin/later";
  auto first = node.ask(parts);
  node.advance(2s);
  node.what.waiting.back()->complete({});
  auto next = node.ask(parts, first->revision());
  node.advance(11s);
  CHECK(node.what.waiting.size() == 2);
}

TEST_CASE("each caller gets what its own permissions allow") {
  live_node node(with_access({}));
  set_users(node.context->access.table, {{"nacos", {}}, {"ann", {}}, {"ben", {}}});
  const std::string parts = "part=nacre/admin/secret?name%3Da&part=nacre/admin/caller";
  CHECK(node.ask(parts, "", "nacos")->parts()
        == R"({"status":200,"answer":0},{"status":200,"answer":"nacos@10.9.9.9"})");
  for (std::string user : {"ann", "ben"}) {
    auto text = node.ask(parts, "", user)->parts();
    CHECK(text.starts_with(R"({"status":403,)"));
    CHECK(text.ends_with(R"({"status":200,"answer":")" + user + R"(@10.9.9.9"})"));
  }
  CHECK(node.ask(parts, "", "ann", "10.9.9.8")->parts().ends_with(R"("ann@10.9.9.8"})"));
  CHECK(node.what.reads["a"] == 1);
  CHECK(node.ask(parts)->answer->status == 403);
}

TEST_CASE("a call that is always protected needs a login, even if the others don't") {
  live_node node;
  set_users(node.context->access.table, {{"nacos", {}}});
  const std::string parts = "part=v3/auth/user/list?pageNo%3D1%26pageSize%3D9";
  CHECK(node.ask(parts)->parts().starts_with(R"({"status":403,)"));
}

TEST_CASE("the audit log contains no reads of pages, and a refusal once") {
  live_node node(with_access({}));
  set_users(node.context->access.table, {{"nacos", {}}, {"ann", {}}});
  node_audit audit(node.context);
  const std::string parts = "part=nacre/admin/secret?name%3Da";
  for (std::string user : {"nacos", "ann"}) {
    auto revision = node.ask(parts, "", user)->revision();
    auto next = node.ask(parts, revision, user);
    node.advance(5s);
  }
  auto line = audit.take_one();
  CHECK(line.find(R"("user":"ann")") != line.npos);
  CHECK(line.find("GET /nacre/admin/secret") != line.npos);
  CHECK(line.find(R"("result":"refused")") != line.npos);
}

TEST_CASE("a page needs between 1 and 16 parts") {
  live_node node;
  CHECK(node.ask("")->answer->status == 400);
  std::string parts;
  for (int i = 0; i < 16; ++i)
    parts += "&part=nacre/admin/value";
  CHECK(node.ask(parts)->answer->status == 200);
  CHECK(node.ask(parts + "&part=nacre/admin/value")->answer->status == 400);
  CHECK(node.ask("part=" + std::string(33'000, 'x'))->answer->status == 400);
}

TEST_CASE("requests wait up to a limit, until their client leaves or the node stops") {
  live_node node;
  auto revision = node.ask(a_and_b)->revision();
  std::vector<page> pages;
  for (std::size_t i = 0; i < live_reads::waiting_max; ++i)
    pages.push_back(node.ask(a_and_b, revision));
  auto refused = node.ask(a_and_b, revision);
  CHECK(refused->answer->status == 503);
  CHECK(body_of(*refused->answer)
        == R"({"error":"too many pages follow this node, try again later"})");
  pages.front()->has_left = true;
  node.advance(100ms);
  CHECK(pages.front()->answer);
  CHECK_FALSE(pages.back()->answer);
  auto another = node.ask(a_and_b, revision);
  CHECK_FALSE(another->answer);

  node.context->stopping = true;
  caf::anon_send(node.context->configs.listeners.get(), release_polls{});
  node.settle();
  CHECK(pages.back()->parts() == R"({"unchanged":true},{"unchanged":true})");
  CHECK(another->answer);
  CHECK(node.ask(a_and_b, revision)->answer);
}

TEST_CASE("if the actor that keeps the time fails, pages get an error instead of waiting") {
  live_node node;
  auto next = node.ask(a_and_b, node.ask(a_and_b)->revision());
  caf::anon_send_exit(node.context->configs.listeners.get(), caf::exit_reason::kill);
  node.advance(200ms);
  CHECK(next->answer->status == 503);
}

TEST_CASE("slow parts are read in their queue") {
  live_node node;
  std::vector<std::function<void()>> posted;
  bool is_full = false;
  auto env = node.env;
  env.queues = [&](queue_kind, const std::string& address, const queued_job& read) {
    CHECK(address == "10.9.9.9");
    if (is_full)
      return outcome{ec::unavailable, "too many"};
    posted.emplace_back([read] { read(nullptr); });
    return outcome{};
  };
  node.routes = router(env, add_calls);
  const std::string parts = "part=nacre/admin/slow?name%3Da";
  auto first = node.ask(parts);
  CHECK_FALSE(first->answer);
  REQUIRE(posted.size() == 1);
  std::exchange(posted, {}).front()();
  CHECK(first->parts() == R"({"status":200,"answer":0})");

  // The node stops before the read.
  auto dropped = node.ask("part=nacre/admin/slow?name%3Db");
  posted.clear();
  CHECK(dropped->parts().starts_with(R"({"status":503,)"));

  is_full = true;
  CHECK(node.ask("part=nacre/admin/slow?name%3Dc")->parts()
        == R"({"status":503,"answer":"too many"})");
}

TEST_SUITE_END();
