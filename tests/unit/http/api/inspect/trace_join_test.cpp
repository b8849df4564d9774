#include "http/api/inspect/trace_join.hpp"

#include <doctest/doctest.h>

#include "protocol/text/json_reader.hpp"

using namespace nacre;

TEST_CASE("a node is unknown if its instances differ long after the last change") {
  struct list {
    int digest;
    int changed_at;
  };
  auto unknown = [](const std::vector<list>& lists) {
    std::vector<node_answer> parts;
    for (auto& x : lists) {
      auto& part = parts.emplace_back(node_answer{std::to_string(parts.size()), "", {}});
      part.answer.status = 200;
      part.answer.body = R"({"commonTime":9000,"digest":)" + std::to_string(x.digest)
                         + R"(,"changedAt":)" + std::to_string(x.changed_at) + '}';
    }
    json_answer joined(join_traces(*make_service_ref({"n", "g", "s"}), parts, 1));
    std::string names;
    for (auto& x : joined.root()["nodes"].elements())
      names += x["unknown"] ? *x["node"].string() : "";
    return names;
  };
  CHECK(unknown({{1, 5'000}, {1, 5'000}, {2, 6'000}}) == "2");
  CHECK(unknown({{1, 4'000}, {2, 5'000}}) == "0");
  CHECK(unknown({{1, 4'000}, {1, 4'000}, {2, 8'000}}) == "");
  CHECK(unknown({{1, 4'000}, {1, 5'000}}) == "");
}

TEST_CASE("a node that lacks a commit for long is unknown, and so are its subscribers") {
  auto joined = [](int age_ms, int commit_of_b) {
    std::vector<node_answer> parts = {{"a", "", {}}, {"b", "", {}}};
    parts[0].answer.status = parts[1].answer.status = 200;
    parts[0].answer.body =
      R"({"commit":9,"steps":[{"commit":7}],"at":)" + std::to_string(age_ms) + '}';
    parts[1].answer.body =
      R"({"subscribers":[{"current":true}],"commit":)" + std::to_string(commit_of_b) + '}';
    auto text = join_traces(*make_service_ref({"n", "g", "s"}), parts, 1);
    return std::pair(text.find("unknown") != text.npos, text.find("current") != text.npos);
  };
  CHECK(joined(5'000, 6) == std::pair(true, false));
  CHECK(joined(5'000, 7) == std::pair(false, true));
  CHECK(joined(100, 6) == std::pair(false, true));
}
