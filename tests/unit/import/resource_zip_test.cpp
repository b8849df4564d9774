#include "import/resource_zip.hpp"

#include <doctest/doctest.h>

#include "tests/kit/zip_of.hpp"

TEST_SUITE_BEGIN("archives of skills");

using namespace nacre;

TEST_CASE("names from Chinese Windows are GBK, also those that look like UTF-8") {
  const std::string folder = "\xCD\xBC\xC6\xAC";
  auto archive = test::zip_of({{"SKILL.md", "---\nname: a\ndescription: b\n---\n图片/说明.png"},
                               {folder + "/a.png", ""},
                               {folder + "\\\xCB\xB5\xC3\xF7.png", ""},
                               {"参考.md", ""}});
  auto read = ai::read_resource_zip(ai::resource_kind::skill, archive, 1'000);
  std::string paths;
  for (auto& x : read.value().files)
    paths += x.path + ' ';
  CHECK(paths == "SKILL.md 图片/a.png 图片/说明.png 参考.md ");
}

TEST_SUITE_END();
