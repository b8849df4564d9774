#include "actors/store/config_archive.hpp"

#include <filesystem>

#include <doctest/doctest.h>

#include "tests/kit/memory_disk.hpp"

TEST_SUITE_BEGIN("config archive");

using namespace nacre;
using namespace nacre::test;

namespace {

/// Publishes contents of one configuration, and writes the changes to an archive.
struct publisher {
  config_archive& archive;
  config_state state = {};
  config_key key{"public", "G", "a"};

  config_version publish(std::string content) {
    configs::publish x;
    x.key = key;
    x.content = std::move(content);
    write(x);
    return state.find(key)->formal;
  }
  config_version unknown() const {
    auto x = state.find(key)->formal;
    ++x.number;
    return x;
  }
  void write(configs::change x) {
    auto result = configs::apply(state, std::move(x), 1'000);
    archive.add({std::get<configs::effect>(result.effect)});
  }
};

} // namespace

TEST_CASE("contents of any length return as they were written") {
  memory_disk disk;
  publisher x{disk.configs()};
  for (std::size_t size : {1, 256 * 1024 - 1, 256 * 1024, 256 * 1024 + 1, 3'000'000}) {
    std::string content(size, 'x');
    content.back() = '\n';
    CHECK(disk.configs().content(x.publish(content)) == content);
  }
  CHECK_FALSE(disk.configs().content(x.unknown()));
}

TEST_CASE("the history has the newest changes, and only their contents are kept") {
  memory_disk disk;
  disk.configs().set_limits({.events_max = 2, .bytes_max = 1'000});
  publisher x{disk.configs()};
  auto first = x.publish("one");
  auto second = x.publish("two");
  auto third = x.publish("three");
  auto history = disk.configs().history(x.key, 0, 10);
  CHECK(history.total == 2);
  REQUIRE(history.events.size() == 2);
  CHECK(history.events[0].number == third.number);
  CHECK(history.events[0].before.number == second.number);
  CHECK(disk.configs().content(first)); // the oldest change in the history replaced it
  x.publish("four");
  CHECK_FALSE(disk.configs().content(first));
  CHECK(disk.configs().content(third));
}

TEST_CASE("the whole history has a limit, also for configurations that were removed") {
  memory_disk disk;
  disk.configs().set_limits({.total_bytes_max = 50'000});
  publisher x{disk.configs()};
  auto kept = x.publish("stays");
  std::vector<config_version> contents;
  for (int i = 0; i < 20; ++i) {
    x.key.data_id = "job-" + std::to_string(i);
    contents.push_back(x.publish(std::string(10'000, 'x')));
    x.write(configs::remove{x.key, "", "", ""});
    CHECK(disk.configs().counted_bytes() <= 50'000);
  }
  CHECK(disk.configs().content(kept) == "stays");
  CHECK_FALSE(disk.configs().content(contents[15]));
  CHECK(disk.configs().content(contents[16]));
  disk.configs().remove_before(2'000);
  CHECK(disk.configs().counted_bytes() == 0);
}

TEST_CASE("the latest changes of all configurations are listed with their namespaces") {
  memory_disk disk;
  publisher x{disk.configs()};
  for (const auto* name : {"a", "b", "a", "c"}) {
    x.key.namespace_id = name;
    x.publish("content " + std::to_string(x.state.last_number));
  }
  CHECK(disk.configs().latest(3) == changed_namespaces{{4, "c"}, {3, "a"}, {2, "b"}});
  config_event unwritten;
  unwritten.number = 5;
  unwritten.key.namespace_id = "d";
  CHECK(disk.configs().latest(3, {unwritten, *disk.configs().event(4)})
        == changed_namespaces{{5, "d"}, {4, "c"}, {3, "a"}});
}

TEST_CASE("the current content stays when the history is removed") {
  memory_disk disk;
  publisher x{disk.configs()};
  auto first = x.publish("one");
  auto second = x.publish("two");
  disk.configs().remove_before(2'000);
  CHECK(disk.configs().history(x.key, 0, 10).total == 0);
  CHECK_FALSE(disk.configs().content(first));
  CHECK(disk.configs().content(second) == "two");
}

TEST_CASE("a damaged content is neither returned nor sent, until it is published again") {
  memory_disk disk;
  publisher x{disk.configs()};
  auto version = x.publish("one");
  disk.change_content(version.number, [](std::string row) { return 'x' + row.substr(1); });
  CHECK(disk.configs().has_content(version));
  CHECK_FALSE(disk.configs().content(version));
  auto sent = disk.configs().rows({0, version.number});
  CHECK(sent.rows.size() == 1); // only the change
  CHECK(sent.damaged == std::vector{version.number});
  CHECK(x.publish("one").number == version.number);
  CHECK(disk.configs().content(version) == "one");
  CHECK(disk.configs().history(x.key, 0, 10).total == 1);
}

TEST_CASE("a content that was repaired in the spare table is sent in parts") {
  memory_disk from, to;
  publisher x{from.configs()};
  std::string large(2'000'000, 'y');
  auto version = x.publish(large);
  from.change_content(version.number, [](std::string row) { return 'x' + row.substr(1); });
  from.add_spare_table();
  x.publish(large);
  config_gap gap{config_archive::end_of(version.number - 1), version.number};
  int answers = 0;
  for (auto rows = from.configs().rows(gap).rows; !rows.empty();
       rows = from.configs().rows(gap).rows, ++answers) {
    gap.after = rows.back().place;
    to.configs().add_rows(rows, gap);
  }
  CHECK(answers > 2);
  CHECK(to.configs().content(version) == large);
  CHECK(to.configs().event(version.number));
}

TEST_CASE("a damaged change doesn't stop later ones") {
  memory_disk disk;
  disk.configs().set_limits({.events_max = 1});
  publisher x{disk.configs()};
  x.publish("one");
  x.write(configs::remove{x.key, "", "", ""});
  disk.change_content(x.state.last_number, [](std::string row) { return row + 'x'; });
  CHECK(disk.configs().content(x.publish("two")) == "two");
  CHECK(disk.configs().history(x.key, 0, 10).total == 1);
}

TEST_CASE("another node gets everything in parts") {
  memory_disk from, to;
  publisher x{from.configs()};
  x.publish("known");
  auto known = x.state.last_number;
  std::string large(2'000'000, 'y');
  auto version = x.publish(large);
  x.write(configs::remove{x.key, {}, {}, {}});
  config_gap gap{config_archive::end_of(known), x.state.last_number};
  int parts = 0;
  for (auto rows = from.configs().rows(gap).rows; !rows.empty();
       rows = from.configs().rows(gap).rows) {
    gap.after = rows.back().place;
    to.configs().add_rows(rows, gap);
    CHECK(to.configs().gap().after == gap.after);
    ++parts;
  }
  CHECK(parts > 2);
  CHECK(to.configs().content(version) == large);
  CHECK(to.configs().history(x.key, 0, 10).total == 2); // without the change it knew
}

TEST_SUITE_END();
