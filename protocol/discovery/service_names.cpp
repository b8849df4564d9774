#include "protocol/discovery/service_names.hpp"

#include <algorithm>

#include "config/host_name.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

std::string with_hyphens(std::string_view text) {
  std::string result(text);
  std::ranges::replace(result, '_', '-');
  return result;
}

std::optional<std::string> host_name_of(const service_key_view& service) {
  auto name = with_hyphens(service.name) + '.' + with_hyphens(service.group) + '.'
              + with_hyphens(service.namespace_id);
  if (!is_host_name(name) || service.namespace_id.contains('.'))
    return std::nullopt;
  return name;
}

std::string name_key(std::string_view name) {
  std::string key;
  key.reserve(name.size());
  for (auto dot = name.rfind('.'); dot != name.npos; dot = name.rfind('.')) {
    key.append(name.substr(dot + 1)) += '.';
    name = name.substr(0, dot);
  }
  key += name;
  for (char& c : key)
    c = c == '_' ? '-' : ascii_lower(c);
  return key;
}

std::string_view without_suffix(std::string_view name, std::string_view suffix) {
  name.remove_suffix(name.ends_with('.') ? 1 : 0);
  if (name.size() <= suffix.size())
    return name;
  auto dot = name.size() - suffix.size() - 1;
  bool has_it = name[dot] == '.' && equals_ignore_case(name.substr(dot + 1), suffix);
  return has_it ? name.substr(0, dot) : name;
}

} // namespace nacre
