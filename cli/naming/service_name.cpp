#include "cli/naming/service_name.hpp"

#include <string_view>

#include "cli/text_table.hpp"

namespace nacre::cli {

std::string service_name(const json_value& x) {
  auto name = cell(x["service"]);
  constexpr std::string_view default_prefix = "DEFAULT_GROUP@@";
  if (name.starts_with(default_prefix))
    name.erase(0, default_prefix.size());
  auto ns = cell(x["namespaceId"]);
  return ns == "public" ? name : ns + ": " + name;
}

} // namespace nacre::cli
