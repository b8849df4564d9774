#include "protocol/text/json_reader.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <string>
#include <utility>
#include <vector>

TEST_SUITE_BEGIN("store");

using namespace nacre;
using namespace nacre::test;

TEST_CASE("overrides are listed in pages, sorted by service and instance") {
  http_node node;
  for (auto service : {"b", "a"}) {
    node.register_instance(service, "10.0.0.1");
    node.settle();
    std::vector<override_change> changes;
    for (auto id : {"10.0.0.1:80:DEFAULT", "10.0.0.2:80:DEFAULT"})
      changes.push_back({id, {2.0, true, {}}});
    request_change(*node.context, replicated::put_overrides{node.name(service), std::move(changes)},
                   "10.9.9.9");
    node.settle();
  }
  auto shown = [&](const std::string& query) {
    auto text = node.done(http_method::get, "/nacre/admin/overrides" + query);
    json_document document(text);
    auto root = document.root();
    auto rows = root["overrides"].elements();
    std::string result = std::to_string(static_cast<int>(root["found"].number().value_or(-1)));
    for (auto& x : rows)
      result.append(" ")
        .append(split_grouped_name(x["service"].string().value_or("")).name)
        .append("/")
        .append(x["instance"].string().value_or("").substr(0, 8));
    return result;
  };
  CHECK(shown("") == "4 a/10.0.0.1 a/10.0.0.2 b/10.0.0.1 b/10.0.0.2");
  CHECK(shown("?offset=1&limit=2") == "4 a/10.0.0.2 b/10.0.0.1");
  CHECK(shown("?offset=3&limit=1000000") == "4 b/10.0.0.2");
  CHECK(shown("?offset=4") == "4");
  CHECK(shown("?limit=0") == "4");
  CHECK(shown("?service=b&limit=1") == "2 b/10.0.0.1");
}

TEST_SUITE_END();
