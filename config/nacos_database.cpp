#include "config/nacos_database.hpp"

#include <vector>

#include "config/join_list.hpp"
#include "config/key_names.hpp"
#include "config/load_options.hpp"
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

} // namespace

std::string database_settings(const placeholder_lookup& settings, bool is_standalone) {
  std::vector<std::string> names;
  auto add = [&](const std::string& key) {
    if (auto value = value_of(key, settings); !value.empty())
      names.push_back(value_of(spaced_variable(key), settings) == value ? spaced_variable(key)
                                                                        : key);
  };
  for (const auto* key : {"nacos.plugin.datasource-dialect.type", "spring.sql.init.platform",
                          "spring.datasource.platform"}) {
    auto kind = canonical_key(value_of(key, settings));
    if (names.empty() && (kind == "derby" || kind == "embedded"))
      return {};
    add(key);
  }
  // A cluster of Nacos uses MySQL by default.
  if (!is_standalone && value_of("EMBEDDED_STORAGE", settings) != "embedded")
    for (const auto* name :
         {"nacos.plugin.datasource.db.url.0", "db.url.0", "MYSQL_SERVICE_DB_NAME"})
      add(name);
  return join_list(names, ", ");
}

std::string remedy_for_database(const std::string& settings) {
  return "give it a dump of that database, or your project's SQL file, in "
         + std::string(runs_in_image() ? "/docker-entrypoint-initdb.d" : "nacre.import.initial")
         + ". Only for a test, start empty by removing " + settings;
}

} // namespace nacre
