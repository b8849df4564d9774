#include "protocol/access/outside_user.hpp"

#include <algorithm>

#include "protocol/text/text.hpp"

namespace nacre {

bool is_valid_outside_name(std::string_view name) {
  return !is_blank(name) && name.size() <= outside_name_bytes_max && is_valid_utf8(name)
         && std::none_of(name.begin(), name.end(),
                         [](unsigned char x) { return x < ' ' || x == 0x7F; });
}

bool has_outside_prefix(std::string_view name) {
  return name.starts_with(ldap_prefix) || name.starts_with(oidc_prefix)
         || name.starts_with(group_prefix);
}

std::string name_from_nacos(std::string name) {
  constexpr std::string_view nacos_prefix = "LDAP_";
  if (name.starts_with(nacos_prefix))
    name.replace(0, nacos_prefix.size(), ldap_prefix);
  return name;
}

bool is_outside_entry(const access_state& state, std::string_view name) {
  auto found = state.users.find(name);
  return found != state.users.end() && found->second.password_hash.empty()
         && has_outside_prefix(name);
}

std::string make_identity(outside_user x, const access_state& state,
                          const std::vector<std::string>& admin_groups) {
  auto& groups = x.groups;
  std::erase_if(groups, [](auto& group) { return !is_valid_outside_name(group); });
  std::sort(groups.begin(), groups.end());
  groups.erase(std::unique(groups.begin(), groups.end()), groups.end());
  std::stable_partition(groups.begin(), groups.end(), [&](auto& group) {
    return std::find(admin_groups.begin(), admin_groups.end(), group) != admin_groups.end()
           || is_outside_entry(state, std::string(group_prefix) + group);
  });
  std::string lines;
  for (auto& group : groups)
    if (lines.size() + group.size() < group_bytes_per_user_max)
      lines.append(group).append("\n");
  return x.name + '\n' + lines;
}

outside_user read_identity(std::string_view identity) {
  outside_user x;
  for (auto line : split(identity, '\n'))
    if (x.name.empty())
      x.name = line;
    else if (!line.empty())
      x.groups.emplace_back(line);
  return x;
}

} // namespace nacre
