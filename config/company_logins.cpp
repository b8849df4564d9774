#include "config/company_logins.hpp"

#include <algorithm>

#include "config/config_error.hpp"
#include "config/service_url.hpp"

namespace nacre {

namespace {

void check_ldap_options(std::vector<std::string>& errors, const ldap_options& x) {
  const std::string key = "nacos.plugin.auth.ldap.";
  // Without the value, as a URL can contain a password.
  if (parse_ldap_urls(x.urls).empty())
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
  bool needs_groups = !x.required_group.empty() || !x.admin_group.empty();
  if (needs_groups && x.base_dn.empty() && x.group_base_dn.empty())
    errors.push_back("groups of LDAP need nacre.auth.ldap.group-base-dn");
}

void check_oidc_options(std::vector<std::string>& errors, const oidc_options& x) {
  const std::string key = "nacos.plugin.auth.oidc.";
  if (!parse_web_url(x.issuer))
    errors.push_back("OIDC needs " + key + "issuer-uri, a URL such as https://login.example.org");
  if (x.client_id.empty())
    errors.push_back("OIDC needs " + key + "client-id");
}

bool crosses_network_unencrypted(const service_url& x) {
  return !x.uses_tls && x.host != "localhost" && x.host != "::1" && x.host != "127.0.0.1";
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
  auto servers = parse_ldap_urls(access.ldap.urls);
  if (access.uses_ldap() && !access.ldap.start_tls
      && std::any_of(servers.begin(), servers.end(), crosses_network_unencrypted))
    lines.emplace_back("passwords reach the LDAP server without encryption. Use an ldaps:// URL, "
                       "or set nacre.auth.ldap.start-tls=true");
  auto issuer = parse_web_url(access.oidc.issuer);
  if (access.uses_oidc() && issuer && crosses_network_unencrypted(*issuer))
    lines.emplace_back(
      "the keys of the OIDC provider are loaded without TLS, so others can replace "
      "them. Use an https:// URL");
  if (access.uses_oidc() && !access.oidc.checks_audience)
    lines.emplace_back("strict-audience-validation = false: tokens that the OIDC provider has "
                       "issued for other services are accepted");
  return lines;
}

} // namespace nacre
