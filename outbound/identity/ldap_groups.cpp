#include "outbound/identity/ldap_groups.hpp"

#include <map>
#include <set>
#include <span>

#include "protocol/identity/ldap_text.hpp"

namespace nacre {

namespace {

constexpr int ldap_groups_max = 1'000;

/// The DNs of the groups that have a name, by its `ldap_name_key`.
using groups_by_name = std::map<std::string, std::set<std::string>>;

/// Adds all groups that have one of the names.
void find_namesakes(ldap_connection& server, const ldap_options& opts,
                    std::span<const std::string> names, groups_by_name& all) {
  auto found = server.search(opts.group_base_dn, ldap_connection::scope::subtree,
                             namesake_filter(names), {"cn"}, ldap_groups_max);
  if (found.has_more && names.size() > 1) { // servers limit the size of an answer
    find_namesakes(server, opts, names.first(names.size() / 2), all);
    find_namesakes(server, opts, names.subspan(names.size() / 2), all);
    return;
  }
  for (auto& x : found.entries)
    for (auto& name : x.values.at("cn"))
      all[ldap_name_key(name)].insert(x.dn);
  if (found.has_more)
    all[ldap_name_key(names.front())].insert("and others");
}

} // namespace

ldap_groups read_ldap_groups(ldap_connection& server, const ldap_options& opts,
                             const std::string& dn, const std::vector<std::string>& names) {
  ldap_groups result;
  if (opts.group_base_dn.empty())
    return result;
  auto own = server.search(opts.group_base_dn, ldap_connection::scope::subtree,
                           group_filter(opts, dn, names), {"cn"}, ldap_groups_max);
  std::vector<std::string> short_names;
  for (auto& x : own.entries) {
    result.dns.push_back(x.dn);
    // Otherwise, whoever can create a group could call it like the entry of another one.
    std::erase_if(x.values.at("cn"), is_distinguished_name);
    short_names.insert(short_names.end(), x.values.at("cn").begin(), x.values.at("cn").end());
  }
  if (short_names.empty())
    return result;
  groups_by_name all;
  find_namesakes(server, opts, short_names, all);
  for (auto& x : own.entries)
    for (auto& name : x.values.at("cn"))
      if (auto& groups = all[ldap_name_key(name)]; groups.contains(x.dn))
        (groups.size() == 1 ? result.names : result.ambiguous_names).push_back(name);
  return result;
}

} // namespace nacre
