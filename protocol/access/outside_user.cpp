#include "protocol/access/outside_user.hpp"

#include <algorithm>

#include "protocol/access/crypto.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

// After the name, each line of an identity is a group, unless it starts with one of these. No name
// contains a tab.
constexpr std::string_view account_mark = "\t#";
constexpr std::string_view name_mark = "\t=";
constexpr std::string_view dn_mark = "\t@";

constexpr std::size_t source_chars = 6;
constexpr std::size_t id_chars = 22;
constexpr std::size_t other_names_max = 8;

void keep_valid_names(std::vector<std::string>& names) {
  std::erase_if(names, [](auto& x) { return !is_valid_outside_name(x); });
  std::ranges::sort(names);
  names.erase(std::unique(names.begin(), names.end()), names.end());
}

} // namespace

std::string account_of(std::string_view source, std::string_view id) {
  return to_base64url(sha256_of(source)).substr(0, source_chars)
         + to_base64url(sha256_of(id)).substr(0, id_chars);
}

bool are_comparable(std::string_view account, std::string_view other) {
  return !account.empty() && account.substr(0, source_chars) == other.substr(0, source_chars);
}

std::string account_in(std::string_view name) {
  auto mark = name.rfind('#');
  bool fits = mark != name.npos && name.size() - mark - 1 == source_chars + id_chars;
  return fits ? std::string(name.substr(mark + 1)) : "";
}

std::string label_of(const outside_user& x) {
  auto suffix = name_with_account({}, x.account);
  return x.name.ends_with(suffix) ? x.name.substr(0, x.name.size() - suffix.size()) : x.name;
}

bool is_bare_label(const access_state& state, std::string_view name) {
  auto link = state.accounts.find(name);
  return name.starts_with(oidc_prefix) && account_in(name).empty()
         && (link == state.accounts.end() || is_unlinked(link->second));
}

bool is_valid_outside_name(std::string_view name) {
  return !is_blank(name) && name.size() <= outside_name_bytes_max && is_valid_utf8(name)
         && std::ranges::none_of(name, [](unsigned char x) { return x < ' ' || x == 0x7F; });
}

bool has_outside_prefix(std::string_view name) {
  return is_outside_person(name) || name.starts_with(group_prefix);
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

std::string make_identity(outside_user x,
                          const std::function<bool(const std::string& group)>& gives_permissions) {
  auto text = x.name + '\n';
  if (!x.account.empty())
    text.append(account_mark).append(x.account).append("\n");
  keep_valid_names(x.other_names);
  x.other_names.resize(std::min(x.other_names.size(), other_names_max));
  for (auto& name : x.other_names)
    text.append(name_mark).append(name).append("\n");
  keep_valid_names(x.groups);
  keep_valid_names(x.group_dns);
  auto bytes_max = text.size() + group_bytes_per_user_max;
  auto add = [&](const std::vector<std::string>& groups, std::string_view mark, bool important) {
    for (auto& group : groups)
      if (text.size() + mark.size() + group.size() < bytes_max
          && gives_permissions(group) == important)
        text.append(mark).append(group).append("\n");
  };
  for (bool important : {true, false}) {
    add(x.groups, {}, important);
    add(x.group_dns, dn_mark, important);
  }
  return text;
}

outside_user read_identity(std::string_view identity) {
  outside_user x;
  for (auto line : split(identity, '\n'))
    if (x.name.empty())
      x.name = line;
    else if (line.starts_with(account_mark))
      x.account = line.substr(account_mark.size());
    else if (line.starts_with(name_mark))
      x.other_names.emplace_back(line.substr(name_mark.size()));
    else if (line.starts_with(dn_mark))
      x.group_dns.emplace_back(line.substr(dn_mark.size()));
    else if (!line.empty() && !line.starts_with('\t'))
      x.groups.emplace_back(line);
  return x;
}

} // namespace nacre
