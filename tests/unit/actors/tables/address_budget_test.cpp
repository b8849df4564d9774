#include "actors/tables/address_budget.hpp"

#include <doctest/doctest.h>

#include <list>
#include <string>
#include <vector>

#include "tests/kit/captured_log.hpp"

TEST_SUITE_BEGIN("address budget");

using namespace nacre;

TEST_CASE("unsent responses are limited in total and per address, until they are sent") {
  address_budget budget({100, 60, 30});
  auto a = budget.take("a", 50);
  CHECK(a);
  CHECK_FALSE(budget.take("a", 20)); // 70 of one address
  auto b = budget.take("b", 40);
  CHECK(b);
  CHECK_FALSE(budget.take("c", 20)); // 110 in all
  CHECK(budget.now().used == 90);
  CHECK(budget.now().peak == 90);
  CHECK(budget.now().refused == 2);
  CHECK(budget.now().largest_user == "a");
  a = {};
  CHECK(budget.now().used == 40);
  CHECK(budget.take("c", 20));
  CHECK(budget.now().used == 40); // an unused budget is returned
}

TEST_CASE("the log says which of the limits was reached") {
  captured_log log;
  address_budget budget({100, 60, 30});
  auto a = budget.take("a", 50);
  CHECK_FALSE(budget.take("a", 20));
  CHECK(log.count("too many bytes per address, last from a") == 1);
}

TEST_CASE("unsent responses are limited per connection") {
  address_budget budget({100, 60, 30});
  auto first = budget.take("a", 20, "1001");
  CHECK(first);
  CHECK_FALSE(budget.take("a", 20, "1001"));
  auto second = budget.take("a", 20, "1002");
  CHECK(second);
  first = {};
  CHECK(budget.take("a", 20, "1001"));
}

TEST_CASE("an address without unsent responses can get one response of any length") {
  address_budget budget({100, 60, 30});
  auto long_one = budget.take("a", 1'000);
  CHECK(long_one);
  CHECK_FALSE(budget.take("a", 1));
  CHECK_FALSE(budget.take("b", 1));
}

TEST_CASE("a budget grows up to the limit, and is returned completely") {
  address_budget budget({100, 60, 60});
  auto a = budget.take("a", 20);
  CHECK(budget.resize(a, "a", 50));
  CHECK(a.size() == 50);
  CHECK(budget.now().used == 50);
  auto b = budget.take("b", 40);
  CHECK(b);
  CHECK_FALSE(budget.resize(a, "a", 70)); // 110 in all
  CHECK(a.size() == 50);
  b = budget.take("a", 5); // replaces the previous budget
  CHECK(budget.now().used == 55);
  CHECK_FALSE(budget.resize(a, "a", 70)); // 75 of one address
  CHECK(budget.resize(a, "a", 55));
  CHECK(budget.now().refused == 2);
  b = {};
  CHECK(budget.resize(a, "a", 1'055)); // the address has no other response
  CHECK(budget.resize(a, "a", 10));
  CHECK(budget.now().used == 10);
  CHECK(budget.resize(a, "a", 0));
  CHECK(budget.now().used == 0);
  CHECK(budget.now().peak == 1'055);
}

TEST_CASE("a moved budget is returned once") {
  address_budget budget({100, 100, 100});
  std::vector<address_budget::share> shares;
  for (int i = 0; i < 10; ++i)
    shares.push_back(budget.take("a", 10));
  CHECK(budget.now().used == 100);
  shares.erase(shares.begin());
  auto other = std::move(shares.front());
  shares.clear();
  CHECK(budget.now().used == 10);
  CHECK(other);
}

TEST_CASE("a text that many responses share counts once, until the last of them is sent") {
  address_budget budget({1'000, 600, 600});
  std::string list(400, 'x');
  std::string other(400, 'x');
  std::vector<address_budget::share> shares;
  for (int i = 0; i < 100; ++i)
    CHECK(shares.emplace_back(budget.take("proxy", {1, list}, std::to_string(i))));
  auto direct = budget.take("b", {1, list});
  CHECK(budget.now().used == 501);
  CHECK(budget.now().largest_use == 500);
  CHECK_FALSE(budget.take("proxy", {1, other}));
  shares.clear();
  CHECK(budget.now().used == 401);
  CHECK(budget.take("proxy", {1, other}));
  direct = {};
  CHECK(budget.now().used == 0);
}

TEST_CASE("a shared text above the limit can be sent to a crowd, but not without end") {
  address_budget budget({100, 60, 60});
  std::string list(1'000, 'x');
  std::vector<address_budget::share> shares;
  while (auto x = budget.take("proxy", {10, list}))
    shares.push_back(std::move(x));
  CHECK(shares.size() == 6);
}

TEST_CASE("waiters are notified in their order, and only as many as have room") {
  address_budget budget({1'000, 100, 100});
  std::string notified;
  std::list<address_budget::waiter> waiters;
  auto wait = [&](char name, address_budget::amount wanted) {
    auto& x = waiters.emplace_back(budget, [&notified, name] { notified += name; });
    CHECK_FALSE(budget.take("proxy", wanted, {}, &x));
    CHECK_FALSE(budget.take("proxy", wanted, {}, &x)); // it still waits only once
  };
  auto first = budget.take("proxy", 50);
  auto second = budget.take("proxy", 50);
  std::string list(40, 'x');
  wait('a', {1, list});
  wait('b', {1, list});
  wait('c', 40);
  waiters.pop_back(); // its client is gone
  wait('d', 40);
  CHECK(budget.take("other", 10));
  CHECK(notified.empty());
  first = {};
  CHECK(notified == "ab");
  CHECK(budget.now().used == 50);
  second = {};
  CHECK(notified == "abd");
}

TEST_CASE("a waiter is notified when another address frees the total") {
  address_budget budget({100, 100, 100});
  int notices = 0;
  address_budget::waiter waiter(budget, [&] { ++notices; });
  for (int round : {1, 2}) {
    auto all = budget.take("a", 100);
    CHECK_FALSE(budget.take("b", 10, {}, &waiter));
    all = {};
    CHECK(notices == round);
  }
}

TEST_SUITE_END();

TEST_CASE("addresses that use little have room although others have used the whole budget") {
  address_budget budget({1'000, 500, 500, 320});
  auto a = budget.take("a", 500);
  auto b = budget.take("b", 500);
  CHECK_FALSE(budget.take("c", 11));
  std::vector<address_budget::share> small;
  for (int i = 0; i < 32; ++i)
    CHECK(small.emplace_back(budget.take(std::to_string(i), 10)));
  CHECK_FALSE(budget.take("c", 1));
}
