#include "actors/tables/history.hpp"

#include "actors/cluster/replication.hpp"
#include "actors/naming/history_entries.hpp"
#include "tests/kit/simulated_cluster.hpp"

#include <atomic>
#include <deque>
#include <list>
#include <memory>
#include <numeric>
#include <random>
#include <string>
#include <thread>
#include <vector>

TEST_SUITE_BEGIN("history");

using namespace nacre;

namespace {

service_ref service(int n) { return make_service_ref({"public", "G", std::to_string(n)}); }

change_event at(std::int64_t ms, change_kind what = change_kind::updated) {
  change_event x;
  x.at = test::wall_at(ms);
  x.what = what;
  return x;
}

std::vector<std::int64_t> times(const history_book& book, int n) {
  std::vector<std::int64_t> result;
  for (auto& x : book.events(service(n)->view()))
    result.push_back(to_ms(x.at));
  return result;
}

using ms = std::vector<std::int64_t>;

/// The events of a service as `what (why) about by`, without subscriptions.
std::vector<std::string> told(const node_context& node, const std::string& service) {
  std::vector<std::string> result;
  for (auto& x : node.naming.history.events({default_namespace, default_group, service})) {
    auto instances = x.about.empty() && x.who ? x.who->client.address() : x.about;
    result.push_back(std::string(to_string(x.what)) + " (" + std::string(to_string(x.why)) + ") "
                     + instances + (x.by.empty() ? "" : " by " + x.by.str()));
  }
  return result;
}

publication_ptr publication_of(std::initializer_list<std::string> ips, double weight = 1) {
  static const auto lease = make_lease(service(1), {"id", 0, client_kind::connection}, test::at(0));
  instance_list instances;
  for (auto& ip : ips) {
    instance x;
    x.ip = ip;
    x.port = 80;
    x.weight = weight;
    instances.push_back(x);
  }
  return make_publication(lease, instances);
}

using list = std::vector<std::string>;

} // namespace

TEST_CASE("a service without changes has no history") {
  history_book book;
  CHECK(book.events({"public", "G", "s"}).empty());
  book.add(service(1), at(1));
  CHECK(times(book, 2).empty());
  CHECK(book.events({"other", "G", "1"}).empty());
}

TEST_CASE("an event has its author, object, reason and caller, also when the service is gone") {
  history_book book;
  lease_ptr lease;
  {
    auto key = service(1);
    lease = lease_ptr(make_lease(key, {"10.0.0.1", 80}, test::at(0)));
    auto x = at(123, change_kind::removed);
    x.why = change_reason::beats_stopped;
    x.who = lease;
    x.by = "10.9.9.9";
    book.add(key, x);
  }
  auto events = book.events({"public", "G", "1"}); // found by name, not by the key's address
  REQUIRE(events.size() == 1);
  CHECK(events[0].at == test::wall_at(123));
  CHECK(events[0].what == change_kind::removed);
  CHECK(events[0].why == change_reason::beats_stopped);
  CHECK(events[0].who == lease);
  CHECK(events[0].by == "10.9.9.9");
}

TEST_CASE("each service keeps its last 16 events, oldest first") {
  history_book book(20'000, 0);
  ms expected;
  for (std::int64_t i = 1; i <= 100; ++i) {
    book.add(service(1), at(i));
    expected.push_back(i);
    if (expected.size() > history_book::events_max)
      expected.erase(expected.begin());
    CAPTURE(i);
    CHECK(times(book, 1) == expected);
  }
  CHECK(times(book, 1) == ms{85, 86, 87, 88, 89, 90, 91, 92, 93, 94, 95, 96, 97, 98, 99, 100});
}

TEST_CASE("more events are kept while there is room, whichever service they belong to") {
  history_book book(20'000, 50);
  for (std::int64_t i = 1; i <= 60; ++i)
    book.add(service(1), at(i));
  auto all = times(book, 1);
  REQUIRE(all.size() == 60); // 60 instances that disappear at once are all named
  CHECK(all.front() == 1);
  CHECK(std::is_sorted(all.begin(), all.end()));
  for (std::int64_t i = 1; i <= 36; ++i)
    book.add(service(2), at(100 + i));
  CHECK(times(book, 2).size() == 36);
  CHECK(times(book, 1).size() == 46);
  CHECK(times(book, 1).back() == 60);
}

TEST_CASE("a search finds each event once and in order, while more are added") {
  history_book book;
  constexpr std::int64_t count = 3'000;
  std::atomic<std::int64_t> added = 0;
  std::thread writer([&] {
    for (std::int64_t i = 1; i <= count; ++i) {
      for (int n : {1, 2, 3})
        book.add(service(n), at(i));
      added = i;
    }
  });
  for (std::int64_t before = 0; before < count;) {
    before = added;
    ms found;
    for (auto& [key, x] : book.find([](auto& key, auto&) { return key->name == "2"; }))
      found.push_back(to_ms(x.at));
    ms expected(std::max(found.size(), static_cast<std::size_t>(before)));
    std::iota(expected.begin(), expected.end(), 1);
    CHECK(found == expected);
  }
  writer.join();
}

TEST_CASE("a search finds an event that has left the last ones of its service") {
  history_book book;
  auto removal = at(1);
  removal.what = change_kind::removed;
  book.add(service(1), removal);
  for (std::int64_t i = 2; i < 40; ++i)
    book.add(service(1), at(i));
  auto found = book.find([](auto&, auto& x) { return x.kind() == change_kind::removed; });
  REQUIRE(found.size() == 1);
  CHECK(to_ms(found[0].second.at) == 1);
}

TEST_CASE("the latest changes by operators are found, however much clients change") {
  history_book book(3, 0);
  auto by_operator = [](std::int64_t ms, change_kind what) {
    auto x = at(ms, what);
    x.by = "ann@10.9.9.9";
    return x;
  };
  book.add(service(1), by_operator(1, change_kind::offline));
  book.add(service(1), by_operator(2, change_kind::registered)); // on behalf of the client
  auto ended = at(3, change_kind::online);
  ended.why = change_reason::override_ended;
  book.add(service(1), ended);
  book.add(service(2), by_operator(5, change_kind::created));
  book.add(service(3), by_operator(4, change_kind::settings_changed)); // learned late
  for (int n = 0; n < 100; ++n)
    book.add(service(10 + n % 5), at(6));
  CHECK(book.events(service(1)->view()).empty());
  auto found = book.by_operators();
  REQUIRE(found.size() == 3);
  CHECK(found[0].first == service(2));
  CHECK(found[0].second.by == "ann@10.9.9.9");
  CHECK(found[1].second.what == change_kind::settings_changed);
  CHECK(found[2].second.what == change_kind::offline);
  for (std::size_t i = 0; i < history_book::by_operators_max; ++i)
    book.add(service(1), by_operator(10, change_kind::online));
  CHECK(book.by_operators().size() == history_book::by_operators_max);
  CHECK(book.by_operators().back().second.what == change_kind::online);
}

TEST_CASE("at the limit, the services with the oldest changes are forgotten") {
  history_book book(3);
  for (int n = 1; n <= 3; ++n)
    book.add(service(n), at(n));
  book.add(service(1), at(4)); // event 2 is the oldest one now
  book.add(service(4), at(5));
  CHECK(times(book, 1) == ms{1, 4});
  CHECK(times(book, 2).empty());
  CHECK(times(book, 3) == ms{3});
  CHECK(times(book, 4) == ms{5});
  // Reading doesn't count as a change.
  (void)times(book, 3);
  book.add(service(5), at(6));
  CHECK(times(book, 3).empty());
  // A forgotten service starts with an empty history.
  book.add(service(2), at(7));
  CHECK(times(book, 2) == ms{7});
}

TEST_CASE("the history has the same content as a simple list of events") {
  for (unsigned seed = 1; seed <= 500; ++seed) {
    std::minstd_rand rng(seed);
    auto bound = 1 + rng() % 6;
    history_book book(bound, 0);
    std::list<std::pair<int, std::deque<std::int64_t>>> model; // the front has the last change
    for (std::int64_t i = 0; i < 300; ++i) {
      auto n = static_cast<int>(rng() % 8);
      book.add(service(n), at(i));
      std::deque<std::int64_t> events;
      for (auto x = model.begin(); x != model.end(); ++x)
        if (x->first == n) {
          events = x->second;
          model.erase(x);
          break;
        }
      events.push_back(i);
      if (events.size() > 16)
        events.pop_front();
      model.emplace_front(n, events);
      if (model.size() > bound)
        model.pop_back();
    }
    CAPTURE(seed);
    for (int n = 0; n < 8; ++n) {
      ms expected;
      for (auto& [name, events] : model)
        if (name == n)
          expected.assign(events.begin(), events.end());
      REQUIRE(times(book, n) == expected);
    }
  }
}

TEST_CASE("operators see types and reasons by name") {
  CHECK(to_string(change_kind::registered) == "registered");
  CHECK(to_string(change_kind::updated) == "updated");
  CHECK(to_string(change_kind::removed) == "removed");
  CHECK(to_string(change_kind::unhealthy) == "unhealthy");
  CHECK(to_string(change_kind::healthy) == "healthy");
  CHECK(to_string(change_kind::subscribed) == "subscribed");
  CHECK(to_string(change_kind::unsubscribed) == "unsubscribed");
  CHECK(to_string(change_kind::rebuilt) == "rebuilt");
  CHECK(to_string(change_reason::request) == "request");
  CHECK(to_string(change_reason::beat) == "beat");
  CHECK(to_string(change_reason::beats_stopped) == "heartbeats stopped");
  CHECK(to_string(change_reason::queries_stopped) == "queries stopped");
  CHECK(to_string(change_reason::restart) == "restart");
}

TEST_CASE("the history names each instance that a gRPC client adds, changes or removes") {
  using kind = change_kind;
  using changes = std::vector<change>;
  auto two = publication_of({"1.1.1.1", "1.1.1.2"});
  CHECK(instance_changes(nullptr, two.get())
        == changes{{kind::registered, "1.1.1.1:80,1.1.1.2:80"}});
  CHECK(instance_changes(two.get(), publication_of({"1.1.1.2", "1.1.1.3"}).get())
        == changes{{kind::removed, "1.1.1.1:80"}, {kind::registered, "1.1.1.3:80"}});
  CHECK(instance_changes(two.get(), publication_of({"1.1.1.2", "1.1.1.1"}, 2).get())
        == changes{{kind::updated, "1.1.1.1:80,1.1.1.2:80"}});
  CHECK(instance_changes(two.get(), with_health(*two, false).get())
        == changes{{kind::unhealthy, "1.1.1.1:80,1.1.1.2:80"}});
  auto six = publication_of({"1.1.1.1", "1.1.1.2", "1.1.1.3", "1.1.1.4", "1.1.1.5", "1.1.1.6"});
  CHECK(instance_changes(six.get(), nullptr)
        == changes{{kind::removed, "1.1.1.1:80,1.1.1.2:80,1.1.1.3:80,1.1.1.4:80,1.1.1.5:80"},
                   {kind::removed, "1.1.1.6:80"}});
}

TEST_CASE("operators are named in the history, with what they changed") {
  test::node_fixture node;
  node.register_instance("s", "10.0.0.1");
  node.settle();
  auto send = [&](replicated::command command, const char* by) {
    test::request_change(*node.context, std::move(command), by);
    node.settle();
  };
  auto service = node.name("s");
  auto put = [&](double weight, bool enabled, metadata_map metadata) {
    instance_override content{weight, enabled, std::move(metadata)};
    send(replicated::put_overrides{service, {{"10.0.0.1:80:DEFAULT", content}}}, "10.9.9.9");
  };
  put(1, false, {});
  put(5, false, {});
  put(5, true, {{"k", "v"}});
  put(5, true, {{"k", "v"}}); // nothing new
  service_metadata settings;
  settings.ephemeral = true;
  settings.protect_threshold = 0.5;
  send(replicated::update_service{service, settings}, "10.9.9.9");
  send(replicated::put_cluster{service, false, "west", {}}, "10.9.9.8");
  CHECK(
    told(*node.context, "s")
    == list{"registered (request) 10.0.0.1:80", "offline (request) 10.0.0.1:80 by 10.9.9.9",
            "weight (request) 10.0.0.1:80 by 10.9.9.9", "online (request) 10.0.0.1:80 by 10.9.9.9",
            "metadata (request) 10.0.0.1:80 by 10.9.9.9", "service settings (request)  by 10.9.9.9",
            "cluster settings (request) west by 10.9.9.8"});
  send(replicated::create_service{node.name("t"), settings}, "10.9.9.9");
  send(replicated::remove_service{node.name("t")}, "10.9.9.7");
  CHECK(
    told(*node.context, "t")
    == list{"service created (request)  by 10.9.9.9", "service removed (request)  by 10.9.9.7"});
}

TEST_CASE("after a restart the history names who set the overrides that still apply") {
  auto disk = std::make_shared<test::memory_disk>();
  {
    test::node_fixture node(1, {}, 3, disk);
    node.register_instance("s", "10.0.0.1");
    node.settle();
    test::request_change(
      *node.context,
      replicated::put_overrides{node.name("s"), {{"10.0.0.1:80:DEFAULT", {1, false, {}}}}},
      "10.9.9.9");
    node.advance(std::chrono::seconds(2));
  }
  test::node_fixture node(1, {}, 3, disk);
  node.advance(std::chrono::seconds(2));
  CHECK(told(*node.context, "s") == list{"offline (request) 10.0.0.1:80 by 10.9.9.9"});
}

TEST_CASE("each node of a cluster knows why an instance was removed") {
  test::simulated_cluster cluster(1);
  cluster.start_all();
  auto all_told = [&](const std::string& service, const std::string& wanted) {
    for (std::size_t i = 0; i < 3; ++i) {
      auto events = told(*cluster.nodes[i].context, service);
      REQUIRE_FALSE(events.empty());
      CHECK(events.back().substr(0, events.back().find(" by ")) == wanted);
    }
  };
  cluster.register_instance(0, "silent", "10.0.0.1");
  cluster.register_instance(1, "taken", "10.0.0.2");
  auto client = cluster.connect(0);
  cluster.publish(client, "grpc", "10.0.0.3");
  cluster.run(std::chrono::seconds(1));
  all_told("grpc", "registered (request) 10.0.0.3:80");
  cluster.deregister(2, "taken", "10.0.0.2");
  cluster.run(std::chrono::seconds(1));
  all_told("taken", "removed (request) 10.0.0.2:80");
  cluster.run(std::chrono::seconds(20));
  all_told("silent", "unhealthy (heartbeats stopped) 10.0.0.1:80");
  cluster.run(std::chrono::seconds(20));
  all_told("silent", "removed (heartbeats stopped) 10.0.0.1:80");
}

TEST_CASE("other nodes get the reason why a connection lost its instance") {
  auto told_why = [](change_reason why) {
    member self, peer;
    self.address = "a:1";
    peer.address = "b:1";
    peer.was_reached = true;
    cluster_view view("a:1", {}, {self, peer});
    replica x{publication_of({"1.1.1.1"})->lease, 1, record_state::removed};
    x.gone_why = why;
    return gone_why(record_of(view, x, test::at(0)));
  };
  for (auto why :
       {change_reason::request, change_reason::connection_closed, change_reason::connection_silent})
    CHECK(told_why(why) == why);
}

TEST_SUITE_END();
