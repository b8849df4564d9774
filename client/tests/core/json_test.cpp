#include <doctest/doctest.h>

#include "protocol/text/json_reader.hpp"

TEST_SUITE_BEGIN("JSON reader");

using namespace nacre;

TEST_CASE("members and elements are found after nested ones") {
  json_document x(R"({"a":{"b":[1,[2,{}],"c"],"c":null},"c":[[],{"c":"inner"},"last"],"":true})");
  CHECK(x.root().size() == 3);
  CHECK(x.root()["a"]["c"].is_null());
  CHECK(x.root()[""].boolean() == true);
  CHECK(!x.root()["b"]);
  CHECK(!x.root()["c"]["c"]);
  CHECK(x.root().members().at(1).first == "c");
  CHECK(x.root().elements().empty());
  auto elements = x.root()["c"].elements();
  REQUIRE(elements.size() == 3);
  CHECK(elements[0].is_array());
  CHECK(elements[1]["c"].text() == "inner");
  CHECK(elements[2].text() == "last");
}

TEST_CASE("scalars keep their value as text") {
  json_document x(R"([-9007199254740993,18446744073709551615,1.5,false,"\u00e9\u0000","",null])");
  std::string all;
  for (auto& one : x.root().elements())
    all += one.scalar_text().value_or("none") + ' ';
  using namespace std::string_literals;
  CHECK(all == "-9007199254740993 18446744073709551615 1.5 false é\0  none "s);
  CHECK(x.root().elements().at(2).number() == 1.5);
}

TEST_CASE("an invalid document has no root") {
  for (const auto* text : {"", "{\"a\":", "[1] 2", "\"\xff\""}) {
    json_document x(text);
    CHECK(!x.root());
    CHECK(!x.error().empty());
  }
}

TEST_CASE("deep nesting doesn't exhaust the stack") {
  json_document x(std::string(1'000'000, '[') + std::string(1'000'000, ']'));
  CHECK(x.root().size() == 1);
}
