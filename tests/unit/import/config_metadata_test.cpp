#include "import/config_metadata.hpp"

#include <doctest/doctest.h>

#include <string>

TEST_SUITE_BEGIN("configuration transfer");

using namespace nacre;

namespace {

std::string metadata_with_description(const std::string& yaml) {
  return "metadata:\n  - dataId: a\n    group: G\n    desc: " + yaml + "\n";
}

std::string description_in_metadata(const std::string& metadata) {
  config_archive_contents archive{.configs = {{"G", "a", "1"}}, .ignored = {}};
  REQUIRE_FALSE(read_metadata_v2(metadata, archive));
  return archive.configs.at(0).details.at("desc");
}

} // namespace

TEST_CASE("exported metadata escape what Nacos would refuse or take for a line break") {
  auto check = [](const std::string& text, const std::string& yaml) {
    auto metadata = write_metadata_v2({{"G", "a", "1", {{"desc", text}}}});
    CHECK(metadata == metadata_with_description(yaml));
    CHECK(description_in_metadata(metadata) == text);
  };
  check("a\x7F", R"("a\x7f")");
  check("a\r", R"("a\r")");
  check("a\u0085z", R"("a\x85z")");
  check("a\u2028z", R"("a\u2028z")");
  check("\U0001F600\u2029", R"("\U0001f600\u2029")");
  check("订单", "订单");
}

TEST_CASE("the escapes that SnakeYAML writes for a no-break space and a next line are read") {
  CHECK(description_in_metadata(metadata_with_description(R"("\_à\_\_b\t丠\N")"))
        == "\u00A0à\u00A0\u00A0b\t丠\u0085");
}

TEST_CASE("metadata of earlier releases can have characters that are not escaped") {
  for (std::string text : {"a\rz", "a\u0085z", "a\u2028z", "a\u2029z", "a\uFFFEz"})
    CHECK(description_in_metadata(metadata_with_description(text)) == text);
  CHECK(description_in_metadata(metadata_with_description("\"a\x7F\"")) == "a\x7F");
}
