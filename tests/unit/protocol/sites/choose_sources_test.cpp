#include "protocol/sites/choose_sources.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("choose sources");

using namespace nacre;

namespace {

/// A digit is its own cluster.
std::string_view cluster_of_address(std::string_view x) {
  return x[0] >= '0' && x[0] <= '9' ? x : default_cluster;
}

/// Each letter or digit is the address of an instance.
foreign_source source(std::string_view addresses, source_state state = source_state::preferred) {
  foreign_list list{shared_text("site")};
  for (auto letter : addresses) {
    list.instances.emplace_back().ip = std::string(1, letter);
    list.instances.back().port = 80;
    list.instances.back().cluster_name = cluster_of_address({&letter, 1});
  }
  return {std::make_shared<const foreign_list>(std::move(list)), state};
}

/// @param own capital letters are not usable
/// @returns the foreign addresses that callers get, after a `-` if they don't get all own ones, and
/// after the own clusters that are kept
std::string chosen(std::string_view min, std::string_view own, std::vector<foreign_source> sources,
                   bool is_evacuated = false) {
  source_choice x{std::move(sources), min_rule::parse(min).value_or(min_rule()), is_evacuated};
  std::vector<own_instance> here;
  for (std::size_t i = 0; i < own.size(); ++i) {
    auto ip = own.substr(i, 1);
    here.push_back({{ip, 80}, cluster_of_address(ip), true, own[i] < 'A' || own[i] > 'Z'});
  }
  choose_sources(x, here);
  std::string text = x.hides_own ? "-" : "";
  for (auto& name : x.kept_clusters)
    text += '(' + name + ')';
  for (auto* one : x.added)
    text += one->ip.str();
  return text;
}

} // namespace

TEST_CASE("whole sites are added in their order until min is reached") {
  CHECK(chosen("1", "a", {source("mn")}).empty());
  CHECK(chosen("1", "A", {source("mn"), source("x")}) == "mn");
  CHECK(chosen("4", "a", {source("mn"), source("xy"), source("z")}) == "mnxy");
  CHECK(chosen("0", "", {source("mn")}).empty());
}

TEST_CASE("a share is rounded up, and counts only preferred sites") {
  CHECK(chosen("30%", "a", {source("mn")}).empty());
  CHECK(chosen("30%", "a", {source("mno")}) == "mno");
  CHECK(chosen("30%", "a", {source("mn"), source("wxyz", source_state::stale)}).empty());
  CHECK(chosen("100%", "abc", {source("m"), source("x")}) == "mx");
}

TEST_CASE("evacuated sites come after preferred ones, and stale ones last") {
  auto stale = source("s", source_state::stale);
  auto evacuated = source("e", source_state::evacuated);
  CHECK(chosen("100%", "a", {stale, evacuated}).empty());
  CHECK(chosen("100%", "", {stale, evacuated, source("m")}) == "m");
  CHECK(chosen("100%", "", {stale, evacuated}) == "e");
  CHECK(chosen("100%", "", {stale}) == "s");
}

TEST_CASE("an evacuated site uses its own instances only without a preferred other one") {
  CHECK(chosen("1", "a", {source("m")}, true) == "-m");
  CHECK(chosen("0", "a", {source("m")}, true).empty());
  CHECK(chosen("1", "a", {source("e", source_state::evacuated)}, true).empty());
}

TEST_CASE("an evacuation leaves the clusters that callers get from no other site") {
  CHECK(chosen("1", "1", {source("2")}, true) == "(1)2");
  CHECK(chosen("1", "a1", {source("m")}, true) == "-(1)m");
  auto evacuated = source("e1", source_state::evacuated);
  CHECK(chosen("1", "", {evacuated, source("m")}) == "1m");
  CHECK(chosen("100%", "a", {evacuated}) == "1");
}

TEST_CASE("an evacuation adds no cluster that callers didn't get before") {
  auto evacuated = source("e1", source_state::evacuated);
  CHECK(chosen("1", "a", {evacuated}).empty());
  CHECK(chosen("1", "", {source("m"), evacuated}) == "m");
  CHECK(chosen("100%", "a", {source("1", source_state::stale), source("m")}, true) == "-m");
}

TEST_CASE("an address is listed once, and its own site decides about it") {
  CHECK(chosen("1", "A", {source("A")}).empty());
  CHECK(chosen("100%", "a", {source("am"), source("mx")}) == "mx");
}

TEST_CASE("min is a number or a share") {
  for (auto text : {"0", "3", "30%", "100%"})
    CHECK(min_rule::parse(text).value_or(min_rule()).text() == text);
  for (auto text : {"", "%", "-1", "1.5", "101%", "3 %", "99999999999"})
    CHECK_FALSE(min_rule::parse(text));
}

TEST_SUITE_END();
