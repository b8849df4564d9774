#include "http/server/router.hpp"

#include "protocol/text/json_reader.hpp"
#include "tests/kit/check_reply.hpp"
#include "tests/kit/echo_api.hpp"

#include <doctest/doctest.h>

#include <type_traits>

TEST_SUITE_BEGIN("costs of calls");

using namespace nacre;
using namespace nacre::test;

static_assert(!std::is_default_constructible_v<call_cost>);
static_assert(!std::is_default_constructible_v<http_cost>);

namespace {

struct leaving_sink final : reply_sink {
  void post(reply&& x) override { status = x.status; }
  bool client_has_left() const override { return has_left; }

  unsigned status = 0;
  bool has_left = false;
};

ticket_ptr open_report;

void add_costly_calls(api_table& table) {
  auto add = [&](http_method method, std::string_view path, call_cost costs, handler handle) {
    table.add({method, path, main_api, handle, api_style::own, open_to_all, costs, ""});
  };
  handler done = [](http_call&) -> std::optional<reply> { return text_reply("done"); };
  add(http_method::get, "/nacre/scan", cost::scan, done);
  add(http_method::post, "/nacre/transfer", cost::transfer, done);
  add(http_method::get, "/nacre/survey", cost::survey, done);
  add(http_method::get, "/nacre/report", cost::report, [](http_call& c) -> std::optional<reply> {
    open_report = c.later_done();
    return std::nullopt;
  });
}

/// A router whose queues only run when the test says so.
struct queued_api {
  queued_api() { context->store.is_shown = true; }

  api_environment environment() {
    api_environment x{context, "10.1.1.1"};
    x.queues = [this](queue_kind kind, const std::string&, queued_job added) {
      queue = kind;
      job = std::move(added);
      return outcome{};
    };
    return x;
  }

  /// @returns the queue in which the request waits
  queue_kind send(http_method method, std::string_view target, std::string_view body = {}) {
    queue = queue_kind::none;
    auto request = request_of(method, name_of(method), target);
    request.body = body;
    routes.handle(request, sink);
    return queue;
  }

  milliseconds elapsed{0};
  node_context_ptr context = std::make_shared<node_context>(
    options(), 1, clock_source{wall_now, [this, start = steady_now()] { return start + elapsed; }});
  queue_kind queue = queue_kind::none;
  queued_job job;
  std::shared_ptr<leaving_sink> sink = std::make_shared<leaving_sink>();
  router routes{environment(), add_costly_calls};
};

} // namespace

TEST_CASE_FIXTURE(queued_api, "a read is dropped from a backlog if its caller has left") {
  auto status_after = [&](milliseconds waited, bool has_left) {
    REQUIRE(send(http_method::get, "/nacre/scan") == queue_kind::scan);
    elapsed += waited;
    sink->has_left = has_left;
    job(nullptr);
    return sink->status;
  };
  CHECK(status_after(milliseconds(2'000), true) == 503);
  CHECK(status_after(milliseconds(2'000), false) == 200);
  CHECK(status_after(milliseconds(100), true) == 200); // it may have closed only its side
}

TEST_CASE_FIXTURE(queued_api, "a write doesn't begin long after its caller has left") {
  sink->has_left = true;
  for (auto [waited_ms, status] : {std::pair(100, 200u), std::pair(60'000, 503u)}) {
    REQUIRE(send(http_method::post, "/nacre/transfer") == queue_kind::transfer);
    elapsed += milliseconds(waited_ms);
    job(nullptr);
    CHECK(sink->status == status);
  }
}

TEST_CASE_FIXTURE(queued_api, "a long body is only parsed in the queue of its row") {
  std::string too_many(json_values_max + 1, '[');
  REQUIRE(send(http_method::post, "/nacre/transfer", too_many) == queue_kind::transfer);
  job(nullptr);
  CHECK(sink->status == 400);
}

TEST_CASE_FIXTURE(queued_api, "a report holds its slot until the actor has answered") {
  REQUIRE(send(http_method::get, "/nacre/report") == queue_kind::report);
  work_slot slot = std::make_shared<int>();
  job(slot);
  CHECK(slot.use_count() == 2);
  complete(std::exchange(open_report, nullptr));
  CHECK(sink->status == 200);
  CHECK(slot.use_count() == 1);
}

TEST_CASE_FIXTURE(queued_api, "the survey of another node needs no slot on this one") {
  unsigned status = 0;
  routes.read({"/nacre/survey", "", {}, true},
              [&](const read_answer& x, auto) { status = x.status; });
  CHECK(status == 200);
  CHECK(send(http_method::get, "/nacre/survey") == queue_kind::survey);
  CHECK(send(http_method::get, "/nacre/admin/charts?node=all") == queue_kind::survey);
}

TEST_CASE_FIXTURE(queued_api, "the calls that share a path of v1 have their own costs") {
  using enum http_method;
  const std::string path = "/nacos/v1/cs/configs?";
  CHECK(send(get, path + "dataId=a&group=G") == queue_kind::none);
  CHECK(send(get, path + "search=blur") == queue_kind::scan);
  CHECK(send(get, path + "export=true") == queue_kind::transfer);
  CHECK(send(post, path + "import=true") == queue_kind::transfer);
  CHECK(send(post, path + "clone=true") == queue_kind::transfer);
  CHECK(send(del, path + "delType=ids") == queue_kind::batch);
}

TEST_CASE("the AI registry shares no queue with configurations or backups, except to unpack") {
  for (auto& x : all_calls())
    CHECK_MESSAGE((x.costs.fixed().queue == queue_kind::ai_registry)
                    == (x.more.ai != nullptr && !x.path.ends_with("/upload")),
                  x.path);
}

TEST_SUITE_END();
