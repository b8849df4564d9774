#include <doctest/doctest.h>

#include "protocol/text/text.hpp"
#include "tests/kit/http_api.hpp"

TEST_SUITE_BEGIN("prompts");

using namespace nacre;
using enum http_method;

namespace {

const std::string admin = "/nacos/v3/admin/ai/prompt?promptKey=a&template=x";
const std::string client = "/nacos/v3/client/ai/prompt?promptKey=a";

} // namespace

TEST_CASE("a version whose content has not reached a mirror yet is not called missing") {
  test::http_node node;
  node.done(post, admin + "&version=1.0.0");
  node.done(del, "/nacos/v1/cs/configs?group=nacre-prompt-version&dataId=a:1.0.0");
  CHECK(node.get(client).status == 503);
  CHECK(node.get(client + "&version=1.1.0").status == 404);
}

TEST_CASE("a deletion that names a version doesn't delete them all") {
  test::http_node node;
  node.done(post, admin + "&version=1.0.0");
  CHECK(node.ask(del, "/nacos/v3/admin/ai/prompt?promptKey=a&version=1.0.0").status == 400);
  CHECK(node.get(client).status == 200);
}

TEST_CASE("each prompt that is accepted can be read") {
  test::http_node node;
  for (std::size_t depth = 55; depth < 70; ++depth) {
    auto variables = R"([{"a":)" + std::string(depth, '[') + std::string(depth, ']') + "}]";
    node.ask(post, admin + "&version=1.0." + std::to_string(depth)
                     + "&variables=" + url_encoded(variables));
    CHECK(node.get(client).status == 200);
  }
}

TEST_SUITE_END();
