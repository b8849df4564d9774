#include "outbound/identity/ldap_groups.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <span>

#include "protocol/identity/ldap_text.hpp"

namespace nacre {

namespace {

constexpr int ldap_groups_max = 1'000;

/// The DNs of the groups that have a name, by its `ldap_name_key`.
using groups_by_name = std::map<std::string, std::set<std::string>>;

ldap_result_set find_groups(ldap_connection& server, const ldap_options& opts,
                            const std::string& filter) {
  return server.search(opts.group_base_dn, ldap_connection::scope::subtree, filter,
                       {"cn", "sn", "objectClass"}, ldap_groups_max);
}

/// People may be able to change their own entries, so those have none. A name in the form of a DN
/// could stand for another group.
std::vector<std::string> short_names_of(const ldap_entry& x) {
  // Servers may list only a subclass of `person`, but each of these needs a surname.
  if (!x.values.at("sn").empty()
      || std::ranges::any_of(x.values.at("objectClass"), is_class_of_people))
    return {};
  auto names = x.values.at("cn");
  std::erase_if(names, is_distinguished_name);
  return names;
}

/// Adds all groups that have one of the names.
void find_namesakes(ldap_connection& server, const ldap_options& opts,
                    std::span<const std::string> names, groups_by_name& all) {
  auto found = find_groups(server, opts, namesake_filter(opts, names));
  if (found.has_more && names.size() > 1) { // servers limit the size of an answer
    find_namesakes(server, opts, names.first(names.size() / 2), all);
    find_namesakes(server, opts, names.subspan(names.size() / 2), all);
    return;
  }
  for (auto& x : found.entries)
    for (auto& name : short_names_of(x))
      all[ldap_name_key(name)].insert(x.dn);
  if (found.has_more) // no user is a member of this placeholder
    all[ldap_name_key(names.front())].insert("and others");
}

} // namespace

ldap_groups read_ldap_groups(ldap_connection& server, const ldap_options& opts,
                             const std::string& dn, const std::vector<std::string>& names) {
  if (opts.group_base_dn.empty())
    return {};
  std::set<std::string> own;
  std::vector<std::string> short_names;
  for (auto& x : find_groups(server, opts, group_filter(opts, dn, names)).entries) {
    own.insert(x.dn);
    std::ranges::move(short_names_of(x), std::back_inserter(short_names));
  }
  groups_by_name all;
  if (!short_names.empty())
    find_namesakes(server, opts, short_names, all);
  ldap_groups result{{own.begin(), own.end()}, {}, {}};
  for (auto& name : short_names) {
    // Whichever of them the operator means, the user is a member.
    auto& namesakes = all[ldap_name_key(name)];
    bool is_in_all = !namesakes.empty() && std::ranges::includes(own, namesakes);
    (is_in_all ? result.names : result.ambiguous_names).push_back(name);
  }
  return result;
}

} // namespace nacre
