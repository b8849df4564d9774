#include "protocol/identity/ldap_text.hpp"

#include <algorithm>
#include <initializer_list>
#include <utility>

#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Both standards allow `\` and two hexadecimal digits for any byte.
std::string with_ldap_escapes(std::string_view value, std::string_view special) {
  constexpr std::string_view hex_digits = "0123456789abcdef";
  std::string result;
  for (char c : value) {
    auto byte = static_cast<unsigned char>(c);
    if (byte < ' ' || special.find(c) != special.npos)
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
    auto* found = std::find_if(values.begin(), values.end(),
                               [&](auto& x) { return pattern.starts_with(x.first); });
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
  return !is_blank(password) && password.size() <= bytes_max
         && password.find('\0') == password.npos;
}

std::optional<std::string> dn_from_pattern(const ldap_options& opts, std::string_view name) {
  if (!opts.has_dn_pattern())
    return std::nullopt;
  return filled_ldap_pattern(opts.user_dn, {{"{0}", escaped_for_dn(name)}});
}

std::string user_filter(const ldap_options& opts, std::string_view name) {
  return '(' + opts.name_attribute + '=' + escaped_for_filter(name) + ')';
}

std::string group_filter(const ldap_options& opts, std::string_view dn, std::string_view name) {
  return filled_ldap_pattern(
    opts.group_filter, {{"{dn}", escaped_for_filter(dn)}, {"{name}", escaped_for_filter(name)}});
}

std::optional<std::string> stored_name(const ldap_options& opts, std::string_view typed,
                                       const std::vector<std::string>& stored) {
  auto found = std::find_if(stored.begin(), stored.end(),
                            [&](auto& x) { return equals_ignore_case(x, typed); });
  if (found == stored.end())
    return std::nullopt;
  auto name = *found;
  if (!opts.case_sensitive)
    for (char& c : name)
      c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return name;
}

} // namespace nacre
