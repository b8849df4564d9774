#include "tests/kit/has.hpp"
#include "tests/kit/node_with_users.hpp"

#include <doctest/doctest.h>

#include <string>

TEST_SUITE_BEGIN("me");

using namespace nacre;
using namespace nacre::test;

namespace {

const std::string path = "/nacre/admin/me";

} // namespace

TEST_CASE("users see their permissions") {
  node_with_users node({{"nacos", {}}, {"ann", {{"mine:*:*", "r"}, {"public:G:*", "rw"}}}});
  CHECK(has(node.read_as("ann", path),
            R"({"authentication":true,"user":"ann","admin":false,"permissions":[)"
            R"({"resource":"mine:*:*","action":"r"},{"resource":"public:G:*","action":"rw"}],)"
            R"("asciiNames":true,"self":"10.1.1.1:8848","version":")"));
  CHECK(has(node.read_as("nacos", path), R"("user":"nacos","admin":true,"permissions":[],)"));
}

TEST_CASE("a missing, invalid or expired login is no error, but shows no user") {
  node_with_users node(users{{"nacos", {}}});
  const std::string nobody =
    R"({"authentication":true,"user":null,"admin":false,"permissions":[],)";
  CHECK(has(node.done(http_method::get, path), nobody));
  CHECK(has(node.done(http_method::get, path + "?accessToken=invalid"), nobody));
  auto expired = token_of("nacos", node.context->clock.wall(), -10);
  CHECK(has(node.done(http_method::get, path + "?accessToken=" + expired), nobody));
  CHECK(has(node.read_as("deleted", path), nobody));
  CHECK(has(node.done(http_method::get, path + "?username=nacos&password=wrong"), nobody));
}

TEST_CASE("a password is checked before the answer") {
  http_node node(with_access({}));
  node.context->access.first_admin_code.set("code");
  node.advance(1s); // until then, the node doesn't know its users
  CHECK(has(node.done(http_method::get, path), R"("hasAdmin":false})"));
  node.done(http_method::post, "/nacos/v1/auth/users/admin?code=code&password=first");
  node.advance(2s);
  auto text = node.done(http_method::get, path + "?username=nacos&password=first");
  CHECK(has(text, R"("user":"nacos","admin":true,)"));
  CHECK(has(text, R"("hasAdmin":true})"));
}

TEST_CASE("without authentication, everybody may do everything") {
  http_node node;
  CHECK(
    has(node.done(http_method::get, path), R"({"authentication":false,"user":null,"admin":true,)"));
}

TEST_SUITE_END();
