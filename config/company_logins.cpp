#include "config/company_logins.hpp"

#include <algorithm>

#include <boost/algorithm/string/replace.hpp>

#include "config/config_error.hpp"
#include "config/service_url.hpp"

namespace nacre {

namespace {

void check_ldap_options(std::vector<std::string>& errors, const ldap_options& x) {
  const std::string key = "nacos.plugin.auth.ldap.";
  auto servers = parse_ldap_urls(x.urls);
  // Without the value, as a URL can contain a password.
  if (servers.empty())
    errors.push_back(key + "url is invalid, expected URLs such as ldaps://host:636");
  if (x.base_dn.empty() && !x.has_dn_pattern())
    errors.push_back("LDAP needs " + key + "base-dn, such as dc=example,dc=org");
  if (x.has_login_pattern() && !x.password.empty())
    errors.push_back(key + "user-dn contains {0}, but there is a password. Remove one of them: "
                     + "userDn and userdn are the same key");
  if (x.has_login_pattern() && x.user_dn != "{0}"
      && x.user_dn.find_first_of("=@\\") == x.user_dn.npos)
    errors.push_back(key + "user-dn = " + in_quotes(x.user_dn) + ", expected a pattern such as "
                     + "{0}@example.org or CORP\\{0}. In a file, write the backslash twice");
  if (!x.has_login_pattern() && !x.user_dn.empty() && x.password.empty())
    errors.push_back(key + "user-dn needs " + key + "password");
  bool needs_groups = !x.base_dn.empty() || !x.required_group.empty() || !x.admin_group.empty();
  // Also without a group in the options, because the store may have entries for groups.
  if (needs_groups && x.group_base_dn.empty())
    errors.push_back("LDAP needs the entry below which it finds groups. To search everywhere, add "
                     "this line: nacre.auth.ldap.group-base-dn="
                     + (x.base_dn.empty() ? "dc=example,dc=org"
                                          : boost::replace_all_copy(x.base_dn, "\\", "\\\\")));
  if (!x.start_tls && std::ranges::any_of(servers, crosses_network_unencrypted))
    errors.emplace_back("passwords would reach the LDAP server as plain text. Use an ldaps:// URL, "
                        "or nacre.auth.ldap.start-tls=true. To accept plain text, add this line: "
                        "nacre.auth.ldap.start-tls=false");
}

void check_oidc_options(std::vector<std::string>& errors, const oidc_options& x) {
  const std::string key = "nacos.plugin.auth.oidc.";
  auto issuer = parse_web_url(x.issuer);
  if (!issuer)
    errors.push_back("OIDC needs " + key + "issuer-uri, a URL such as https://login.example.org");
  if (x.client_id.empty())
    errors.push_back("OIDC needs " + key + "client-id");
  if (x.lacks_admin_roles)
    errors.push_back("OIDC needs the groups or roles that make administrators. Choose names that "
                     "users can't create at the provider, or leave the value empty. To use those "
                     "of Nacos, add this line: "
                     + key + "admin-role=nacos-admin,nacos_admin");
  if (issuer && crosses_network_unencrypted(*issuer) && !x.allows_http)
    errors.push_back(
      "without TLS, others on the network can replace the keys of the OIDC provider, "
      "and log in as any user. Use an https:// URL. To accept this risk, add this "
      "line: "
      + key + "allow-http=true");
}

} // namespace

void check_company_logins(std::vector<std::string>& errors, const access_options& access) {
  if (access.type == "ldap")
    check_ldap_options(errors, access.ldap);
  else if (access.type == "oidc")
    check_oidc_options(errors, access.oidc);
  else if (!access.type.empty() && access.type != "nacos")
    errors.push_back("nacos.core.auth.system.type = " + in_quotes(access.type)
                     + " is not available, expected nacos, ldap or oidc");
}

std::vector<std::string> company_login_warnings(const access_options& access) {
  std::vector<std::string> lines;
  if (access.uses_oidc() && !access.oidc.checks_audience)
    lines.emplace_back("strict-audience-validation = false: tokens that the OIDC provider has "
                       "issued for other services are accepted");
  return lines;
}

} // namespace nacre
