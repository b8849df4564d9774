#include "protocol/text/json_reader.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <string>

TEST_SUITE_BEGIN("configuration search");

using namespace nacre;
using namespace nacre::test;

namespace {

using enum http_method;

} // namespace

TEST_CASE("configurations can be searched by a part of their group") {
  http_node node;
  node.done(post, "/nacos/v1/cs/configs?group=orders&dataId=a&content=1");
  for (std::string path : {"/nacos/v3/admin/cs/config/list", "/nacos/v3/console/cs/config/list",
                           "/nacos/v3/console/cs/config/searchDetail"}) {
    CAPTURE(path);
    auto text = node.done(get, path + "?search=blur&dataId=&groupName=*der*&pageNo=1&pageSize=9");
    json_document page(text);
    CHECK(page.root()["data"]["totalCount"].number() == 1);
    // Other searches and calls don't take patterns.
    CHECK(node.get(path + "?groupName=*der*&pageNo=1&pageSize=9").status == 400);
  }
  CHECK(
    node.ask(post, "/nacos/v3/admin/cs/config?search=blur&groupName=*&dataId=a&content=1").status
    == 400);
}

TEST_CASE("a page counts all matches, and lists them in the order of their creation") {
  http_node node;
  for (std::string name : {"x1", "x5", "other", "x4", "x2", "x3"})
    node.done(post, "/nacos/v1/cs/configs?group=G&content=1&dataId=" + name);
  node.done(del, "/nacos/v1/cs/configs?group=G&dataId=x1");
  auto text =
    node.done(get, "/nacos/v1/cs/configs?search=blur&dataId=x*&group=&pageNo=2&pageSize=1");
  json_document page(text);
  CHECK(page.root()["totalCount"].number() == 4);
  CHECK(page.root()["pagesAvailable"].number() == 4);
  REQUIRE(page.root()["pageItems"].size() == 1);
  CHECK(page.root()["pageItems"].elements().at(0)["dataId"].text() == "x4");
}

TEST_SUITE_END();
