#include "http/api/trace_join.hpp"

#include <doctest/doctest.h>

using namespace nacre;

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
