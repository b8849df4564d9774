#include <future>

#include "real_server.hpp"

using namespace real;

TEST_SUITE_BEGIN("configurations");

namespace {

bool compares_versions() { return is_at_least(2, 3); }

/// @returns the first error other than a conflict
nacre::error count_up(const std::string& key, int times) {
  nacre::client registry(options());
  while (times > 0) {
    auto version = registry.get_config(key).wait();
    if (!version)
      return version.error();
    auto next = std::to_string(std::stoi(version->content) + 1);
    auto problem = registry.replace_config(key, *version, next).wait();
    if (!problem)
      --times;
    else if (problem.code != nacre::error_code::conflict)
      return problem;
  }
  return {};
}

} // namespace

TEST_CASE_FIXTURE(turn_to_write, "a watch sees a configuration come, change and go") {
  nacre::config_key key(own("shop.yaml"), "trade");
  nacre::client writer(options()), reader(options());
  CHECK_FAILS(not_found, reader.get_config(key).wait().error());
  auto watch = reader.watch_config(key);
  CHECK_FAILS(not_found, watch.wait(patience));

  for (std::string content : {"name: 订单 & 100%\r\nlimit: 1+1\n", "limit: 3"}) {
    REQUIRE_OK(writer.publish_config(key, content).wait());
    REQUIRE(comes_to_show(watch, content));
    auto version = read_when_it_is(writer, key, content);
    CHECK(version.type == "yaml");
    CHECK(version.md5 == watch.current()->md5);
  }
  CHECK(eventually([&] { return watch.is_current(); }));

  REQUIRE_OK(writer.remove_config(key).wait());
  CHECK(eventually([&] { return !watch.current(); }));
  CHECK_FAILS(not_found, reader.get_config(key).wait().error());
}

TEST_CASE_FIXTURE(turn_to_write, "a refused watch doesn't stop the others") {
  nacre::client registry(options());
  auto bad = registry.watch_config("my app.yaml");
  // Old servers refuse the name as an internal error, for which `wait` doesn't return early.
  CHECK(!registry.get_config("my app.yaml").wait());
  CHECK(bad.wait(1s));
  std::string key;
  SUBCASE("it was destroyed") {
    key = own("after-refused");
    bad = {};
  }
  SUBCASE("it stays") { key = own("beside-refused"); }
  auto good = registry.watch_config(key);
  for (auto content : {"1", "2"}) {
    REQUIRE_OK(registry.publish_config(key, content).wait());
    REQUIRE(comes_to_show(good, content));
  }
}

TEST_CASE_FIXTURE(turn_to_write, "of two replacements of one version, the second fails") {
  auto key = own("version");
  nacre::client registry(options());
  REQUIRE_OK(registry.publish_config(key, "5").wait());
  auto five = read_when_it_is(registry, key, "5");
  if (!compares_versions() && uses_http()) {
    CHECK_FAILS(server_error, registry.replace_config(key, five, "6").wait());
    return;
  }
  REQUIRE_OK(registry.replace_config(key, five, "6").wait());
  for (auto content : {"6", "7"})
    if (compares_versions())
      CHECK_FAILS(conflict, registry.replace_config(key, five, content).wait());
    else // with its embedded database, the server reports success although it writes nothing
      REQUIRE_OK(registry.replace_config(key, five, content).wait());
  read_when_it_is(registry, key, "6");
}

TEST_CASE_FIXTURE(turn_to_write, "two threads that each add 1 a hundred times end at 200") {
  if (!compares_versions())
    return;
  auto key = own("count");
  nacre::client registry(options());
  REQUIRE_OK(registry.publish_config(key, "0").wait());
  read_when_it_is(registry, key, "0");
  auto first = std::async(std::launch::async, count_up, key, 100);
  auto second = std::async(std::launch::async, count_up, key, 100);
  REQUIRE_OK(first.get());
  REQUIRE_OK(second.get());
  read_when_it_is(registry, key, "200");
}

TEST_SUITE_END();
