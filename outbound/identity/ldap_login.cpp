#include "outbound/identity/ldap_login.hpp"

#include <stdexcept>
#include <utility>
#include <vector>

#include "outbound/identity/ldap_connection.hpp"
#include "outbound/identity/ldap_groups.hpp"
#include "protocol/identity/ldap_text.hpp"
#include "protocol/text/letters.hpp"

namespace nacre {

namespace {

constexpr std::size_t ldap_names_max = 100;

/// What identifies an entry in OpenLDAP, Active Directory, FreeIPA and 389 Directory Server, even
/// after it is renamed or moved.
constexpr const char* id_attributes[] = {"objectGUID", "ipaUniqueID", "nsUniqueId", "entryUUID"};

void bind_for_searches(ldap_connection& server, const ldap_options& opts) {
  if (!server.bind(opts.user_dn, opts.user_dn.empty() ? "" : opts.password))
    throw std::runtime_error(opts.user_dn.empty() ? "the server refuses anonymous searches"
                                                  : "the server refuses the user " + opts.user_dn);
}

/// At most two, which is enough to notice that a name is ambiguous.
ldap_result_set find_ldap_users(ldap_connection& server, const ldap_options& opts,
                                const std::string& name) {
  std::vector<std::string> attributes(std::begin(id_attributes), std::end(id_attributes));
  attributes.push_back(opts.user_attribute());
  if (opts.has_dn_pattern())
    return server.search(login_from_pattern(opts, name).value_or(""), ldap_connection::scope::entry,
                         "(objectClass=*)", attributes, 2);
  return server.search(opts.base_dn, ldap_connection::scope::subtree, user_filter(opts, name),
                       attributes, 2);
}

/// Whether a search for these names finds this entry, and no other.
bool finds_only(ldap_connection& server, const ldap_options& opts,
                const std::vector<std::string>& names, const ldap_entry& entry) {
  std::string any = "(|";
  for (auto& name : names)
    any += user_filter(opts, name);
  auto found = server.search(opts.base_dn, ldap_connection::scope::subtree, any + ')',
                             {opts.user_attribute()}, 2);
  return !found.has_more && found.entries.size() == 1 && found.entries[0].dn == entry.dn;
}

/// The names of the entry with which a login reaches it. Its other names may be those of other
/// people. Call this as the user who has found the entry, as others may see fewer entries.
std::vector<std::string> login_names(ldap_connection& server, const ldap_options& opts,
                                     const std::string& typed, const ldap_entry& entry) {
  auto names = entry.values.at(opts.user_attribute());
  if (names.size() <= 1)
    return names;
  if (opts.has_dn_pattern()) {
    // Each other name gives another DN. So does another spelling, if the entry can have both.
    std::erase_if(names, [&](auto& x) { return folded_case(x) != folded_case(typed); });
    if (names.size() > 1)
      std::erase_if(names, [&](auto& x) { return x != typed; });
  } else if (!finds_only(server, opts, names, entry)) {
    std::erase_if(names, [&](auto& x) { return !finds_only(server, opts, {x}, entry); });
  }
  return names;
}

std::string account_of_entry(const ldap_entry& x) {
  for (auto* attribute : id_attributes)
    if (auto& values = x.values.at(attribute); !values.empty())
      return account_of(attribute, values.front());
  return account_of("dn", ldap_name_key(x.dn));
}

ldap_answer check_ldap_user(ldap_connection& server, const ldap_options& opts,
                            const std::string& name, const std::string& password) {
  using enum ldap_answer::kind;
  ldap_answer wrong_password{refused, "the server refuses the password"};
  auto own_login = login_from_pattern(opts, name);
  if (!own_login)
    bind_for_searches(server, opts);
  else if (!server.bind(*own_login, password))
    return wrong_password;
  auto [entries, has_more] = find_ldap_users(server, opts, name);
  if (has_more || entries.size() != 1 || entries[0].dn.empty())
    return {refused, entries.empty() ? "no entry has the name" : "several entries have the name"};
  auto& entry = entries[0];
  if (entry.values.at(opts.user_attribute()).size() > ldap_names_max)
    return {refused, "the entry has too many names"};
  auto own_names = login_names(server, opts, name, entry);
  auto names = stored_names(opts, name, entry.dn, own_names);
  if (names.empty())
    return {refused, "the entry spells the name differently, or doesn't show it"};
  // Also after a login such as `ann@example.org`, which may belong to another entry than `ann`.
  if (!opts.has_dn_pattern() && !server.bind(entry.dn, password))
    return wrong_password;
  if (!own_login && !opts.user_dn.empty()) // users often may not read groups
    bind_for_searches(server, opts);
  outside_user user{.name = {}, .groups = {}, .account = account_of_entry(entry)};
  for (auto& x : names)
    if (is_valid_outside_name(x))
      (user.name.empty() ? user.name : user.other_names.emplace_back())
        .append(ldap_prefix)
        .append(x);
  if (user.name.empty())
    return {refused, "the name of the entry is too long"};
  auto groups = read_ldap_groups(server, opts, entry.dn, own_names);
  user.groups = std::move(groups.names);
  user.group_dns = std::move(groups.dns);
  return {accepted, {}, std::move(user), std::move(groups.ambiguous_names)};
}

/// @param steps gets the connection, and returns the answer
template <class Steps>
ldap_answer with_ldap_server(int socket, const service_url& server, const access_options& opts,
                             Steps steps) {
  try {
    ldap_connection connection(socket);
    if (server.uses_tls || opts.ldap.start_tls.value_or(false))
      connection.start_tls(server.host, opts.trust_file, !server.uses_tls);
    return steps(connection);
  } catch (const std::runtime_error& failure) {
    return {ldap_answer::kind::failed, failure.what()};
  }
}

} // namespace

ldap_answer log_in_to_ldap(int socket, const service_url& server, const access_options& opts,
                           const std::string& name, const std::string& password) {
  if (!is_possible_ldap_password(password))
    return {ldap_answer::kind::refused, "the password is empty or invalid"};
  return with_ldap_server(socket, server, opts, [&](ldap_connection& connection) {
    return check_ldap_user(connection, opts.ldap, name, password);
  });
}

ldap_answer check_ldap_server(int socket, const service_url& server, const access_options& opts) {
  return with_ldap_server(socket, server, opts, [&](ldap_connection& connection) {
    if (opts.ldap.has_login_pattern()) {
      connection.bind("", ""); // a refusal shows that the server works too
    } else {
      bind_for_searches(connection, opts.ldap);
      find_ldap_users(connection, opts.ldap, "nacre-health-check");
      if (auto& base = opts.ldap.group_base_dn; !base.empty())
        connection.search(base, ldap_connection::scope::subtree, "(cn=nacre-health-check)", {"cn"},
                          1);
    }
    return ldap_answer{ldap_answer::kind::accepted};
  });
}

} // namespace nacre
