#include "cli/naming/offline_watch.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("offline --wait");

using namespace nacre;

namespace {

/// Each letter is a connection of one application. Capitals have the current list.
std::string trace_with(std::string_view clients, int set_at = 2) {
  std::string rows;
  for (char x : clients)
    rows += std::string(rows.empty() ? "" : ",")
            + R"({"acknowledged":true,"address":"h","app":"shop","client":")"
            + std::to_string(x | 32) + R"(","current":)" + (x < 'a' ? "true}" : "false}");
  return R"({"offline":[{"instance":"i","setAt":)" + std::to_string(set_at)
         + R"(}],"subscribers":[)" + rows + "]}";
}

struct watched {
  explicit watched(std::string_view before) {
    watch.expect({{"n1", json_answer(trace_with(before)).root()}});
  }

  std::string missing(std::string_view first, std::string_view second = "", int set_at = 2,
                      const std::string& problem = "") {
    json_answer a(trace_with(first));
    json_answer b(trace_with(second, set_at));
    std::string text;
    for (auto& x : watch.missing({{"n1", a.root()}, {"n2", b.root(), problem}}, {"i"}))
      text += x + ';';
    return text;
  }

  cli::offline_watch watch;
};

constexpr auto vanished = "Unknown: shop at h (disappeared before it confirmed);";

} // namespace

TEST_CASE("a moving subscriber is missing until it confirms on its new node") {
  watched x("A");
  CHECK(x.missing("") == vanished);
  CHECK(x.missing("", "b") == "Late: shop at h;");
  CHECK(x.missing("", "B") == "");
  CHECK(x.watch.confirmed() == 1);
}

TEST_CASE("a subscriber can't confirm for another one with its address and application") {
  watched x("AB");
  CHECK(x.missing("A") == vanished);
  CHECK(x.missing("", "C") == vanished);
  CHECK(x.missing("AC") == "");
}

TEST_CASE("a subscriber may stop after it has confirmed") {
  watched x("AB");
  CHECK(x.missing("Ab") == "Late: shop at h;");
  CHECK(x.missing("B") == "");
}

TEST_CASE("a subscriber that polls several nodes needs the list from one") {
  CHECK(watched("A").missing("a", "A") == "");
  CHECK(watched("A").missing("A", "a") == "");
}

TEST_CASE("a node is not done if it is silent, or only has an earlier override") {
  CHECK(watched("").missing("", "", 2, "no answer")
        == "Unknown: n2 (no answer). Bring it back, or use --ignore-down if it has no clients "
           "any more;");
  CHECK(watched("A").missing("", "A", 1) == "Late: n2 (lacks the override);Late: shop at h;");
}

TEST_CASE("a response doesn't count if the SDK may have ignored it") {
  auto trace = [](const std::string& fields) {
    return json_answer(R"({"subscribers":[{"current":true,)" + fields + "}]}");
  };
  auto responses_needed = [&](const std::string& before, const std::string& after) {
    cli::offline_watch watch;
    watch.expect({{"n", trace(before).root()}});
    for (int i : {1, 1, 2})
      if (watch
            .missing(
              {{"n", trace(after + R"(,"confirmedAt":)" + std::to_string(i * 1'000)).root()}}, {})
            .empty())
        return i;
    return 0;
  };
  const std::string udp = R"("client":"a","protocol":"UDP")";
  CHECK(responses_needed(udp, udp) == 1);
  CHECK(responses_needed(udp + R"(,"acknowledged":true)", udp) == 2);
  CHECK(responses_needed(R"("client":"a")", R"("client":"a")") == 1);
  CHECK(responses_needed(R"("client":"a")", R"("client":"a","revision":2)") == 0);
  CHECK(responses_needed(R"("client":"a")", R"("client":"b")") == 0);
}

namespace {

/// The node `n1` answers, and reports a departure from `n2`.
struct two_nodes {
  std::string missing(int after_s, const std::string& cause = "", int remaining_s = 0) {
    json_answer first(R"({"moveMs":45000,"departures":[{"node":"n2","cause":")" + cause
                      + R"(","remainingMs":)" + std::to_string(remaining_s * 1'000) + "}]}");
    json_answer second(problem.empty() ? R"({"moveMs":45000})" : "{}");
    std::vector<cli::node_answer> traces = {{"n1", first.root()}, {"n2", second.root(), problem}};
    auto now = cli::offline_watch::time_point(std::chrono::seconds(1'000 + after_s));
    if (after_s == 0)
      watch.expect(traces, now);
    std::string text;
    for (auto& x : watch.missing(traces, {}, now))
      text += x + ';';
    return text;
  }

  std::string problem;
  cli::offline_watch watch{};
};

} // namespace

TEST_CASE("clients that left a node before the command are awaited, and later ones are not") {
  two_nodes x;
  CHECK(x.missing(0, "restarted", 20)
        == "Waiting: n2 has restarted, and its clients have 20 s left to subscribe again;");
  CHECK(x.missing(19, "moved", 45).starts_with("Waiting: n2 has restarted"));
  CHECK(x.missing(20, "moved", 44) == "");
}

TEST_CASE("a subscriber that comes and goes while clients move doesn't count") {
  cli::offline_watch watch;
  auto at = [](int s) { return cli::offline_watch::time_point(std::chrono::seconds(s)); };
  json_answer restart(R"({"departures":[{"node":"n","cause":"restarted","remainingMs":9000}]})");
  watch.expect({{"n", restart.root()}}, at(1));
  auto lines = [&](int s, std::string_view clients) {
    return watch.missing({{"n", json_answer(trace_with(clients)).root()}}, {"i"}, at(s)).size();
  };
  CHECK(lines(1, "") == 1);
  CHECK(lines(2, "a") == 1);
  CHECK(lines(10, "b") == 1);
  CHECK(lines(11, "B") == 0);
}

TEST_CASE("a stopped node counts only while its clients move") {
  two_nodes x{"not connected"};
  SUBCASE("long ago") { CHECK(x.missing(0, "stopped", 0) == ""); }
  SUBCASE("which the others notice only after the start of the command") {
    CHECK(x.missing(0).starts_with("Unknown: n2 (not connected)"));
    CHECK(x.missing(1, "stopped", 44).starts_with("Waiting: n2 has stopped"));
    CHECK(x.missing(45, "stopped", 0) == "");
  }
}

TEST_CASE("a silent node stays unknown, and its clients are awaited once it answers") {
  two_nodes x{"no answer"};
  for (int after_s : {0, 100})
    CHECK(x.missing(after_s).starts_with("Unknown: n2"));
  x.problem.clear();
  for (int after_s : {101, 145})
    CHECK(x.missing(after_s).starts_with("Waiting: n2 didn't answer at first"));
  CHECK(x.missing(146) == "");
}

TEST_CASE("the list of one cluster doesn't confirm that of another one") {
  auto trace = [](const std::string& cluster, const std::string& is_current) {
    return json_answer(R"({"subscribers":[{"client":"a","protocol":"UDP","current":)" + is_current
                       + R"(,"lists":[{"clusters":")" + cluster + R"(","current":)" + is_current
                       + "}]}]}");
  };
  cli::offline_watch watch;
  auto late = [&](const std::string& has_x) {
    return watch.missing({{"n1", trace("x", has_x).root()}, {"n2", trace("y", "true").root()}}, {});
  };
  CHECK(late("false").size() == 1);
  CHECK(late("true").empty());
  CHECK(watch.confirmed() == 1);
}

TEST_CASE("the subscriber of a busy service needs any list with the override") {
  cli::offline_watch watch;
  auto is_done = [&](int of_node, int confirmed) {
    json_answer trace(R"({"revision":)" + std::to_string(of_node)
                      + R"(,"subscribers":[{"acknowledged":true,"revision":)"
                      + std::to_string(confirmed) + "}]}");
    return watch.missing({{"n", trace.root()}}, {}).empty();
  };
  CHECK_FALSE(is_done(10, 9));
  CHECK(is_done(15, 10));
}

TEST_CASE("an override has not ended just because the nodes are starting") {
  cli::offline_watch watch;
  watch.missing({{"n", json_answer(R"({"commit":0})").root()}}, {"i"});
  CHECK_FALSE(watch.has_ended());
  watch.missing({{"n", json_answer(R"({"commit":5})").root()}}, {"i"});
  CHECK(watch.has_ended());
}

TEST_CASE("on request, a node that most nodes call down counts like a stopped one") {
  auto missing = [](cli::offline_watch& watch, int after_s, int votes, int remaining_s) {
    json_answer down(R"({"down":[{"node":"n3","remainingMs":)" + std::to_string(remaining_s * 1'000)
                     + "}]}");
    json_answer up("{}");
    std::vector<cli::node_answer> traces = {
      {"n1", down.root()}, {"n2", (votes > 1 ? down : up).root()}, {"n3", {}, "not connected"}};
    auto now = cli::offline_watch::time_point(std::chrono::seconds(1'000 + after_s));
    if (after_s == 0)
      watch.expect(traces, now);
    auto lines = watch.missing(traces, {}, now);
    return lines.empty() ? "" : lines.front();
  };
  cli::offline_watch strict, ignoring(true);
  CHECK(missing(strict, 0, 2, 0).find("--ignore-down") != std::string::npos);
  CHECK(strict.down_nodes() == std::set<std::string>{"n3"});
  CHECK(missing(ignoring, 0, 1, 45).starts_with("Unknown: n3"));
  CHECK(missing(ignoring, 1, 2, 44).starts_with("Waiting: n3 is down"));
  CHECK(missing(ignoring, 45, 2, 0) == "");
}

TEST_SUITE_END();
