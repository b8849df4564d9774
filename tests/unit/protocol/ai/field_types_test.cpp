#include "protocol/ai/field_types.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("declared types");

using namespace nacre;

namespace {

ai::typed_json as_card(std::string_view json) {
  return ai::with_declared_types(json_document(json, json_numbers::exact).root(), ai::card_type,
                                 "card");
}

} // namespace

TEST_CASE("scalars get their declared type and keep their spelling, and null is omitted") {
  auto x = as_card(R"({"version":1.10,"skills":[{"id":1,"tags":[true]}],"iconUrl":null,)"
                   R"("capabilities":{"streaming":"true"},"other":{"id":1e400}})");
  CHECK_FALSE(static_cast<bool>(x.wrong));
  CHECK(x.text
        == R"({"version":"1.10","skills":[{"id":"1","tags":["true"]}],)"
           R"("capabilities":{"streaming":true},"other":{"id":1e400}})");
}

TEST_CASE("values of another shape are left out, and the first one is named") {
  auto x = as_card(R"({"skills":[{"id":"a","examples":"one"},7],"provider":"me"})");
  CHECK(x.wrong.text == "`card.skills[].examples` must be a list");
  CHECK(x.text == R"({"skills":[{"id":"a"}]})");
}

TEST_SUITE_END();
