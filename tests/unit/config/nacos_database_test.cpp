#include "config/nacos_database.hpp"

#include "tests/kit/load_config.hpp"

#include <doctest/doctest.h>

#include <algorithm>

TEST_SUITE_BEGIN("database of Nacos");

using namespace nacre;
using namespace nacre::test;

namespace {

struct loaded_in_folder : in_folder {
  /// The warning about the database, or an empty text.
  std::string warning(std::string_view text, const environment& variables = {}) const {
    auto lines = load_text(text, variables).warnings;
    auto found = std::find_if(lines.begin(), lines.end(), [](const std::string& line) {
      return line.starts_with("Nacos keeps your configurations in ");
    });
    return found == lines.end() ? "" : *found;
  }
};

} // namespace

TEST_CASE_FIXTURE(loaded_in_folder,
                  "a warning says how configurations get here from the database of Nacos") {
  auto text = warning("spring.datasource.platform=mysql");
  CHECK(text.find("in MySQL, which nacre doesn't read") != text.npos);
  CHECK(text.find("nacre import FILE") != text.npos);
  CHECK(warning("spring.sql.init.platform=postgresql").find("a database") != text.npos);
  CHECK(!warning("", {{"SPRING_DATASOURCE_PLATFORM", "mysql"}}).empty());
}

TEST_CASE_FIXTURE(loaded_in_folder, "the settings of Nacos' container image may name no database") {
  for (std::string image : {"spring.sql.init.platform=${SPRING_DATASOURCE_PLATFORM:}",
                            "spring.datasource.platform=${SPRING_DATASOURCE_PLATFORM:\"\"}"}) {
    CHECK(warning(image) == "");
    CHECK(!warning(image, {{"SPRING_DATASOURCE_PLATFORM", "mysql"}}).empty());
  }
  CHECK(warning("spring.datasource.platform=derby") == "");
  CHECK(warning("spring.datasource.platform=${UNKNOWN}") == "");
}

TEST_CASE_FIXTURE(loaded_in_folder, "a cluster of Nacos uses MySQL if it is configured") {
  environment manifest{{"MYSQL_SERVICE_DB_NAME", "nacos"}};
  CHECK(!warning("", manifest).empty());
  CHECK(!warning("db.url.0=jdbc:mysql://${HOST:db}/nacos").empty());
  CHECK(warning("db.url.0=jdbc:mysql://${MYSQL_SERVICE_HOST}/nacos") == "");
  // Kubernetes sets this variable if there is a service called mysql.
  CHECK(warning("", {{"MYSQL_SERVICE_HOST", "10.0.0.1"}}) == "");
  manifest["EMBEDDED_STORAGE"] = "embedded";
  CHECK(warning("", manifest) == "");
  manifest = {{"MYSQL_SERVICE_DB_NAME", "nacos"}, {"MODE", "standalone"}};
  CHECK(warning("", manifest) == "");
}

TEST_SUITE_END();
