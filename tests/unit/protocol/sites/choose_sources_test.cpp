#include "protocol/sites/choose_sources.hpp"

#include <doctest/doctest.h>

#include "protocol/sites/site_age.hpp"
#include "tests/kit/times.hpp"

TEST_SUITE_BEGIN("choose sources");

using namespace nacre;
using namespace nacre::test;

namespace {

/// Each letter is the address of an instance.
foreign_source source(std::string_view addresses, source_state state = source_state::preferred) {
  foreign_list list{shared_text("site")};
  for (auto letter : addresses) {
    list.instances.emplace_back().ip = std::string(1, letter);
    list.instances.back().port = 80;
  }
  return {std::make_shared<const foreign_list>(std::move(list)), state};
}

/// @param own capital letters are not usable
/// @returns the foreign addresses that callers get, after a `-` if they don't get the own ones
std::string chosen(std::string_view min, std::string_view own, std::vector<foreign_source> sources,
                   bool is_evacuated = false) {
  source_choice x{std::move(sources), min_rule::parse(min).value_or(min_rule()), is_evacuated};
  own_source here{!own.empty()};
  for (std::size_t i = 0; i < own.size(); ++i)
    here.addresses.push_back({{own.substr(i, 1), 80}, own[i] >= 'a'});
  choose_sources(x, here);
  std::string text = x.hides_own ? "-" : "";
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

TEST_CASE("a stale site is current again after 30 s without a high age") {
  site_age x(at(0));
  CHECK(x.is_stale());
  x.note_complete(at(1'000), at(1'100));
  x.update(at(21'000));
  CHECK_FALSE(x.is_stale());
  x.update(at(21'001));
  for (std::int64_t now = 30'000; now < 60'000; now += 10'000) {
    x.note_complete(at(now), at(now));
    CHECK(x.is_stale());
  }
  x.update(at(60'000));
  CHECK_FALSE(x.is_stale());
}

TEST_SUITE_END();
