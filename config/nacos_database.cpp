#include "config/nacos_database.hpp"

#include "config/visible_text.hpp"

namespace nacre {

namespace {

/// The value of a key or variable, or an empty text. Its placeholders may be unknown, as a node can
/// start without it.
std::string value_of(std::string_view name, const placeholder_lookup& settings) {
  try {
    auto text = resolve_placeholders("${" + std::string(name) + ":}", settings);
    std::string_view value = trimmed(text);
    return value == R"("")" ? ""
                            : std::string(value); // a default in files of some container images
  } catch (const placeholder_error&) {
    return {};
  }
}

/// The kind of database that Nacos uses with these settings. Empty: files in its own folder.
std::string database_kind(const placeholder_lookup& settings, bool is_standalone) {
  for (auto* key : {"spring.sql.init.platform", "spring.datasource.platform"})
    if (auto kind = value_of(key, settings); !kind.empty())
      return kind == "derby" ? "" : kind;
  // A cluster of Nacos uses MySQL by default.
  if (!is_standalone && value_of("EMBEDDED_STORAGE", settings) != "embedded")
    for (auto* name : {"db.url.0", "MYSQL_SERVICE_DB_NAME"})
      if (!value_of(name, settings).empty())
        return "mysql";
  return {};
}

} // namespace

std::string database_warning(const placeholder_lookup& settings, bool is_standalone) {
  auto kind = database_kind(settings, is_standalone);
  if (kind.empty())
    return {};
  return std::string("Nacos keeps your configurations in ")
         + (kind == "mysql" ? "MySQL" : "a database")
         + ", which nacre doesn't read. Load a dump or your project's SQL file with nacre import "
           "FILE, and remove the settings of the database";
}

} // namespace nacre
