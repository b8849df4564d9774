#include "protocol/ai/version_content.hpp"

#include <doctest/doctest.h>

#include "protocol/ai/nacos_resource.hpp"

TEST_SUITE_BEGIN("contents of versions");

using namespace nacre;

TEST_CASE(
  "files keep their paths and bytes in the store and in answers, even if their keys collide") {
  const std::vector<packed_file> files = {{"SKILL.md", "text"},
                                          {"a/b.md", std::string("\0\xFF", 2)},
                                          {"a_b.md", ""},
                                          {"a_b__md", "参考"}};
  auto json = ai::version_content::of_files(files).json_with("1.0.0");
  json_writer answer;
  ai::write_files(answer.begin_object(), ai::resource_kind::skill,
                  ai::files_in(json_document(json).root()).value());
  json_document read(answer.end_object().view());
  CHECK(read.root()["resource"].size() == 3);
  CHECK(ai::content_in_nacos(ai::resource_kind::skill, read.root()).value().json_with("1.0.0")
        == json);
}

TEST_CASE("a stored path that leaves its folder is never served") {
  for (auto* path : {"../a", "/a", "C:a", "a\\b", "a//b", "a/", "./a", "a..b", "a\nb", ""}) {
    json_document stored(ai::version_content::of_files({{path, "x"}}).json_with("1.0.0"));
    CHECK_MESSAGE(!ai::files_in(stored.root()), path);
  }
  CHECK(ai::check_paths({{"a", ""}, {"a.md", ""}, {"a/b", ""}}));
  CHECK_FALSE(ai::check_paths({{".env", ""}, {"a b/ä:1.md", ""}}));
}

TEST_SUITE_END();
