#include "identity/ldap_login.hpp"

#include <memory>
#include <stdexcept>
#include <utility>
#include <vector>

#include <fcntl.h>
#include <ldap.h>
#include <openldap.h>
#include <unistd.h>

#include "protocol/identity/ldap_text.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr int ldap_groups_max = 1'000;
constexpr ber_len_t ldap_message_bytes_max = 256 * 1024;
constexpr auto system_authorities = "/etc/ssl/certs/ca-certificates.crt";

struct ldap_entry {
  std::string dn;
  std::vector<std::string> values;
};

/// One connection of libldap. Its functions throw `std::runtime_error` if a request fails.
class ldap_connection {
public:
  ldap_connection(int socket, const service_url& server) {
    // libldap compares the certificate with the host of this URL.
    auto url =
      (server.uses_tls ? "ldaps://" : "ldap://") + join_host_port(server.host, server.port);
    int copy = fcntl(socket, F_DUPFD_CLOEXEC, 0);
    LDAP* handle = nullptr;
    if (copy < 0 || ldap_init_fd(copy, LDAP_PROTO_TCP, url.c_str(), &handle) != LDAP_SUCCESS) {
      if (copy >= 0)
        close(copy);
      throw std::runtime_error("libldap can't use the connection");
    }
    handle_.reset(handle);
    int version = LDAP_VERSION3;
    set(LDAP_OPT_PROTOCOL_VERSION, &version);
    set(LDAP_OPT_REFERRALS, LDAP_OPT_OFF); // they would lead to servers that are not configured
    set(LDAP_OPT_RESTART, LDAP_OPT_ON);
    Sockbuf* buffer = nullptr;
    auto bytes_max = ldap_message_bytes_max;
    if (ldap_get_option(handle, LDAP_OPT_SOCKBUF, &buffer) == LDAP_OPT_SUCCESS)
      ber_sockbuf_ctrl(buffer, LBER_SB_OPT_SET_MAX_INCOMING, &bytes_max);
  }

  /// Checks the certificate, whatever `ldap.conf` and the environment say.
  /// @param asks_first whether the connection starts without TLS (StartTLS)
  void start_tls(const std::string& trust_file, bool asks_first) {
    int demand = LDAP_OPT_X_TLS_HARD;
    int oldest = LDAP_OPT_X_TLS_PROTOCOL_TLS1_2;
    int is_server = 0;
    set(LDAP_OPT_X_TLS_REQUIRE_CERT, &demand);
    set(LDAP_OPT_X_TLS_PROTOCOL_MIN, &oldest);
    auto authorities = trust_file.empty() ? system_authorities : trust_file;
    set(LDAP_OPT_X_TLS_CACERTFILE, authorities.c_str());
    if (ldap_set_option(handle_.get(), LDAP_OPT_X_TLS_NEWCTX, &is_server) != LDAP_OPT_SUCCESS)
      throw std::runtime_error("can't read certificates of authorities from " + authorities);
    require(asks_first ? ldap_start_tls_s(handle_.get(), nullptr, nullptr)
                       : ldap_install_tls(handle_.get()),
            "TLS failed, or the certificate is not trusted or for another host");
  }

  /// @returns false if the server refuses this login
  bool bind(const std::string& dn, std::string password) {
    berval secret{password.size(), password.data()};
    int result = ldap_sasl_bind_s(handle_.get(), dn.c_str(), LDAP_SASL_SIMPLE, &secret, nullptr,
                                  nullptr, nullptr);
    // Servers report locked and expired accounts in different ways.
    for (int refusal : {LDAP_INVALID_CREDENTIALS, LDAP_INAPPROPRIATE_AUTH, LDAP_INSUFFICIENT_ACCESS,
                        LDAP_UNWILLING_TO_PERFORM, LDAP_CONSTRAINT_VIOLATION, LDAP_NO_SUCH_OBJECT})
      if (result == refusal)
        return false;
    require(result, "the login failed");
    return true;
  }

  /// The first entries that match, each with the values of one attribute.
  std::vector<ldap_entry> search(const std::string& base, int scope, const std::string& filter,
                                 std::string attribute, int entries_max) {
    char* attributes[] = {attribute.data(), nullptr};
    int id = 0;
    auto failure = "the search in " + base + " failed";
    require(ldap_search_ext(handle_.get(), base.c_str(), scope, filter.c_str(), attributes, 0,
                            nullptr, nullptr, nullptr, entries_max, &id),
            failure);
    std::vector<ldap_entry> entries;
    for (;;) {
      LDAPMessage* received = nullptr;
      int type = ldap_result(handle_.get(), id, LDAP_MSG_ONE, nullptr, &received);
      std::unique_ptr<LDAPMessage, int (*)(LDAPMessage*)> message(received, ldap_msgfree);
      if (type <= 0)
        require(LDAP_SERVER_DOWN, failure);
      if (type == LDAP_RES_SEARCH_ENTRY && std::cmp_less(entries.size(), entries_max))
        entries.push_back(read_entry(received, attribute));
      if (type != LDAP_RES_SEARCH_RESULT)
        continue;
      int result = LDAP_OTHER;
      ldap_parse_result(handle_.get(), received, &result, nullptr, nullptr, nullptr, nullptr, 0);
      if (result != LDAP_SIZELIMIT_EXCEEDED)
        require(result, failure);
      return entries;
    }
  }

private:
  struct unbind {
    void operator()(LDAP* x) const { ldap_unbind_ext(x, nullptr, nullptr); }
  };

  void set(int option, const void* value) {
    if (ldap_set_option(handle_.get(), option, value) != LDAP_OPT_SUCCESS)
      throw std::runtime_error("libldap refuses the option " + std::to_string(option));
  }

  static void require(int result, const std::string& what) {
    if (result != LDAP_SUCCESS)
      throw std::runtime_error(what + ": " + ldap_err2string(result));
  }

  ldap_entry read_entry(LDAPMessage* message, const std::string& attribute) {
    std::unique_ptr<char, void (*)(void*)> dn(ldap_get_dn(handle_.get(), message), ldap_memfree);
    std::unique_ptr<berval*, void (*)(berval**)> values(
      ldap_get_values_len(handle_.get(), message, attribute.c_str()), ldap_value_free_len);
    ldap_entry x{dn ? dn.get() : "", {}};
    for (auto* value = values.get(); value && *value; ++value)
      x.values.emplace_back((*value)->bv_val, (*value)->bv_len);
    return x;
  }

  std::unique_ptr<LDAP, unbind> handle_;
};

void bind_for_searches(ldap_connection& server, const ldap_options& opts) {
  if (!server.bind(opts.user_dn, opts.user_dn.empty() ? "" : opts.password))
    throw std::runtime_error(opts.user_dn.empty() ? "the server refuses anonymous searches"
                                                  : "the server refuses the user " + opts.user_dn);
}

std::vector<std::string> read_ldap_groups(ldap_connection& server, const ldap_options& opts,
                                          const std::string& dn, const std::string& name) {
  std::vector<std::string> groups;
  auto& base = opts.group_base_dn.empty() ? opts.base_dn : opts.group_base_dn;
  if (base.empty())
    return groups;
  for (auto& x :
       server.search(base, LDAP_SCOPE_SUBTREE, group_filter(opts, dn, name), "cn", ldap_groups_max))
    groups.insert(groups.end(), x.values.begin(), x.values.end());
  return groups;
}

ldap_answer check_ldap_user(ldap_connection& server, const ldap_options& opts,
                            const std::string& name, const std::string& password) {
  using enum ldap_answer::kind;
  ldap_answer wrong_password{refused, "the server refuses the password"};
  auto own_dn = dn_from_pattern(opts, name);
  if (!own_dn)
    bind_for_searches(server, opts);
  else if (!server.bind(*own_dn, password))
    return wrong_password;
  auto users =
    own_dn ? server.search(*own_dn, LDAP_SCOPE_BASE, "(objectClass=*)", opts.pattern_attribute(), 1)
           : server.search(opts.base_dn, LDAP_SCOPE_SUBTREE, user_filter(opts, name),
                           opts.name_attribute, 2);
  if (users.size() != 1 || users[0].dn.empty())
    return {refused, users.empty() ? "no entry has the name" : "several entries have the name"};
  auto& user = users[0];
  auto stored = stored_name(opts, name, user.values);
  if (!stored)
    return {refused, "the entry spells the name differently, or doesn't show it"};
  if (!own_dn) {
    if (!server.bind(user.dn, password))
      return wrong_password;
    if (!opts.user_dn.empty()) // users often may not read groups
      bind_for_searches(server, opts);
  }
  return {accepted, {}, *stored, read_ldap_groups(server, opts, user.dn, *stored)};
}

} // namespace

ldap_answer log_in_to_ldap(int socket, const service_url& server, const access_options& opts,
                           const std::string& name, const std::string& password) {
  if (!is_possible_ldap_password(password))
    return {ldap_answer::kind::refused, "the password is empty or invalid"};
  try {
    ldap_connection connection(socket, server);
    if (server.uses_tls || opts.ldap.start_tls)
      connection.start_tls(opts.trust_file, !server.uses_tls);
    return check_ldap_user(connection, opts.ldap, name, password);
  } catch (const std::runtime_error& failure) {
    return {ldap_answer::kind::failed, failure.what()};
  }
}

} // namespace nacre
