#include <doctest/doctest.h>

#include <atomic>
#include <cmath>
#include <map>
#include <thread>

#include <nacre/testing.hpp>

#include "api/latest.hpp"
#include "core/count_allocations.hpp"
#include "messages/service_list.hpp"

using namespace nacre;
using namespace nacre::sdk;

TEST_SUITE_BEGIN("selection");

static instance weighted(const std::string& ip, double weight, const std::string& cluster = "") {
  instance x;
  x.ip = ip;
  x.port = 80;
  x.weight = weight;
  x.cluster = cluster;
  return x;
}

/// How often each address was selected.
template <class Select>
static std::map<std::string, double> shares(Select select) {
  constexpr int rounds = 100'000;
  std::map<std::string, double> result;
  for (int i = 0; i < rounds; ++i)
    result[select()->ip] += 1.0 / rounds;
  return result;
}

TEST_CASE("instances are selected in proportion to their weights") {
  service_list list({weighted("a", 1), weighted("b", 2), weighted("c", 7), weighted("d", 0)});
  auto one = shares([&] { return list.select(random_bits()); });
  auto filtered = shares([&] { return list.select([](auto& x) { return x.ip != "c"; }); });
  int key = 0;
  auto sticky = shares([&] { return list.select_for(std::to_string(++key)); });
  for (auto* found : {&one, &sticky}) {
    CHECK(found->size() == 3);
    CHECK(std::abs(found->at("a") - 0.1) < 0.01);
    CHECK(std::abs(found->at("b") - 0.2) < 0.01);
    CHECK(std::abs(found->at("c") - 0.7) < 0.01);
  }
  CHECK(std::abs(filtered.at("a") - 1 / 3.0) < 0.01);
  CHECK(std::abs(filtered.at("b") - 2 / 3.0) < 0.01);
}

TEST_CASE("the own cluster is preferred while it has a usable instance") {
  service_list list({weighted("a", 1, "zone-a"), weighted("b", 1, "zone-b")}, "zone-b");
  CHECK(shares([&] { return list.select(random_bits()); }).count("a") == 0);
  CHECK(shares([&] { return list.select([](auto&) { return true; }); }).count("a") == 0);
  CHECK(list.select([](auto& x) { return x.ip == "a"; })->ip == "a");
  service_list other({weighted("a", 1, "zone-a"), weighted("b", 0, "zone-b")}, "zone-b");
  CHECK(other.select(random_bits())->ip == "a");
}

TEST_CASE("most keys keep their instance if another one is removed") {
  std::vector<instance> instances;
  for (int i = 0; i < 10; ++i)
    instances.push_back(weighted(std::to_string(i), 1));
  service_list before(instances);
  instances.pop_back();
  service_list after(instances);
  for (int key = 0; key < 1000; ++key) {
    auto text = std::to_string(key);
    auto old = before.select_for(text)->ip;
    if (old != "9")
      CHECK(after.select_for(text)->ip == old);
  }
  // The same in every process and version.
  CHECK(before.select_for("ann")->ip == service_list(instances).select_for("ann")->ip);
}

TEST_CASE("lists without a usable instance select nothing") {
  for (auto& list : {service_list({}), service_list({weighted("a", 0)})}) {
    CHECK(!list.select(random_bits()));
    CHECK(!list.select([](auto&) { return true; }));
    CHECK(!list.select_for("key"));
  }
}

TEST_CASE("selecting allocates nothing") {
  fake_server server;
  client registry(server.options());
  server.set_instances("stock", {{"10.0.0.1", 80}, {"10.0.0.2", 80}});
  auto stock = registry.subscribe("stock");
  CHECK(stock.select_one());
  auto before = allocations();
  for (int i = 0; i < 100; ++i) {
    auto one = stock.select_one();
    auto sticky = stock.select_for("key");
    auto all = stock.instances();
  }
  CHECK(allocations() == before);
}

TEST_CASE("threads read the latest version while it is replaced") {
  latest<int> value;
  value.store(std::make_shared<int>(0));
  std::atomic<bool> is_over{false}, has_gone_back{false};
  std::vector<std::thread> readers;
  for (int i = 0; i < 4; ++i)
    readers.emplace_back([&] {
      for (int last = 0; !is_over;) {
        int now = *value.load();
        has_gone_back = has_gone_back || now < last;
        last = now;
      }
    });
  std::weak_ptr<const int> first;
  for (int i = 1; i <= 100'000; ++i) {
    auto next = std::make_shared<const int>(i);
    if (i == 1)
      first = next;
    value.store(std::move(next));
  }
  is_over = true;
  for (auto& x : readers)
    x.join();
  CHECK(!has_gone_back);
  CHECK(*value.load() == 100'000);
  value.store(nullptr);
  CHECK(first.expired());
}

TEST_SUITE_END();
