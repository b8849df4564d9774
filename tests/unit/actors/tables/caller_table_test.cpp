#include "actors/tables/caller_table.hpp"

#include <doctest/doctest.h>

#include <string>

TEST_SUITE_BEGIN("table of callers");

using namespace nacre;

namespace {

steady_time call_time(std::size_t number) { return steady_time(milliseconds(1'000 + number)); }

caller_names no_caller_names() { return {}; }

} // namespace

TEST_CASE("the caller that has been silent longest goes, and the table says so") {
  caller_table table;
  table.set_recording(true, call_time(0));
  for (std::size_t i = 1; i <= caller_table::callers_max; ++i)
    table.note(i, {}, nullptr, no_caller_names, call_time(i));
  table.note(1, {}, nullptr, no_caller_names, call_time(30'000));
  CHECK(table.complete_since() == call_time(0));
  table.note(0, {}, nullptr, no_caller_names, call_time(30'001));
  CHECK(table.all(never).size() == caller_table::callers_max);
  CHECK(table.complete_since() == call_time(3));
  CHECK(table.all(call_time(30'000)).size() == 2);
}

TEST_CASE("long needs fill the table earlier") {
  caller_table table;
  table.set_recording(true, call_time(0));
  for (std::size_t i = 0; i < 4'000; ++i)
    for (char letter = 'a'; letter < 'q'; ++letter) {
      std::string name(480, letter);
      access_request x{needs_config, access_action::read, "", "G", name};
      table.note(i, {}, &x, no_caller_names, call_time(i));
    }
  std::size_t bytes = 0;
  for (auto& x : table.all(never))
    bytes += x.bytes();
  CHECK(bytes <= caller_table::bytes_max);
  CHECK(bytes > caller_table::bytes_max / 2);
  CHECK(table.complete_since() > call_time(0));
}

TEST_CASE("a connection keeps its needs when its login changes, and when it closes") {
  access_view::user ann{"ann", ""};
  access_request x{needs_naming, access_action::read, "", "G", "shop"};
  connected_caller connection;
  connection.note({login_state::invalid}, &x, no_caller_names, call_time(1));
  connection.note({login_state::valid, &ann}, nullptr, no_caller_names, call_time(2));
  caller_table table;
  table.adopt(connection, "1", call_time(9));
  CHECK_FALSE(connection.get().facts);
  auto all = table.all(call_time(9));
  REQUIRE(all.size() == 1);
  CHECK(all[0].facts->user.identity == "ann");
  CHECK(all[0].facts->needs.covers(x));
}

TEST_SUITE_END();
