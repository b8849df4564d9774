#include "cli/access/permission_text.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("cli");

using namespace nacre::cli;

TEST_CASE("permissions are described in words") {
  CHECK(permission_text("*", "rw") == "read and change everything");
  CHECK(permission_text("production:*:*", "r") == "read everything in the namespace production");
  CHECK(permission_text(":*:*", "w") == "change everything in the namespace public");
  CHECK(permission_text("*:G:naming/*", "r")
        == "read all services of the group G in all namespaces");
  CHECK(permission_text("n1:*:config/app.yaml", "rw")
        == "read and change the configuration app.yaml in the namespace n1");
}

TEST_CASE("permissions in another form are shown as they are") {
  CHECK(permission_text("console/namespaces", "r") == "read console/namespaces");
  CHECK(permission_text("n1:naming/*", "r") == "read n1:naming/*");
  CHECK(permission_text("n1:*:other/x", "w") == "change n1:*:other/x");
}

TEST_SUITE_END();
