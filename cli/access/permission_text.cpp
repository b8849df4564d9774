#include "cli/access/permission_text.hpp"

#include <tuple>

#include "config/config_error.hpp"

namespace nacre::cli {

namespace {

/// The last part of a resource: `*`, `naming/shop` or `config/*`. Empty if it is something else.
std::string objects_text(std::string_view part) {
  if (part == "*")
    return "everything";
  for (auto& [prefix, one, all] :
       {std::tuple("naming/", "the service ", "all services"),
        std::tuple("config/", "the configuration ", "all configurations")})
    if (part.starts_with(prefix)) {
      part.remove_prefix(std::string_view(prefix).size());
      return part == "*" ? all : one + printable(part);
    }
  return {};
}

/// What a resource stands for. Those that have another form are shown as they are.
std::string resource_text(std::string_view resource) {
  if (resource == "*" || resource == "*:*:*")
    return "everything";
  auto first = resource.find(':');
  auto last = resource.rfind(':');
  if (first == last)
    return printable(resource);
  auto text = objects_text(resource.substr(last + 1));
  if (text.empty())
    return printable(resource);
  if (auto group = resource.substr(first + 1, last - first - 1); group != "*")
    text += " of the group " + printable(group);
  auto space = resource.substr(0, first);
  return text
         + (space == "*" ? " in all namespaces"
                         : " in the namespace " + (space.empty() ? "public" : printable(space)));
}

} // namespace

std::string permission_text(std::string_view resource, std::string_view action) {
  auto verb = action == "r" ? "read " : action == "w" ? "change " : "read and change ";
  return verb + resource_text(resource);
}

} // namespace nacre::cli
