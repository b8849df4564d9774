#include "protocol/identity/ldap_text.hpp"

#include <algorithm>
#include <initializer_list>
#include <utility>

#include "protocol/text/letters.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Both standards allow `\` and two hexadecimal digits for any byte.
std::string with_ldap_escapes(std::string_view value, std::string_view special) {
  constexpr std::string_view hex_digits = "0123456789abcdef";
  std::string result;
  for (char c : value) {
    auto byte = static_cast<unsigned char>(c);
    if (byte < ' ' || special.contains(c))
      result.append({'\\', hex_digits[byte / 16], hex_digits[byte % 16]});
    else
      result += c;
  }
  return result;
}

/// Reads the pattern only once, so that a value can't contain another placeholder.
std::string
filled_ldap_pattern(std::string_view pattern,
                    std::initializer_list<std::pair<std::string_view, std::string>> values) {
  std::string result;
  while (!pattern.empty()) {
    auto* found =
      std::ranges::find_if(values, [&](auto& x) { return pattern.starts_with(x.first); });
    bool is_placeholder = found != values.end();
    result += is_placeholder ? std::string_view(found->second) : pattern.substr(0, 1);
    pattern.remove_prefix(is_placeholder ? found->first.size() : 1);
  }
  return result;
}

} // namespace

std::string escaped_for_filter(std::string_view value) { return with_ldap_escapes(value, "*()\\"); }

std::string escaped_for_dn(std::string_view value) {
  return with_ldap_escapes(value, "\"+,;<>\\=# ");
}

bool is_possible_ldap_password(std::string_view password) {
  constexpr std::size_t bytes_max = 1'024;
  return !is_blank(password) && password.size() <= bytes_max && !password.contains('\0');
}

bool is_distinguished_name(std::string_view name) {
  auto equals = name.find('=');
  return equals != name.npos && name.find(',', equals) != name.npos;
}

std::string ldap_name_key(std::string_view name) {
  if (!is_distinguished_name(name))
    return folded_case(name);
  std::string key;
  std::string part;
  for (std::size_t i = 0; i <= name.size(); ++i) {
    if (i == name.size() || name[i] == ',' || name[i] == '=' || name[i] == '+') {
      key.append(escaped_for_dn(folded_case(trim(part)))).append(name.substr(i, 1));
      part.clear();
    } else if (name[i] != '\\' || i + 1 == name.size()) {
      part += name[i];
    } else if (auto byte = url_decoded('%' + std::string(name.substr(i + 1, 2)));
               byte && byte->size() == 1) {
      part += *byte;
      i += 2;
    } else {
      part += name[++i];
    }
  }
  return key;
}

std::optional<std::string> login_from_pattern(const ldap_options& opts, std::string_view name) {
  if (!opts.has_login_pattern())
    return std::nullopt;
  return filled_ldap_pattern(
    opts.user_dn, {{"{0}", opts.has_dn_pattern() ? escaped_for_dn(name) : std::string(name)}});
}

std::string user_filter(const ldap_options& opts, std::string_view name) {
  return '(' + opts.user_attribute() + '=' + escaped_for_filter(name) + ')';
}

std::string group_filter(const ldap_options& opts, std::string_view dn,
                         const std::vector<std::string>& names) {
  auto filter_for = [&](std::string_view name) {
    return filled_ldap_pattern(
      opts.group_filter, {{"{dn}", escaped_for_filter(dn)}, {"{name}", escaped_for_filter(name)}});
  };
  if (names.size() == 1)
    return filter_for(names.front());
  std::string any = "(|";
  for (auto& name : names)
    any += opts.group_filter.starts_with('(') ? filter_for(name) : '(' + filter_for(name) + ')';
  return any + ')';
}

std::string namesake_filter(const ldap_options& opts, std::span<const std::string> names) {
  std::string any;
  for (auto& name : names) {
    any += "(cn=" + escaped_for_filter(name) + ')';
    // `ldap_name_key` may treat two letters as equal that the server distinguishes.
    if (auto key = ldap_name_key(name); key != name)
      any += "(cn=" + escaped_for_filter(key) + ')';
  }
  std::string is_group = "(objectClass=group)(objectClass=groupOfNames)(objectClass=posixGroup)"
                         "(objectClass=groupOfUniqueNames)(objectClass=groupOfMembers)";
  // An entry also counts as a group if it has one of the filter's member attributes.
  for (auto item : split(opts.group_filter, '('))
    if (item.contains('{'))
      is_group.append("(").append(item.substr(0, item.find_first_of(":=~<>"))).append("=*)");
  return "(&(|" + any + ")(|" + is_group + "))";
}

bool is_class_of_people(std::string_view object_class) {
  constexpr std::string_view all[] = {"person", "account", "posixAccount"};
  return std::ranges::any_of(all, [&](auto x) { return equals_ignore_case(x, object_class); });
}

std::vector<std::string> stored_names(const ldap_options& opts, std::string_view typed,
                                      std::string_view dn, std::vector<std::string> stored) {
  auto is_typed = [wanted = folded_case(typed)](auto& x) { return folded_case(x) == wanted; };
  if (std::ranges::none_of(stored, is_typed))
    return {};
  // The name in the distinguished name is the one that the directory itself uses.
  std::ranges::sort(stored);
  std::ranges::stable_partition(stored, [&, key = ldap_name_key(dn)](auto& x) {
    return key.starts_with(ldap_name_key(opts.user_attribute() + '=' + escaped_for_dn(x) + ','));
  });
  if (!opts.case_sensitive)
    for (auto& name : stored)
      for (char& c : name)
        c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return stored;
}

} // namespace nacre
