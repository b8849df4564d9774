#include "actors/naming/service_table.hpp"
#include "tests/kit/cpu_time.hpp"
#include "tests/kit/times.hpp"

#include <doctest/doctest.h>

#include <array>
#include <chrono>
#include <map>
#include <random>
#include <string>

TEST_SUITE_BEGIN("service table");

using namespace nacre;
using namespace nacre::test;

namespace {

const service_ref service = make_service_ref({"public", "G", "s"});

client_id client(int port, bool ephemeral = true) {
  return {"10.0.0.1", static_cast<std::uint16_t>(port),
          ephemeral ? client_kind::ephemeral : client_kind::persistent};
}

lease_ptr make_lease(const client_id& owner) { return nacre::make_lease(service, owner, at(0)); }

instance make_instance(const client_id& owner) {
  instance x;
  x.ip = owner.ip;
  x.port = owner.port;
  x.ephemeral = owner.kind == client_kind::ephemeral;
  return x;
}

publication_ptr publish_of(const lease_ptr& lease, double weight = 1.0) {
  auto x = make_instance(lease->client);
  x.weight = weight;
  return make_publication(lease, {x});
}

subscriber_ptr subscriber_of(const lease_ptr& lease, std::vector<std::string> clusters = {""}) {
  return new subscriber(lease, std::move(clusters), "app", "agent");
}

override_table_ptr overrides_of(const std::string& id, instance_override stored) {
  return std::make_shared<const override_table>(
    override_table{{id, std::make_shared<const instance_override>(std::move(stored))}});
}

service_metadata_ptr metadata_with(metadata_map map) {
  auto x = std::make_shared<service_metadata>();
  x->ephemeral = true; // like the clients in these tests
  x->metadata = std::move(map);
  return x;
}

} // namespace

TEST_CASE("a new service is not visible") {
  service_table table(service, wall_at(1000));
  CHECK_FALSE(table.listed());
  CHECK(table.kind() == service_kind::undecided);
  auto view = table.make_view();
  CHECK(view->key == service);
  CHECK_FALSE(view->listed);
  CHECK(view->publications.empty());
  CHECK(view->subscribers.empty());
  CHECK_FALSE(view->overrides);
  CHECK_FALSE(view->metadata);
  // A query before the service existed returned the wall-clock time, so the first time of the
  // service must be later.
  CHECK(view->ref_time > wall_at(1000));
}

TEST_CASE("the first instance decides whether the service is persistent (Nacos ServiceManager)") {
  for (bool ephemeral : {true, false}) {
    service_table table(service, wall_at(0));
    CHECK(table.publish(publish_of(make_lease(client(1, ephemeral))), wall_at(1))
          == publish_result::added);
    CHECK(table.listed());
    CHECK(table.kind() == (ephemeral ? service_kind::ephemeral : service_kind::persistent));
    auto before = table.make_view();
    CHECK(table.publish(publish_of(make_lease(client(1, !ephemeral))), wall_at(2))
          == publish_result::conflict);
    CHECK(table.publish(publish_of(make_lease(client(2, !ephemeral))), wall_at(2))
          == publish_result::conflict);
    // A refused write leaves no trace.
    CHECK(table.revision() == before->revision);
    CHECK(table.make_view()->ref_time == before->ref_time);
    CHECK(table.publications().size() == 1);
  }
}

TEST_CASE("registering the same instance again changes no revision, time or list") {
  service_table table(service, wall_at(0));
  auto lease = make_lease(client(1));
  REQUIRE(table.publish(publish_of(lease), wall_at(10)) == publish_result::added);
  auto before = table.make_view();
  CHECK(table.publish(publish_of(lease), wall_at(20)) == publish_result::unchanged);
  auto after = table.make_view();
  CHECK(after->revision == before->revision);
  CHECK(after->ref_time == before->ref_time);
  CHECK(&after->lists.get() == &before->lists.get());
  CHECK(table.publish(publish_of(lease, 2.0), wall_at(20)) == publish_result::updated);
  CHECK(table.revision() == before->revision + 1);
  CHECK(&table.make_view()->lists.get() != &before->lists.get());
  CHECK(table.publications().size() == 1);
}

TEST_CASE("a client has one instance per service: a registration in another cluster replaces it") {
  service_table table(service, wall_at(0));
  auto lease = make_lease(client(1));
  table.publish(publish_of(lease), wall_at(1));
  auto moved = make_instance(client(1));
  moved.cluster_name = "other";
  CHECK(table.publish(make_publication(lease, {moved}), wall_at(2)) == publish_result::updated);
  CHECK(table.publications().size() == 1);
  CHECK((*table.publications().find(client(1)))->instances.front().cluster_name == "other");
}

TEST_CASE("a view counts instances that are unhealthy or disabled") {
  service_table table(service, wall_at(0));
  auto publish = [&](int port, bool healthy, bool enabled) {
    auto x = make_instance(client(port));
    x.healthy = healthy;
    x.enabled = enabled;
    table.publish(make_publication(make_lease(client(port)), {x}), wall_at(1));
  };
  auto counts = [&] {
    auto view = table.make_view();
    return std::array{view->instances, view->unhealthy, view->disabled};
  };
  publish(1, true, true);
  publish(2, false, true);
  publish(3, true, false);
  CHECK(counts() == std::array{3u, 1u, 1u});
  publish(2, true, false);
  CHECK(counts() == std::array{3u, 0u, 2u});
  publish(3, true, true);
  table.withdraw(client(2), wall_at(2));
  CHECK(counts() == std::array{2u, 0u, 0u});
  publish(3, false, false);
  table.become_persistent(wall_at(3));
  CHECK(counts() == std::array{0u, 0u, 0u});
}

TEST_CASE("removing an instance returns it, or changes nothing if there was none") {
  service_table table(service, wall_at(0));
  auto x = publish_of(make_lease(client(1)));
  table.publish(x, wall_at(1));
  auto revision = table.revision();
  CHECK_FALSE(table.withdraw(client(2), wall_at(2)));
  CHECK_FALSE(table.withdraw(client(1, false), wall_at(2)));
  CHECK(table.revision() == revision);
  CHECK(table.withdraw(client(1), wall_at(2)) == x);
  CHECK(table.revision() == revision + 1);
  CHECK_FALSE(table.withdraw(client(1), wall_at(3)));
  CHECK(table.revision() == revision + 1);
  CHECK(table.publications().empty());
}

TEST_CASE("subscribers don't change the revision or the list") {
  service_table table(service, wall_at(0));
  auto before = table.make_view();
  auto lease = make_lease(client(1));
  CHECK(table.subscribe(subscriber_of(lease)));
  CHECK_FALSE(table.subscribe(subscriber_of(lease)));
  CHECK(table.subscribe(subscriber_of(lease, {"", "c1"})));
  CHECK(table.subscribe(subscriber_of(make_lease(client(1)), {"", "c1"}))); // a new lease
  CHECK(table.subscribers().size() == 1);
  auto after = table.make_view();
  CHECK(after->subscribers.size() == 1);
  CHECK(before->subscribers.empty());
  CHECK(after->revision == before->revision);
  CHECK(after->ref_time == before->ref_time);
  CHECK(&after->lists.get() == &before->lists.get());
  CHECK_FALSE(after->listed); // a service that has only subscribers is not listed
  CHECK(table.unsubscribe(client(1)));
  CHECK_FALSE(table.unsubscribe(client(1)));
  CHECK(table.subscribers().empty());
  CHECK(table.revision() == before->revision);
}

TEST_CASE("update times always increase, even within a millisecond or if the clock goes back") {
  service_table table(service, wall_at(1'000'000));
  auto lease = make_lease(client(1));
  auto last = table.make_view();
  double weight = 1;
  for (std::int64_t now : {1'000'000, 1'000'000, 1'000'000, 5, 1'000'001, 999'999, 2'000'000, 0}) {
    REQUIRE(table.publish(publish_of(lease, ++weight), wall_at(now)) != publish_result::unchanged);
    auto view = table.make_view();
    CHECK(view->ref_time > last->ref_time);
    CHECK(view->ref_time > wall_at(now));
    CHECK(view->revision == last->revision + 1);
    last = view;
  }
  CHECK(last->ref_time < wall_at(2'000'000 + 10)); // it uses the clock again as soon as possible
}

TEST_CASE("stored metadata is applied once") {
  service_table table(service, wall_at(0));
  auto revision = table.revision();
  CHECK_FALSE(table.set_stored(nullptr, nullptr, wall_at(1)));
  CHECK(table.revision() == revision);
  auto overrides = overrides_of("10.0.0.1:1:DEFAULT", {});
  auto metadata = metadata_with({});
  CHECK(table.set_stored(overrides, nullptr, wall_at(2)));
  CHECK(table.set_stored(overrides, metadata, wall_at(3)));
  CHECK(table.revision() == revision + 2);
  CHECK_FALSE(table.set_stored(overrides, metadata, wall_at(4)));
  CHECK(table.revision() == revision + 2);
  auto view = table.make_view();
  CHECK(view->overrides == overrides);
  CHECK(view->metadata == metadata);
  CHECK(table.set_stored(nullptr, nullptr, wall_at(5)));
  CHECK(view->overrides == overrides); // a view that a reader uses stays unchanged
}

TEST_CASE("a service with metadata is listed, and the metadata decides whether it is persistent") {
  for (bool ephemeral : {true, false}) {
    service_table table(service, wall_at(0));
    auto metadata = std::make_shared<service_metadata>();
    metadata->ephemeral = ephemeral;
    table.set_stored(nullptr, metadata, wall_at(1));
    CHECK(table.listed());
    CHECK(table.kind() == (ephemeral ? service_kind::ephemeral : service_kind::persistent));
    CHECK(table.publish(publish_of(make_lease(client(1, !ephemeral))), wall_at(2))
          == publish_result::conflict);
    CHECK(table.publish(publish_of(make_lease(client(1, ephemeral))), wall_at(2))
          == publish_result::added);
  }
}

TEST_CASE("only current instances and metadata decide whether a service is persistent") {
  for (bool ephemeral : {true, false}) {
    service_table table(service, wall_at(0));
    table.publish(publish_of(make_lease(client(1, ephemeral))), wall_at(1));
    CHECK(table.publish(publish_of(make_lease(client(2, !ephemeral))), wall_at(2))
          == publish_result::conflict);
    table.withdraw(client(1, ephemeral), wall_at(3));
    CHECK(table.publish(publish_of(make_lease(client(2, !ephemeral))), wall_at(4))
          == publish_result::added);
    CHECK(table.kind() == (ephemeral ? service_kind::persistent : service_kind::ephemeral));
  }
}

TEST_CASE("an ended service keeps only its subscribers and overrides") {
  service_table table(service, wall_at(0));
  table.publish(publish_of(make_lease(client(1))), wall_at(1));
  table.withdraw(client(1), wall_at(1));
  auto overrides = overrides_of("x", {});
  table.set_stored(overrides, nullptr, wall_at(2));
  table.subscribe(subscriber_of(make_lease(client(1))));
  auto before = table.make_view();
  table.unlist(wall_at(3));
  auto after = table.make_view();
  CHECK_FALSE(after->listed);
  CHECK(after->kind == service_kind::undecided);
  CHECK(after->overrides == overrides);
  CHECK(after->subscribers.size() == 1);
  CHECK(after->revision == before->revision + 1);
  CHECK(after->ref_time > before->ref_time);
}

TEST_CASE("a deletion unlists a service, unless it has been created again") {
  for (const auto& settings : {service_metadata_ptr(), metadata_with({{"zone", "new"}})}) {
    service_table table(service, wall_at(0));
    table.set_stored(nullptr, metadata_with({}), wall_at(1));
    table.publish(publish_of(make_lease(client(1))), wall_at(2));
    table.withdraw(client(1), wall_at(3));
    REQUIRE(table.make_view()->has_lost_instances);
    table.set_stored(nullptr, settings, wall_at(4));
    table.mark_deleted(wall_at(4));
    table.set_stored(nullptr, settings, wall_at(5)); // for the creation's own message
    CHECK(table.listed() == (settings != nullptr));
    CHECK(table.kind() == (settings ? service_kind::ephemeral : service_kind::undecided));
    CHECK_FALSE(table.make_view()->has_lost_instances);
  }
}

TEST_CASE("a restarted service continues from its predecessor and repeats nothing") {
  service_table former(service, wall_at(5'000));
  for (int port = 1; port <= 3; ++port)
    former.publish(publish_of(make_lease(client(port))), wall_at(5'000));
  auto last = former.make_view();
  service_table table(service, wall_at(100)); // the wall clock has gone back
  table.continue_after(*last);
  auto view = table.make_view();
  CHECK(view->listed);
  CHECK(view->kind == service_kind::ephemeral);
  // While the service is rebuilt, the list may differ from the last one, so it needs a later time:
  // Go and Python SDKs ignore a list whose lastRefTime did not increase.
  CHECK(view->revision > last->revision);
  CHECK(view->ref_time > last->ref_time);
  CHECK(&view->lists.get() != &last->lists.get());
  table.publish(publish_of(make_lease(client(1))), wall_at(100));
  CHECK(table.revision() > view->revision);
  CHECK(table.make_view()->ref_time > view->ref_time);
  CHECK(table.publish(publish_of(make_lease(client(1, false))), wall_at(101))
        == publish_result::conflict);
}

TEST_CASE("leases get the terms of the instance after its overrides") {
  service_table table(service, wall_at(0));
  auto lease = make_lease(client(1));
  auto x = make_instance(client(1));
  auto expect = [&](lease_terms terms, bool own_interval, bool exempt) {
    CHECK(lease->beat_interval.load() == short_span(terms.beat_interval_ms));
    CHECK(lease->beat_timeout.load() == short_span(terms.beat_timeout_ms));
    CHECK(lease->delete_timeout.load() == short_span(terms.delete_timeout_ms));
    CHECK(lease->own_interval == own_interval);
    CHECK(lease->exempt == exempt);
  };
  x.metadata = {{"preserved.heart.beat.interval", "1000"},
                {"preserved.heart.beat.timeout", "3000"}};
  table.publish(make_publication(lease, {x}), wall_at(1));
  expect({1'000, 3'000, 30'000}, true, false);
  // The value that an operator set takes precedence, as in Nacos' ClientBeatCheckTaskV2.
  auto id = x.metadata_id();
  table.set_stored(
    overrides_of(
      id, {1.0, true, {{"enableClientBeat", "true"}, {"preserved.heart.beat.timeout", "7000"}}}),
    nullptr, wall_at(2));
  expect({1'000, 7'000, 30'000}, true, true);
  // Overrides of other instances have no effect. Metadata of the service can exempt instances too.
  table.set_stored(overrides_of("10.0.0.1:2:DEFAULT", {1.0, true, {{"enableClientBeat", "true"}}}),
                   nullptr, wall_at(3));
  expect({1'000, 3'000, 30'000}, true, false);
  table.set_stored(nullptr, metadata_with({{"enableClientBeat", "true"}}), wall_at(4));
  expect({1'000, 3'000, 30'000}, true, true);
  x.metadata = {};
  table.publish(make_publication(lease, {x}), wall_at(5));
  expect({5'000, 15'000, 30'000}, false, true);
  table.set_stored(nullptr, metadata_with({{"enableClientBeat", "false"}}), wall_at(6));
  expect({5'000, 15'000, 30'000}, false, false);
}

TEST_CASE("duplicate addresses are detected in linear time, however many clients there are") {
  auto publication_of = [](int first, int count, const char* cluster = "c") {
    instance_list list;
    for (int i = first; i < first + count; ++i) {
      instance x;
      x.ip = "10.0." + std::to_string(i / 1'000) + '.' + std::to_string(i % 1'000);
      x.port = 80;
      x.cluster_name = cluster;
      list.push_back(std::move(x));
    }
    return make_publication(make_lease(client(1)), std::move(list));
  };
  auto few = publication_of(0, 2);
  CHECK(publication_addresses(*few).meet(*publication_of(1, 2)));
  CHECK_FALSE(publication_addresses(*few).meet(*publication_of(1, 2, "other")));
  CHECK_FALSE(publication_addresses(*few).meet(*publication_of(2, 2)));
  CHECK_FALSE(publication_addresses(*few).meet(*publication_of(0, 0)));
  auto many = publication_of(0, 100'000);
  auto others = publication_of(100'000, 100'000);
  auto began = test::cpu_time();
  CHECK_FALSE(publication_addresses(*many).meet(*others));
  // Comparing every pair would take far too long.
  CHECK(test::cpu_time() - began < std::chrono::seconds(5));
}

TEST_CASE("the table has the same content as a simple model") {
  for (unsigned seed = 1; seed <= 1000; ++seed) {
    std::minstd_rand rng(seed);
    CAPTURE(seed);
    std::int64_t now = 1'000'000;
    service_table table(service, wall_at(now));
    std::map<client_id, std::pair<lease_ptr, double>> published;
    std::map<client_id, subscriber_ptr> subscribed;
    auto kind = service_kind::undecided;
    auto last = table.make_view();
    for (int step = 0; step < 60; ++step) {
      now += static_cast<std::int64_t>(rng() % 5) - 1; // the clock can also stop or go back
      // Most instances have the same type, because otherwise nearly all would be refused.
      auto who = client(static_cast<int>(rng() % 6), rng() % 8 != 0);
      bool changed = false;
      switch (rng() % 8) {
        case 0:
        case 1:
        case 2: {
          auto known = published.find(who);
          auto lease =
            known != published.end() && rng() % 4 ? known->second.first : make_lease(who);
          auto weight = static_cast<double>(rng() % 2);
          auto result = table.publish(publish_of(lease, weight), wall_at(now));
          auto own_kind =
            who.kind == client_kind::ephemeral ? service_kind::ephemeral : service_kind::persistent;
          bool conflicts = !published.empty() && kind != own_kind;
          auto expected = conflicts                                   ? publish_result::conflict
                          : known == published.end()                  ? publish_result::added
                          : known->second == std::pair(lease, weight) ? publish_result::unchanged
                                                                      : publish_result::updated;
          REQUIRE(result == expected);
          if (expected != publish_result::conflict) {
            kind = own_kind;
            published[who] = {lease, weight};
            changed = expected != publish_result::unchanged;
          }
          break;
        }
        case 3: {
          auto gone = table.withdraw(who, wall_at(now));
          auto known = published.find(who);
          REQUIRE((gone != nullptr) == (known != published.end()));
          changed = gone != nullptr;
          if (gone) {
            REQUIRE(gone->lease == known->second.first);
            published.erase(known);
          }
          break;
        }
        case 4:
        case 5: {
          auto x = subscriber_of(make_lease(who));
          REQUIRE(table.subscribe(x));
          REQUIRE_FALSE(table.subscribe(x));
          subscribed[who] = x;
          break;
        }
        case 6:
          REQUIRE((table.unsubscribe(who) != nullptr) == (subscribed.erase(who) == 1));
          break;
        default:
          if (published.empty() && rng() % 4 == 0) {
            table.unlist(wall_at(now));
            changed = true;
          }
      }
      auto view = table.make_view();
      REQUIRE((&view->lists.get() != &last->lists.get()) == changed);
      REQUIRE(view->revision == last->revision + (changed ? 1 : 0));
      REQUIRE((view->ref_time > last->ref_time) == changed);
      REQUIRE(view->publications.size() == published.size());
      REQUIRE(view->subscribers.size() == subscribed.size());
      bool same = true;
      for (auto& [id, x] : published) {
        auto found = view->publications.find(id);
        same = same && found && (*found)->lease == x.first
               && (*found)->instances.front().weight == x.second;
      }
      for (auto& [id, x] : subscribed) {
        auto found = view->subscribers.find(id);
        same = same && found && *found == x;
      }
      REQUIRE(same);
      last = view;
    }
  }
}

TEST_CASE("a batch that becomes empty is a loss of instances") {
  service_table table(service, {});
  auto lease = make_lease({"1", 0, client_kind::connection});
  table.publish(publish_of(lease), {});
  CHECK_FALSE(table.make_view()->has_lost_instances);
  table.publish(make_publication(lease, {}), {});
  CHECK(table.make_view()->has_lost_instances);
}

TEST_CASE("an instance that only moves to another connection changes no list") {
  auto connection = [](const char* id) { return client_id{id, 0, client_kind::connection}; };
  auto published = [&](const char* id, double weight) {
    auto x = make_instance(client(1));
    x.weight = weight;
    return make_publication(make_lease(connection(id)), {x});
  };
  service_table table(service, wall_at(1000));
  table.publish(published("old", 1), wall_at(1000), true);
  auto before = table.make_view();
  table.publish(published("new", 1), wall_at(2000), true);
  CHECK(table.withdraw(connection("old"), wall_at(3000), false, true));
  auto moved = table.make_view();
  CHECK(moved->publication_of(connection("new")));
  CHECK(moved->revision == before->revision);
  CHECK(moved->hosts_of({}) == before->hosts_of({}));

  table.publish(published("heavier", 2), wall_at(4000), true);
  CHECK(table.revision() == before->revision + 1);
  table.withdraw(connection("new"), wall_at(5000), false, true);
  table.withdraw(connection("heavier"), wall_at(6000), false, true);
  CHECK(table.revision() == before->revision + 3);
  CHECK(table.make_view()->hosts_of({})->count == 0);
}

TEST_SUITE_END();
