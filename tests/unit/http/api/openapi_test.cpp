#include "http/openapi/descriptions.hpp"
#include "http/openapi/document.hpp"
#include "protocol/text/json_reader.hpp"
#include "tests/kit/http_api.hpp"

#include <set>

TEST_SUITE_BEGIN("OpenAPI document");

using namespace nacre;
using namespace nacre::test;

TEST_CASE("each route has one description, with an id of its own and explained parameters") {
  auto& all = openapi::descriptions::get();
  std::set<std::string> ids;
  for (auto& row : all_calls()) {
    CAPTURE(row.path);
    REQUIRE(all.find(row));
    CHECK(ids.insert(all.find(row)->id).second);
    std::set<std::string> names;
    for (auto& x : all.parameters_of(row)) {
      auto& schema = *x.schema;
      CAPTURE(x.name);
      CHECK(names.insert(x.name + ' ' + schema["in"].text()).second);
      CHECK_FALSE(schema["type"].text().empty());
      CHECK_FALSE(schema["description"].text().empty());
    }
  }
  CHECK_MESSAGE(all.size() == ids.size(), "a description has no route");
}

TEST_CASE("the document has the given calls, below the context path") {
  json_answer document(openapi::document(console_calls(), "/", "/x"));
  auto paths = document.root()["paths"];
  CHECK(paths["/x/v3/auth/user/login"]["post"]["operationId"].string() == "loginV3");
  CHECK(paths["/nacre/admin/actors"]["get"]["summary"].string() == "Actors of this node");
  CHECK_FALSE(paths["/x/v1/ns/instance"].is_object());
}

TEST_CASE("values keep their types, and a repeated key is a mistake") {
  json_writer out;
  openapi::tree::parse(R"({b: [1, "1", 10.0.0.1, true, "true", null, "", {}], $ref: A})")
    .write(out);
  CHECK(out.take()
        == R"({"b":[1,"1","10.0.0.1",true,"true",null,"",{}],"$ref":"#/components/schemas/A"})");
  CHECK_THROWS(openapi::tree::parse("{a: 1, a: 2}"));
}

TEST_CASE("tests learn which parameters a handler looks for") {
  static std::set<std::string> keys;
  auto before = std::exchange(parameters::on_read,
                              [](const api_call&, std::string_view key) { keys.emplace(key); });
  http_node().get("/nacre/admin/actors");
  parameters::on_read = before;
  CHECK((before != nullptr));
  CHECK(keys == std::set<std::string>{"kind", "key", "parent", "offset", "limit"});
}

TEST_SUITE_END();
