#include "actors/naming/service.hpp"
#include "tests/kit/deterministic.hpp"

TEST_SUITE_BEGIN("long lists");

namespace {

using namespace nacre;
using namespace nacre::test;

struct long_list_fixture : node_fixture {
  void add(int count) {
    for (; count > 0; --count, ++added)
      register_instance("shop",
                        "10.0." + std::to_string(added / 250) + '.' + std::to_string(added % 250));
    settle();
  }

  /// Appends the size of its list to `answered`.
  void subscribe_once(bool is_new = true) {
    port += is_new ? 1 : 0;
    auto lease = make_lease(key("shop"), {"127.0.0.1", port, client_kind::ephemeral}, now());
    auto answer = std::make_shared<called_ticket>(
      [this](const outcome&) { answered.push_back(newest()->instances); });
    subscriber_ptr who = new subscriber(lease, {""}, "app", "agent");
    context->naming.directory.with_actor(
      key("shop"), [] { return service_actor(); },
      [&](const service_actor& x) { caf::anon_send(x, client_subscribe_service{who, answer}); });
    settle();
  }

  service_view_ptr newest() const { return context->naming.directory.find(key("shop")->view()); }

  /// Joins the open round. @returns a function that runs the query, and gives the size of its list
  std::function<std::uint32_t()> begin_query() {
    return [this, in_round = context->naming.queries.join()] {
      auto view = newest();
      wall_time least{};
      in_round([&] { query_rounds::share(view, least, context->clock); });
      return view->instances;
    };
  }

  int added = 0;
  std::uint16_t port = 0;
  std::vector<std::uint32_t> answered;
};

using list_sizes = std::vector<std::uint32_t>;

} // namespace

TEST_CASE_FIXTURE(long_list_fixture,
                  "subscribers among changes share a view, and the first doesn't wait") {
  add(1'000);
  subscribe_once();
  subscribe_once();
  CHECK(answered == list_sizes{1'000, 1'000});
  for (int i = 0; i < 3; ++i) {
    add(1);
    subscribe_once();
  }
  CHECK(answered.size() == 2);
  advance(100ms, 10ms);
  CHECK(answered == list_sizes{1'000, 1'000, 1'003, 1'003, 1'003});
  advance(1s);
  add(1);
  subscribe_once();
  CHECK(answered.back() == 1'004);
}

TEST_CASE_FIXTURE(long_list_fixture, "subscribers of a short list never wait") {
  add(40);
  for (int i = 0; i < 3; ++i) {
    add(1);
    subscribe_once();
  }
  CHECK(answered == list_sizes{41, 42, 43});
}

TEST_CASE_FIXTURE(long_list_fixture,
                  "waiting queries share a view that is newer than all of them") {
  add(60);
  auto first = begin_query();
  add(1);
  auto second = begin_query();
  CHECK(first() == 61);
  add(1);
  auto later = begin_query();
  CHECK(later() == 62);
  CHECK(second() == 61);
}

TEST_CASE_FIXTURE(long_list_fixture, "the only subscriber of a long list never waits") {
  add(1'000);
  for (int i = 0; i < 3; ++i) {
    subscribe_once(i == 0);
    add(1);
  }
  CHECK(answered == list_sizes{1'000, 1'001, 1'002});
}

TEST_CASE_FIXTURE(long_list_fixture, "a waiting query gets no list that is older than a push") {
  add(60);
  auto first = begin_query();
  auto second = begin_query();
  CHECK(first() == 60);
  add(1);
  context->naming.queries.note_push(*newest());
  CHECK(second() == 61);
}

TEST_CASE_FIXTURE(long_list_fixture, "the queue only pauses once sharing has saved a rendering") {
  milliseconds pause{0};
  context->naming.queries.wait_until = [&](steady_time x) { pause = std::max(x - now(), 0ms); };
  add(600);
  for (int i = 0; i < 3; ++i) {
    begin_query()();
    add(1);
    CHECK(pause == 0ms);
  }
  auto first = begin_query();
  auto second = begin_query();
  first();
  add(1);
  second();
  begin_query()();
  CHECK(pause == 20ms);
}

TEST_SUITE_END();
