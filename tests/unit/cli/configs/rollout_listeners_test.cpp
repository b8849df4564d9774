#include "cli/configs/rollout_listeners.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("listeners of rollouts");

using namespace nacre;
using namespace nacre::cli;

namespace {

constexpr auto current = R"x("grayVersion":"(rollout)","isCurrent":true)x";

/// A long poll if `connection` is empty.
std::string listener(const std::string& ip, const std::string& connection,
                     const std::string& state = current) {
  return R"({"ip":")" + ip + "\"," + state
         + (connection.empty() ? "}" : R"(,"connection":")" + connection + "\"}");
}

listener_reading reading(const std::vector<std::string>& listeners) {
  std::string list;
  for (auto& x : listeners)
    list += (list.empty() ? "" : ",") + x;
  return listener_reading(R"({"nodes":[{"node":"a","status":200,"answer":{"md5":"1","listeners":[)"
                          + list + R"(]}},{"node":"b","error":"no answer"}]})");
}

listener_reading crowd(int count) {
  std::vector<std::string> all(static_cast<std::size_t>(count));
  for (auto& x : all)
    x = listener("host" + std::to_string(--count), "c");
  return reading(all);
}

} // namespace

TEST_CASE("steps are numbers or percentages of addresses") {
  REQUIRE(parse_steps("1, 25%,100%"));
  CHECK(parse_steps("1, 25%,100%")->at(1).is_percentage);
  for (auto* wrong : {"", "0", "1,,2", "-1", "101%", "%", "1001", "half"})
    CHECK_MESSAGE(!parse_steps(wrong), wrong);
}

TEST_CASE("a step adds addresses in an order that depends on the rollout") {
  auto now = crowd(9);
  auto first = choose_addresses(now, {}, {1}, 7);
  auto quarter = choose_addresses(now, first, {25, true}, 7);
  CHECK(first.size() == 1);
  CHECK(quarter.size() == 3);
  CHECK(quarter.contains(*first.begin()));
  CHECK(choose_addresses(now, quarter, {1}, 7) == quarter);
  CHECK(choose_addresses(now, quarter, {100, true}, 7) == address_set{"*"});
  std::set<address_set> firsts;
  for (std::uint64_t id = 1; id < 20; ++id)
    firsts.insert(choose_addresses(now, {}, {1}, id));
  CHECK(firsts.size() > 4);
  CHECK(choose_addresses(crowd(3'000), {}, {50, true}, 7).size() == rollout_addresses_max);
}

TEST_CASE("a step never chooses another gray version's client, or a made-up address") {
  auto now = reading({listener("10.0.0.1", "a", R"("grayVersion":"beta")"), listener("*", "b"),
                      listener("$(reboot)", "c"), listener("10.0.0.2", "d")});
  CHECK(choose_addresses(now, {}, {10}, 1) == address_set{"10.0.0.2"});
  CHECK(now.all.size() == 3);
  CHECK(now.missing_node == "b is missing: no answer");
}

TEST_CASE("a chosen address must keep its listeners, and they must have the content") {
  listener_watch watch(reading({listener("x", "a"), listener("x", "b"), listener("y", "c")}));
  auto problem = [&](const std::vector<std::string>& now) {
    return watch.judge(reading(now), {"x"}).problem;
  };
  CHECK(problem({listener("x", "a"), listener("x", "b")}).empty());
  CHECK(problem({listener("x", "a"), listener("x", "d")}) == "a listener of x has reconnected");
  CHECK(problem({listener("x", "a"), listener("x", "d")}).empty());
  std::string notified = R"x("grayVersion":"(rollout)","notifications":1,"acknowledged":)x";
  CHECK(problem({listener("x", "a"), listener("x", "d", notified + "true")}).empty());
  CHECK_FALSE(problem({listener("x", "a"), listener("x", "d", notified + "false")}).empty());
  CHECK(problem({listener("x", "a")}) == "x has 1 of 2 listeners");
  CHECK(watch.judge(reading({}), {"gone"}).problem == "gone has 0 of 1 listener");
}

TEST_CASE("a long poll may be missing in one reading, which doesn't count as a good one") {
  listener_watch watch(reading({listener("x", "")}));
  auto first = watch.judge(reading({}), {"x"});
  CHECK(first.problem.empty());
  CHECK(first.is_open);
  CHECK_FALSE(watch.judge(reading({}), {"x"}).problem.empty());
}

TEST_CASE("among all clients, only their number counts") {
  listener_watch watch(reading({listener("x", "a"), listener("y", "b")}));
  CHECK(watch.judge(reading({listener("x", "a"), listener("z", "c")}), {"*"}).problem.empty());
  CHECK_FALSE(watch.judge(reading({listener("x", "a")}), {"*"}).problem.empty());
}
