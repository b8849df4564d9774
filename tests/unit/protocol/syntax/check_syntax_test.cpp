#include <doctest/doctest.h>

#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/syntax/check_syntax.hpp"
#include "protocol/syntax/reasons.hpp"
#include "protocol/text/json_reader.hpp"
#include "tests/kit/repository.hpp"

TEST_SUITE_BEGIN("syntax");

using namespace nacre;

namespace {

namespace reasons = syntax::reasons;
constexpr auto yaml = syntax::format::yaml;
constexpr auto json = syntax::format::json;
constexpr auto xml = syntax::format::xml;
constexpr auto properties = syntax::format::properties;

std::string place(std::size_t line, std::size_t column, std::string_view reason) {
  return std::to_string(line) + ":" + std::to_string(column) + " " + std::string(reason);
}

std::string described(const syntax::verdict& found) {
  if (found.what == syntax::verdict::kind::broken)
    return place(found.line, found.column, found.reason);
  return found.what == syntax::verdict::kind::valid ? "valid" : "unchecked";
}

syntax::verdict verdict_of(syntax::format of, std::string_view content) {
  return syntax::check(of, content, [] { return false; });
}

std::string checked(syntax::format of, std::string_view content) {
  return described(verdict_of(of, content));
}

std::string repeated(std::string_view text, std::size_t count) {
  std::string all;
  while (count-- > 0)
    all += text;
  return all;
}

std::string numbered(std::string_view before, std::string_view after, std::size_t count) {
  std::string all;
  for (std::size_t i = 0; i < count; ++i)
    all.append(before).append(std::to_string(i)).append(after);
  return all;
}

std::string source_file(const char* path) {
  std::ostringstream text;
  text << std::ifstream(test::repository() / path).rdbuf();
  return text.str();
}

struct slip {
  std::string_view content;
  std::size_t line;
  std::size_t column;
  std::string_view reason;
};

void check_slips(syntax::format of, const std::vector<slip>& slips) {
  for (auto& x : slips) {
    INFO(x.content);
    CHECK(checked(of, x.content) == place(x.line, x.column, x.reason));
  }
}

void check_all(syntax::format of, std::string_view wanted,
               const std::vector<std::string_view>& contents) {
  for (auto content : contents) {
    INFO(content);
    CHECK(checked(of, content) == wanted);
  }
}

} // namespace

TEST_CASE("the syntax check gives the verdicts that were recorded with real parsers") {
  const std::map<std::string_view, syntax::format> formats = {
    {"yaml", yaml}, {"json", json}, {"xml", xml}, {"properties", properties}};
  json_document document(source_file("tests/unit/protocol/syntax/formats.json"));
  auto cases = document.root()["cases"].elements();
  REQUIRE(!cases.empty());
  for (auto& x : cases) {
    INFO(*x["format"].string(), ": ", *x["name"].string());
    auto found = verdict_of(formats.at(*x["format"].string()), *x["content"].string());
    if (*x["broken"].boolean()) {
      CHECK(found.what == syntax::verdict::kind::broken);
      CHECK(found.line == static_cast<std::size_t>(*x["line"].number()));
      CHECK(found.column == static_cast<std::size_t>(*x["column"].number()));
    } else {
      CHECK(described(found) == "valid");
    }
  }
}

TEST_CASE("a mistake in YAML has its place and reason") {
  check_slips(yaml, {
                      {"a:\n\tb: 1", 2, 1, reasons::tab_as_indentation},
                      {"a:\n  b: |\n    c\n  \td", 4, 3, reasons::tab_as_indentation},
                      {"a:\n  b: |\n  \tc", 3, 3, reasons::tab_as_indentation},
                      {"名称: 店\n'端口' : \t1", 2, 8, reasons::misplaced_tab},
                      {"a:\t\n  b: 1", 1, 3, reasons::misplaced_tab},
                      {"-\ta", 1, 2, reasons::misplaced_tab},
                      {"a: 1\n\n  b: 2", 3, 4, reasons::bad_indentation},
                      {"  a: 1\nb: 2", 2, 1, reasons::bad_indentation},
                      {"a:\n  - b\n  c: 1", 3, 3, reasons::bad_indentation},
                      {"a:\n  b: c: d", 2, 7, reasons::second_colon},
                      {"a: 1\nb\n\nc: 2", 2, 1, reasons::key_without_colon},
                      {"a: 'it's'", 1, 8, reasons::unclosed},
                      {"a: {b: 1]", 1, 9, reasons::unclosed},
                      {"a: %d", 1, 4, reasons::needs_quotes},
                      {"a: - b", 1, 4, reasons::needs_quotes},
                      {"a: !!Secret", 1, 4, reasons::needs_quotes},
                      {"a: \"\\d\"", 1, 5, reasons::invalid_yaml_escape},
                      {"a: &b 1\n---\nc: *b", 3, 4, reasons::undefined_anchor},
                      {"a: {b: 1}\nc: [1]\n\"a\": 2", 3, 1, reasons::duplicate_key},
                      {"- {1: a, 1: b}", 1, 10, reasons::duplicate_key},
                      {"a: \xff", 1, 4, reasons::invalid_character},
                      {"%YAML 2.0\n---", 1, 1, reasons::other},
                    });
}

TEST_CASE("a tab in YAML is only valid in a scalar or comment, or after a plain scalar") {
  check_slips(yaml, {
                      {"a: \"x\"\t\n", 1, 7, reasons::misplaced_tab},
                      {"a: [1]\t# b\n", 1, 7, reasons::misplaced_tab},
                      {"a: 1\n \t\nb: 1\n", 2, 2, reasons::tab_as_indentation},
                      {"a: [\n\t1\n]\n", 2, 1, reasons::tab_as_indentation},
                      {"a: b\n  \tc", 2, 3, reasons::tab_as_indentation},
                      {"a: \"\\\\\t\\\t\"", 1, 9, reasons::misplaced_tab},
                      {"a: &b\tc", 1, 6, reasons::misplaced_tab},
                      {"a: |\t\n  b", 1, 5, reasons::misplaced_tab},
                      {"a: !!str # b\n  |\t\n  c", 2, 4, reasons::misplaced_tab},
                    });
  check_all(yaml, "valid",
            {"a\t: 店\tb \t# c\t\r\nd: [1\t, 2\t]", "a: &b # c\t\n  'd\n  \te'",
             "a: | # b\t\n  c\n  \td\t\ne: #\t\n"});
}

TEST_CASE("YAML that only resembles a mistake is valid") {
  check_all(yaml, "valid",
            {"", "a: {a: {a: a}, b: a}\nb: [a, a]", "- a: 1\n- a: 2", "true: 1\n'true': 2",
             "<<: {a: 1}\n<<: {b: 1}", "a: &a [1]\nb: &b {}\nc: &c d\n*c : [*a, *b]", "a: !!str",
             "- !SINGLE", "a: !secret ''", "a: 'b:\tc' # d:\te", "a: \"\\uD83D\\ude00\""});
}

TEST_CASE("YAML that SnakeYAML reads and libyaml doesn't is not called broken") {
  check_all(yaml, "unchecked", {"a: {b:[1]}", "a: &默认 1\nb: *默认", "a:\n  b: |\n\n    \tc"});
}

TEST_CASE("a mistake in JSON has its place and reason") {
  check_slips(json, {
                      {"[1,\n]", 2, 1, reasons::trailing_comma},
                      {"{\"a\": 1, }", 1, 10, reasons::trailing_comma},
                      {"{a: 1}", 1, 2, reasons::expected_key},
                      {"{\"a\" 1}", 1, 6, reasons::expected_colon},
                      {"[1 2]", 1, 4, reasons::expected_comma},
                      {"['a']", 1, 2, reasons::expected_value},
                      {"[\"a\n\"]", 1, 4, reasons::bad_string},
                      {"[\"C:\\users\"]", 1, 5, reasons::invalid_escape},
                      {"{}}", 1, 3, reasons::text_after_end},
                      {"{} /* a", 1, 8, reasons::early_end},
                      {"", 1, 1, reasons::early_end},
                      {"[/1]", 1, 3, reasons::other},
                      {std::string_view("{}\0a", 4), 1, 3, reasons::invalid_character},
                    });
  check_all(json, "valid", {"1", "\"\\ud83d\"", "null // a"});
  CHECK(checked(json, "[1e999]") == "unchecked");
}

TEST_CASE("a mistake in XML has its place and reason") {
  check_slips(xml, {
                     {"<a>b & c</a>", 1, 7, reasons::bare_ampersand},
                     {"<a b=c/>", 1, 6, reasons::bad_tag},
                     {"<a>\b</a>", 1, 4, reasons::invalid_character},
                     {"<a>\n</b>", 2, 3, reasons::wrong_closing_tag},
                     {"<a b='' b=''/>", 1, 9, reasons::duplicate_attribute},
                     {"<a>&nbsp;</a>", 1, 4, reasons::undefined_entity},
                     {" <?xml version='1.0'?><a/>", 1, 2, reasons::late_declaration},
                     {"<a/><b/>", 1, 5, reasons::text_after_end},
                     {"<a>", 1, 4, reasons::early_end},
                     {"", 1, 1, reasons::early_end},
                     {"a <b/>", 1, 1, reasons::other},
                   });
  CHECK(checked(xml, "<a>" + repeated("<b/>\n", 200'000) + "</c>")
        == place(200'001, 3, reasons::wrong_closing_tag));
}

TEST_CASE("XML needs no namespaces, and its external entities are not read") {
  // This file is no XML, so reading it would fail.
  auto file = "'" + (test::repository() / "CMakeLists.txt").string() + "'";
  CHECK(checked(xml, "<a:b/>") == "valid");
  CHECK(checked(xml, "<!DOCTYPE a SYSTEM " + file + "><a>&b;</a>") == "valid");
  CHECK(checked(xml, "<!DOCTYPE a [<!ENTITY b SYSTEM " + file + ">]><a>&b;</a>") == "valid");
  CHECK(checked(xml, "<!DOCTYPE a [<!ENTITY % b SYSTEM " + file + ">%b;]><a/>") == "valid");
}

TEST_CASE("properties are only broken by a malformed escape outside comments") {
  check_slips(properties, {
                            {"a=\\u00e", 1, 3, reasons::invalid_escape},
                            {"\\u=1", 1, 1, reasons::invalid_escape},
                            {"a=1 # \\u", 1, 7, reasons::invalid_escape},
                            {"a=\\\r\n#\\u", 2, 2, reasons::invalid_escape},
                            {"# \\\na=\\u", 2, 3, reasons::invalid_escape},
                          });
  check_all(properties, "valid", {"", "a=\\", " \t! \\u", "a=\\\\\n#\\u", "a=\\u00Ef\\x"});
}

TEST_CASE("a place counts characters, all kinds of line breaks, and no byte order mark") {
  CHECK(checked(json, "\xEF\xBB\xBF[\"商😀\" 1]") == place(1, 7, reasons::expected_comma));
  CHECK(checked(yaml, "\xEF\xBB\xBF😀: *a") == place(1, 4, reasons::undefined_anchor));
  CHECK(checked(yaml, "a: 1\r\nb: 2\rc: 3\nd: *e") == place(4, 4, reasons::undefined_anchor));
}

TEST_CASE("a reason is a constant, so it quotes no content") {
  auto constants = source_file("protocol/syntax/reasons.hpp");
  const std::map<syntax::format, std::string> contents = {
    {yaml, "hunter2: &hunter2 \"hunter2\"\nhunter: [*hunter2, {hunter2: !a hunter2}]"},
    {json, "{\"hunter2\": [\"hunter2\", 2]}"},
    {xml, "<hunter2 hunter2='hunter2' hunter=''>hunter2&amp;</hunter2>"},
    {properties, "hunter2=\\u0041hunter2"}};
  for (auto& [of, content] : contents) {
    std::size_t mistakes = 0;
    for (std::size_t i = 0; i < content.size(); ++i)
      for (char typo : std::string_view("2\t\n\"\\:&<\xff")) {
        auto found = verdict_of(of, std::string(content).insert(i, 1, typo));
        mistakes += !found.reason.empty();
        auto start = found.reason.substr(0, found.reason.find('\\'));
        CHECK(constants.find(start) != std::string::npos);
        CHECK(found.reason.find("hunter") == std::string_view::npos);
      }
    CHECK(mistakes > 0);
  }
}

TEST_CASE("the depth of YAML and JSON is limited") {
  CHECK(checked(yaml, repeated("[", 100) + repeated("]", 100)) == "valid");
  CHECK(checked(yaml, repeated("[", 1'000'000)) == place(1, 101, reasons::too_deep));
  CHECK(checked(yaml, repeated("- ", 101)) == place(1, 201, reasons::too_deep));
  CHECK(checked(json, repeated("[", 1000) + repeated("]", 1000)) == "valid");
  CHECK(checked(json, "[" + repeated("{},[],", 1000) + "1]") == "valid");
  CHECK(checked(json, repeated("[", 1'000'000)) == place(1, 1001, reasons::too_deep));
}

TEST_CASE("aliases are not expanded, and entities only up to a limit") {
  std::string aliases = "- &0 [a]\n";
  std::string entities = "<!DOCTYPE a [<!ENTITY e0 'a'>";
  for (int i = 1; i <= 20; ++i) {
    auto name = std::to_string(i);
    auto last = std::to_string(i - 1);
    aliases += "- &" + name + " [" + repeated("*" + last + ",", 10) + "]\n";
    entities += "<!ENTITY e" + name + " '" + repeated("&e" + last + ";", 10) + "'>";
  }
  CHECK(checked(yaml, aliases) == "valid");
  CHECK(checked(xml, entities + "]><a>&e3;</a>") == "valid");
  CHECK(checked(xml, entities + "]><a>&e20;</a>") == "unchecked");
  CHECK(checked(xml, entities + "]><a b='&e20;'/>") == "unchecked");
  CHECK(checked(xml, "<a b='" + repeated("&lt;", 100'000) + "'/>") == "valid");
}

TEST_CASE("a check gives up at the limits for declarations") {
  auto with_dtd = [](const std::string& dtd) {
    return checked(xml, "<!DOCTYPE a [" + dtd + "]><a/>");
  };
  CHECK(with_dtd(numbered("<!ENTITY e", " ''>", 200)) == "valid");
  CHECK(with_dtd(numbered("<!ENTITY e", " ''>", 201)) == "unchecked");
  CHECK(with_dtd(numbered("<!ATTLIST a b", " CDATA ''>", 201)) == "unchecked");
  CHECK(checked(yaml, "%TAG ! " + repeated("a", 1024) + "\n--- !b c") == "valid");
  CHECK(checked(yaml, "%TAG ! " + repeated("a", 1025) + "\n--- !b c") == "unchecked");
}

TEST_CASE("a check gives up at the limit for memory, and the next one starts afresh") {
  CHECK(checked(yaml, "[" + numbered("&", " ,", 250'000) + "{" + numbered("", ",", 250'001) + "}]")
        == "unchecked");
  CHECK(checked(xml, repeated("<a>", 1'000'000)) == "unchecked");
  CHECK(checked(xml, repeated("<a>", 100'000) + repeated("</a>", 100'000)) == "valid");
}

TEST_CASE("a check ends when the time is over, also inside one token") {
  auto token = repeated("a", 1 << 20);
  const std::vector<std::pair<syntax::format, std::string>> contents = {
    {yaml, token},
    {yaml, "#" + token},
    {json, '"' + token + '"'},
    {json, "1//" + token},
    {xml, "<a b='" + token + "'/>"},
    {properties, token}};
  for (auto& [of, content] : contents) {
    CHECK(checked(of, content) == "valid");
    for (int last : {1, 3}) {
      int polls = 0;
      CHECK(described(syntax::check(of, content, [&] { return ++polls >= last; })) == "unchecked");
      CHECK(polls == last);
    }
  }
}
