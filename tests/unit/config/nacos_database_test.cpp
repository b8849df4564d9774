#include "config/nacos_database.hpp"

#include "tests/kit/load_config.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("database of Nacos");

using namespace nacre;
using namespace nacre::test;

namespace {

struct loaded_in_folder : in_folder {
  /// The settings that name a database, or an empty text.
  std::string named(std::string_view text, const environment& variables = {}) const {
    return load_text(text, variables).values.database_settings;
  }
};

} // namespace

TEST_CASE_FIXTURE(loaded_in_folder, "a database is named by the settings that the user has set") {
  for (std::string key : {"spring.datasource.platform", "spring.sql.init.platform",
                          "nacos.plugin.datasource-dialect.type"}) {
    CHECK(named(key + "=mysql") == key);
    CHECK(named(key + "=postgresql") == key);
  }
  for (std::string name : {"SPRING_DATASOURCE_PLATFORM", "NACOS_PLUGIN_DATASOURCE_DIALECT_TYPE"})
    CHECK(named("", {{name, "mysql"}}) == name);
  CHECK(named("spring.sql.init.platform=mysql", {{"MYSQL_SERVICE_DB_NAME", "nacos"}})
        == "spring.sql.init.platform, MYSQL_SERVICE_DB_NAME");
}

TEST_CASE_FIXTURE(loaded_in_folder, "the settings of Nacos' container image may name no database") {
  for (std::string image :
       {"spring.sql.init.platform=${SPRING_DATASOURCE_PLATFORM:}",
        "spring.datasource.platform=${SPRING_DATASOURCE_PLATFORM:\"\"}",
        "nacos.plugin.datasource-dialect.type=${SPRING_DATASOURCE_PLATFORM:}"}) {
    CHECK(named(image) == "");
    CHECK(named(image, {{"SPRING_DATASOURCE_PLATFORM", "mysql"}})
            .contains("SPRING_DATASOURCE_PLATFORM"));
  }
  CHECK(named("spring.datasource.platform=${UNKNOWN}") == "");
}

TEST_CASE_FIXTURE(loaded_in_folder, "the embedded storage of Nacos is no database") {
  for (std::string kind : {"derby", "Derby", "embedded", "EMBEDDED"}) {
    CHECK(named("", {{"SPRING_DATASOURCE_PLATFORM", kind}}) == "");
    CHECK(named("db.url.0=jdbc:mysql://db/nacos\nspring.sql.init.platform=" + kind) == "");
  }
}

TEST_CASE_FIXTURE(loaded_in_folder, "the type of database of Nacos 3.3 wins over the older keys") {
  const std::string type = "nacos.plugin.datasource-dialect.type=";
  CHECK(named(type + "derby\nspring.sql.init.platform=mysql") == "");
  CHECK(named(type + "mysql\nspring.sql.init.platform=derby") != "");
  CHECK(named(type + "\nspring.sql.init.platform=mysql") == "spring.sql.init.platform");
}

TEST_CASE_FIXTURE(loaded_in_folder, "a cluster of Nacos uses MySQL if it is configured") {
  environment manifest{{"MYSQL_SERVICE_DB_NAME", "nacos"}};
  CHECK(named("", manifest) == "MYSQL_SERVICE_DB_NAME");
  for (std::string key : {"db.url.0", "nacos.plugin.datasource.db.url.0"}) {
    CHECK(named(key + "=jdbc:mysql://${HOST:db}/nacos") == key);
    CHECK(named(key + "=jdbc:mysql://${MYSQL_SERVICE_HOST}/nacos") == "");
    CHECK(named(key + "=jdbc:mysql://db/nacos", {{"MODE", "standalone"}}) == "");
  }
  // Kubernetes sets this variable if there is a service called mysql.
  CHECK(named("", {{"MYSQL_SERVICE_HOST", "10.0.0.1"}}) == "");
  manifest["EMBEDDED_STORAGE"] = "embedded";
  CHECK(named("", manifest) == "");
  manifest = {{"MYSQL_SERVICE_DB_NAME", "nacos"}, {"MODE", "standalone"}};
  CHECK(named("", manifest) == "");
}

TEST_SUITE_END();
