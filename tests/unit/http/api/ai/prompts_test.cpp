#include <doctest/doctest.h>

#include "protocol/text/json_reader.hpp"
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

TEST_CASE("a list is complete and current if its prompts exceed the cache") {
  test::http_node node;
  constexpr std::size_t prompts = 12, versions = 200;
  auto store = [&](std::size_t number, std::size_t time_ms) {
    ai::resource x{.name = 'p' + std::to_string(number),
                   .updated_ms = static_cast<std::int64_t>(time_ms)};
    for (std::size_t i = 0; i < versions; ++i)
      x.versions.push_back({.version = "1.0." + std::to_string(i),
                            .state = ai::version_state::online,
                            .description = std::string(
                              config_part::ai_cache_bytes_max / versions / (prompts - 1), 'a')});
    configs::publish change;
    change.key = ai::resource_name(ai::resource_kind::prompt, "public", x.name).key();
    change.content = ai::json_of(x);
    auto write = test::request_change(*node.context, replicated::change_config{std::move(change)});
    node.settle();
    REQUIRE(write.code() == ec::none);
  };
  auto page = [&](int number) {
    auto text =
      node.done(get, "/nacos/v3/admin/ai/prompt/list?pageSize=5&pageNo=" + std::to_string(number));
    json_document answer(text);
    CHECK(answer.root()["data"]["totalCount"].integer() == prompts);
    std::string names;
    for (auto& x : answer.root()["data"]["pageItems"].elements())
      names += x["promptKey"].text() + '=' + x["onlineCnt"].scalar_text().value_or("") + ' ';
    return names;
  };
  for (std::size_t i = 0; i < prompts; ++i)
    store(i, i + 1);
  CHECK(page(1) == "p11=200 p10=200 p9=200 p8=200 p7=200 ");
  CHECK(page(3) == "p1=200 p0=200 ");
  store(0, prompts + 1);
  CHECK(page(1) == "p0=200 p11=200 p10=200 p9=200 p8=200 ");
  CHECK(page(3) == "p2=200 p1=200 ");
}

TEST_SUITE_END();
