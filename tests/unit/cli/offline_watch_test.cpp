#include "cli/offline_watch.hpp"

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
  CHECK(watched("").missing("", "", 2, "no answer") == "Unknown: n2 (no answer);");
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

TEST_CASE("a node that was silent before the change may have lost subscribers") {
  watched x("");
  x.watch.expect({{"n2", {}, "no answer"}});
  CHECK(x.missing("").starts_with("Unknown: n2"));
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

TEST_SUITE_END();
