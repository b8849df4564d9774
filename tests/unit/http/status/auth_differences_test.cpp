#include "http/status/auth_differences.hpp"

#include <doctest/doctest.h>

using namespace nacre;

TEST_CASE("a node isn't called open because an older one with equal switches reports less") {
  json_document older(R"({"auth":{"enabled":true,"console.enabled":false}})");
  json_document newer(
    R"({"auth":{"enabled":true,"console.enabled":false,"loginRequired":{"console":false}}})");
  CHECK(auth_differences({{"a:1", older.root()}, {"b:1", newer.root()}}).empty());
  json_document open(R"({"auth":{"enabled":false,"loginRequired":{"client":false}}})");
  CHECK(auth_differences({{"a:1", older.root()}, {"b:1", open.root()}}).at(0).is_error);
}
