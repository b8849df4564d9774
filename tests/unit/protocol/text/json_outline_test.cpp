#include "protocol/text/json_outline.hpp"

#include <doctest/doctest.h>

#include <string>

#include "protocol/text/text.hpp"

TEST_SUITE_BEGIN("JSON outline");

using namespace nacre;

TEST_CASE("values are counted, but not keys or what is inside of strings") {
  CHECK(count_json_values("") == 0);
  CHECK(count_json_values(R"({"a" : [1, -0, true], "b": {}})") == 6);
  CHECK(count_json_values(R"({"content":"1,2,[3],\"4\",{}"})") == 2);
  CHECK(count_json_values(R"(["\\", 1, "\\\"", 2])") == 5);
}

TEST_CASE("invalid JSON can't hide its values") {
  CHECK(count_json_values("-0 -0 -0") == 3);
  CHECK(count_json_values("-0]-0:-0") == 3);
  CHECK(count_json_values(R"(:::"a"::::1)") == 1);
  CHECK(count_json_values(R"([[[["open)") == 5);
}

TEST_CASE("an object is found only as a member of the outermost one") {
  CHECK(json_object_in(R"({"x":{"headers":{"a":1}},"headers" : {"b":"}"},"y":{}})", "headers")
        == R"({"b":"}"})");
  CHECK(json_object_in(R"({"content":"\"headers\":{}"})", "headers").empty());
  CHECK(json_object_in(R"({"x":"headers","y":{}})", "headers").empty());
  CHECK(json_object_in(R"({"headers":[{}]})", "headers").empty());
  CHECK(json_object_in(R"({"headers":{"a":")", "headers").empty());
}

TEST_CASE("a text with too many separators keeps its rest in the last part") {
  auto text = std::string(split_parts_max + 1, ',') + 'x';
  auto parts = split(text, ',');
  CHECK(parts.size() == split_parts_max);
  CHECK(parts.back() == ",,x");
}
