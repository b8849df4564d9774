#include "tests/kit/check_reply.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <string>

TEST_SUITE_BEGIN("configuration publish");

using namespace nacre;
using namespace nacre::test;

namespace {

using enum http_method;

std::string content_of(http_node& node, const std::string& data_id = "a") {
  return body_of(node.get("/nacos/v1/cs/configs?group=G&dataId=" + data_id));
}

} // namespace

TEST_CASE("a published file in another encoding is converted or refused") {
  http_node node;
  const std::string path = "/nacos/v1/cs/configs?group=G&dataId=a&content=";
  check_text(node.ask(post, path + "M%FCller"), 400,
             "caused: the content of a is not UTF-8 text. Save it as UTF-8 and try again;");
  CHECK(node.get("/nacos/v1/cs/configs?group=G&dataId=a").status == 404);
  CHECK(node.ask(post, "/nacos/v2/cs/config?group=G&dataId=a&content=1&desc=%FC").status == 400);
  node.done(post, path + "%FF%FEa%00%2D%4E");
  CHECK(content_of(node) == "a中");
  // Nacos keeps this byte order mark.
  node.done(post, path + "%EF%BB%BFa");
  CHECK(content_of(node) == "\uFEFFa");
}

TEST_CASE("without the check of names, a configuration can have a Chinese name") {
  options opts;
  opts.limits.param_check_enabled = false;
  http_node node(opts);
  const std::string name = "%E8%AE%A2%E5%8D%95.yml";
  node.done(post, "/nacos/v1/cs/configs?group=G&content=1&dataId=" + name);
  CHECK(content_of(node, name) == "1");
  node.done(get, "/nacos/v1/cs/history?search=accurate&group=G&dataId=" + name);
  node.done(http_method::del, "/nacos/v1/cs/configs?group=G&dataId=" + name);
  CHECK(node.get("/nacos/v1/cs/configs?group=G&dataId=" + name).status == 404);
  check_text(node.ask(post, "/nacos/v1/cs/configs?group=G&content=1&dataId=a%2Fb"), 400,
             "caused: invalid dataId : a/b;");
}

TEST_SUITE_END();
