#include "protocol/syntax/skill_header.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("skill header");

using namespace nacre;

namespace {

std::string fields_of(const std::string& header) {
  auto x = read_skill_header("---\n" + header + "\n---\nDo it.");
  return x ? x->name + '|' + x->description + '|' + x->version + '|' + x->metadata_version : "none";
}

} // namespace

TEST_CASE("a skill's header is YAML") {
  CHECK(fields_of("name: 'a'\ndescription: >\n  b\n  c\nversion: 1.10") == "a|b c|1.10|");
  CHECK(fields_of("metadata: {name: x, version: v2}\nname: a") == "a|||v2");
  CHECK(fields_of("tools:\n  - name: x\n  - [version, 1]\nname: a\nother: {version: 1}") == "a|||");
  CHECK(fields_of("x: &b [1, 2]\nversion: *b\nname: a") == "a|||");
  CHECK(fields_of("description: |\n  a\n  ---\n  b") == "|a\n---\nb||");
}

TEST_CASE("a header that isn't YAML is read line by line") {
  CHECK(fields_of("name: \"a\"\r\ndescription: Use when: x\r\nmetadata:\r\n  version: v1\r")
        == "a|Use when: x||v1");
  CHECK(fields_of("description: >-\n  a: b\n  c\nhint: [a] [b]") == "|a: b c||");
  CHECK(fields_of("description: #1 tool") == "|#1 tool||");
  CHECK(fields_of("description: [Beta]") == "|[Beta]||");
  CHECK(fields_of("name: a\nx: " + std::string(1'000, '[')) == "a|||");
}

TEST_CASE("a header needs both of its lines, and has a limit") {
  CHECK_FALSE(read_skill_header("name: a\n---\nDo it."));
  CHECK_FALSE(read_skill_header("---\nname: a\nDo it."));
  CHECK(fields_of("description: " + std::string(70'000, 'x')) == "none");
  CHECK_FALSE(read_skill_header("\xEF\xBB\xBF---\r\nname: a\r\n---\r\n").value().has_body);
}

TEST_SUITE_END();
