#include "actors/configs/read_config.hpp"
#include "tests/kit/has.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <string>
#include <vector>

TEST_SUITE_BEGIN("read config");

using namespace nacre;
using namespace nacre::test;

namespace {

/// A node whose time stands still, so it writes no change of a configuration to its disk.
struct unwritten_node : http_node {
  const std::string config = "dataId=a&group=g&groupName=g";

  void publish(const std::string& content, std::string_view beta_ips = "") {
    auto target = "/nacos/v1/cs/configs?" + config + "&content=" + content;
    auto request = request_of(http_method::post, "M", target);
    request.beta_ips = beta_ips;
    CHECK(ask(request).status == 200);
  }

  std::string history(const std::string& path, const std::string& more = "") {
    return done(http_method::get,
                "/nacos" + path + "?search=accurate&pageNo=1&pageSize=9&" + config + more);
  }

  std::string newest_id() {
    auto text = history("/v1/cs/history");
    auto start = text.find("\"id\":\"") + 6;
    return text.substr(start, text.find('"', start) - start);
  }
};

} // namespace

TEST_CASE("the history has a change as soon as it is confirmed") {
  unwritten_node node;
  const std::vector<std::string> lists = {"/v1/cs/history", "/v2/cs/history/list",
                                          "/v3/admin/cs/history/list",
                                          "/v3/console/cs/history/list"};
  auto check_count = [&](int changes) {
    for (auto& path : lists) {
      CAPTURE(path);
      CHECK(has(node.history(path), "\"totalCount\":" + std::to_string(changes)));
    }
  };
  node.publish("one");
  check_count(1);
  node.publish("two");
  check_count(2);
  auto change = "&nid=" + node.newest_id();
  for (auto path : {"/v1/cs/history", "/v2/cs/history", "/v3/admin/cs/history"})
    CHECK(has(node.history(path, change), "\"content\":\"one\"")); // that from before the change
  for (auto path : {"/v2/cs/history/detail", "/v3/console/cs/history/diff"})
    CHECK(has(node.history(path, change), "\"updatedContent\":\"two\""));
  auto id = "&id=" + std::to_string(node.context->configs.table.find({"public", "g", "a"})->id);
  for (auto path :
       {"/v1/cs/history/previous", "/v2/cs/history/previous", "/v3/admin/cs/history/previous"})
    CHECK(has(node.history(path, id), "\"content\":\"one\""));
  node.publish("beta", "10.0.0.1");
  check_count(3);
  node.done(http_method::del, "/nacos/v1/cs/configs?" + node.config);
  check_count(5); // the formal and the beta version are removed
  node.advance(std::chrono::seconds(2));
  check_count(5);
}

TEST_CASE("the change that was just confirmed can be undone") {
  unwritten_node node;
  node.publish("one");
  node.advance(std::chrono::seconds(2));
  node.publish("two");
  node.done(http_method::post,
            "/nacre/admin/configs/rollback?" + node.config + "&nid=" + node.newest_id());
  CHECK(node.done(http_method::get, "/nacos/v1/cs/configs?" + node.config) == "one");
}

TEST_CASE("a failure of the store neither removes nor repeats a confirmed change") {
  unwritten_node node;
  auto changes = [&] {
    return visible_history(*node.context).history({"public", "g", "a"}, 0, 9).total;
  };
  node.publish("one");
  caf::anon_send_exit(node.context->store.raft.get(), caf::exit_reason::kill);
  node.settle();
  CHECK(changes() == 1);
  node.advance(std::chrono::seconds(5));
  CHECK(changes() == 1);
  CHECK(node.context->configs.contents.unwritten_events({"public", "g", "a"}).empty());
}

TEST_CASE("the latest changes are in memory, on the disk, or both") {
  unwritten_node node;
  for (int i = 0; i < 4; ++i) {
    if (i == 2)
      node.advance(std::chrono::seconds(2));
    node.publish(std::to_string(i));
  }
  auto numbers = [&](std::size_t limit) {
    std::vector<std::uint64_t> result;
    for (auto& [number, namespace_id] : visible_history(*node.context).latest(limit))
      result.push_back(number);
    return result;
  };
  CHECK(numbers(9) == std::vector<std::uint64_t>{4, 3, 2, 1});
  CHECK(numbers(1) == std::vector<std::uint64_t>{4});
  CHECK(numbers(3) == std::vector<std::uint64_t>{4, 3, 2});
  node.advance(std::chrono::seconds(2));
  CHECK(numbers(9) == std::vector<std::uint64_t>{4, 3, 2, 1});
}

TEST_CASE("pages of the history join changes in memory and on the disk") {
  unwritten_node node;
  for (int i = 0; i < 4; ++i) {
    if (i == 2)
      node.advance(std::chrono::seconds(2));
    node.publish(std::to_string(i));
  }
  auto page = [&](int number) {
    auto found = visible_history(*node.context).history({"public", "g", "a"}, 3 * (number - 1), 3);
    CHECK(found.total == 4);
    std::vector<std::uint64_t> numbers;
    for (auto& x : found.events)
      numbers.push_back(x.number);
    return numbers;
  };
  CHECK(page(1) == std::vector<std::uint64_t>{4, 3, 2});
  CHECK(page(2) == std::vector<std::uint64_t>{1});
  CHECK(page(3).empty());
}

TEST_SUITE_END();
