#include "tests/kit/node_with_users.hpp"

#include <doctest/doctest.h>

#include <string>
#include <utility>

TEST_SUITE_BEGIN("use of limits");

using namespace nacre;
using namespace nacre::test;

TEST_CASE("the limits name the largest service that the caller may read") {
  node_with_users node({{"nacos", {}}, {"ann", {{"public:DEFAULT_GROUP:naming/s*", "r"}}}});
  for (auto [name, count] : {std::pair("small", 1), {"shop", 2}, {"cart", 3}})
    for (int i = 1; i <= count; ++i)
      node.register_instance(name, "10.0.0." + std::to_string(i));
  node.settle();
  CHECK(node.read_as("nacos", "/nacre/admin/limits").contains(R"(@@cart","use":3)"));
  auto own = node.read_as("ann", "/nacre/admin/limits");
  CHECK(own.contains(R"(@@shop","use":2)"));
  CHECK_FALSE(own.contains("cart"));
}

TEST_SUITE_END();
