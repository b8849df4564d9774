#include "http/api/inspect/trace_changes.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("joining traces");

using namespace nacre;

namespace {

struct given_step {
  int at;
  std::string action;
  std::string version;
  std::string peer = {};
  std::string state = "healthy";
};

std::string trace_of(const std::vector<given_step>& steps) {
  std::string text;
  for (auto& x : steps)
    text += std::string(text.empty() ? "" : ",") + R"({"client":"c","atMicros":)"
            + std::to_string(x.at) + R"(,"action":")" + x.action + R"(","version":")" + x.version
            + R"(","peer":")" + x.peer + R"(","state":")" + x.state + "\"}";
  return R"({"steps":[)" + text + "]}";
}

/// The times of the steps of each change. Merged ones have a star.
std::string joined(const std::vector<given_step>& of_a, const std::vector<given_step>& of_b) {
  json_answer a(trace_of(of_a));
  json_answer b(trace_of(of_b));
  std::vector<peer_answer> traces = {{"a", a.root()}, {"b", b.root()}};
  std::string text;
  for (auto& change : find_changes(traces, 10)) {
    for (auto& x : change)
      text += std::to_string(x.at) + (x.is_merged ? "* " : " ");
    text += '|';
  }
  return text;
}

} // namespace

TEST_CASE("an effect follows its cause, although the clock of its node is behind") {
  CHECK(joined({{50, "queued", "1", "b"}, {51, "applied", "1"}, {52, "sent", "1", "b"}},
               {{3, "applied", "1", "a"}})
        == "51 50 52 3 |");
}

TEST_CASE("merged changes share their later steps") {
  CHECK(joined({{1, "applied", "1"},
                {2, "queued", "1", "b"},
                {3, "applied", "2"},
                {4, "queued", "2", "b"},
                {5, "sent", "2", "b"}},
               {{6, "applied", "2", "a"}})
        == "1 2 5* 6* |3 4 5 6 |");
}

TEST_CASE("an instance that becomes healthy again is another change of the same version") {
  CHECK(joined({{1, "applied", "1"}, {2, "sent", "1", "b"}, {92, "applied", "1", "b"}},
               {{3, "applied", "1", "a"}, {90, "applied", "1"}, {91, "sent", "1", "a"}})
        == "1 2 3 |90 91 92 |");
}

TEST_CASE("a repeated registration is no change, and one from an unknown node is") {
  CHECK(joined({{1, "queued", "1", "b"}, {2, "sent", "1", "b"}}, {{3, "applied", "2", "x"}})
        == "3 |");
}

TEST_CASE("a recovery is no step of a registration that its node got with a snapshot") {
  CHECK(
    joined({{1, "applied", "1"}, {50, "applied", "1", "", "unhealthy"}, {91, "applied", "1", "b"}},
           {{51, "applied", "1", "a", "unhealthy"}, {90, "applied", "1"}})
    == "1 |50 51 |90 91 |");
}

TEST_SUITE_END();
