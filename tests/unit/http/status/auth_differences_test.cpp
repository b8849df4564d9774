#include "http/status/auth_differences.hpp"

#include <doctest/doctest.h>

using namespace nacre;

TEST_CASE("a node is only called open if another one requires a login for the same API") {
  json_document closed(R"({"auth":{"enabled":true,"loginRequired":{"client":true}}})");
  json_document open(R"({"auth":{"enabled":false,"loginRequired":{"client":false}}})");
  CHECK(auth_differences({{"a:1", open.root()}, {"b:1", open.root()}}).empty());
  auto found = auth_differences({{"a:1", closed.root()}, {"b:1", open.root()}});
  REQUIRE(found.size() == 1);
  CHECK(found[0].is_error);
  CHECK(found[0].node == "b:1");
}
