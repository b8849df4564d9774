#include "outbound/identity/ldap_connection.hpp"

#include <stdexcept>
#include <utility>

#include <fcntl.h>
#include <ldap.h>
#include <openldap.h>
#include <unistd.h>

namespace nacre {

namespace {

constexpr ber_len_t ldap_message_bytes_max = 256 * 1024;

void require_success(int result, const std::string& what) {
  if (result != LDAP_SUCCESS)
    throw std::runtime_error(what + ": " + ldap_err2string(result));
}

void set_ldap_option(LDAP* handle, int option, const void* value) {
  if (ldap_set_option(handle, option, value) != LDAP_OPT_SUCCESS)
    throw std::runtime_error("libldap refuses the option " + std::to_string(option));
}

Sockbuf* buffer_of(LDAP* handle) {
  Sockbuf* buffer = nullptr;
  if (ldap_get_option(handle, LDAP_OPT_SOCKBUF, &buffer) != LDAP_OPT_SUCCESS || !buffer)
    throw std::runtime_error("libldap has no buffer for the connection");
  return buffer;
}

blocking_tls& tls_of(Sockbuf_IO_Desc* layer) {
  return *static_cast<blocking_tls*>(layer->sbiod_pvt);
}

/// Makes libldap read and write through a `blocking_tls`.
Sockbuf_IO* tls_layer() {
  static Sockbuf_IO functions{
    .sbi_setup =
      [](Sockbuf_IO_Desc* layer, void* tls) {
        layer->sbiod_pvt = tls;
        return 0;
      },
    .sbi_remove = nullptr,
    .sbi_ctrl =
      [](Sockbuf_IO_Desc* layer, int option, void* value) {
        if (option == LBER_SB_OPT_DATA_READY && tls_of(layer).has_bytes())
          return 1;
        return LBER_SBIOD_CTRL_NEXT(layer, option, value);
      },
    .sbi_read = [](Sockbuf_IO_Desc* layer, void* to, ber_len_t size) -> ber_slen_t {
      return tls_of(layer).read(to, size);
    },
    .sbi_write = [](Sockbuf_IO_Desc* layer, void* from, ber_len_t size) -> ber_slen_t {
      return tls_of(layer).write(from, size);
    },
    .sbi_close = nullptr};
  return &functions;
}

ldap_entry read_entry(LDAP* handle, LDAPMessage* message,
                      const std::vector<std::string>& attributes) {
  std::unique_ptr<char, void (*)(void*)> dn(ldap_get_dn(handle, message), ldap_memfree);
  ldap_entry x{dn ? dn.get() : "", {}};
  for (auto& attribute : attributes) {
    std::unique_ptr<berval*, void (*)(berval**)> values(
      ldap_get_values_len(handle, message, attribute.c_str()), ldap_value_free_len);
    auto& texts = x.values[attribute] = {};
    for (auto* value = values.get(); value && *value; ++value)
      texts.emplace_back((*value)->bv_val, (*value)->bv_len);
  }
  return x;
}

} // namespace

void ldap_connection::unbind::operator()(LDAP* x) const { ldap_unbind_ext(x, nullptr, nullptr); }

ldap_connection::ldap_connection(int socket) : socket_(socket) {
  int copy = fcntl(socket, F_DUPFD_CLOEXEC, 0);
  LDAP* handle = nullptr;
  // libldap never connects to this URL.
  if (copy < 0 || ldap_init_fd(copy, LDAP_PROTO_TCP, "ldap://", &handle) != LDAP_SUCCESS) {
    if (copy >= 0)
      close(copy);
    throw std::runtime_error("libldap can't use the connection");
  }
  handle_.reset(handle);
  int version = LDAP_VERSION3;
  set_ldap_option(handle, LDAP_OPT_PROTOCOL_VERSION, &version);
  // They would lead to servers that are not configured.
  set_ldap_option(handle, LDAP_OPT_REFERRALS, LDAP_OPT_OFF);
  set_ldap_option(handle, LDAP_OPT_RESTART, LDAP_OPT_ON);
  auto bytes_max = ldap_message_bytes_max;
  ber_sockbuf_ctrl(buffer_of(handle), LBER_SB_OPT_SET_MAX_INCOMING, &bytes_max);
}

void ldap_connection::start_tls(const std::string& host, const std::string& trust_file,
                                bool asks_first) {
  if (asks_first)
    require_success(ldap_extended_operation_s(handle_.get(), LDAP_EXOP_START_TLS, nullptr, nullptr,
                                              nullptr, nullptr, nullptr),
                    "the server refuses StartTLS");
  tls_.emplace(socket_, host, trust_file);
  if (ber_sockbuf_add_io(buffer_of(handle_.get()), tls_layer(), LBER_SBIOD_LEVEL_TRANSPORT, &*tls_)
      != 0)
    throw std::runtime_error("libldap can't use TLS");
}

bool ldap_connection::bind(const std::string& name, std::string password) {
  berval secret{password.size(), password.data()};
  int result = ldap_sasl_bind_s(handle_.get(), name.c_str(), LDAP_SASL_SIMPLE, &secret, nullptr,
                                nullptr, nullptr);
  // Servers report locked and expired accounts in different ways.
  for (int refusal : {LDAP_INVALID_CREDENTIALS, LDAP_INAPPROPRIATE_AUTH, LDAP_INSUFFICIENT_ACCESS,
                      LDAP_UNWILLING_TO_PERFORM, LDAP_CONSTRAINT_VIOLATION, LDAP_NO_SUCH_OBJECT})
    if (result == refusal)
      return false;
  require_success(result, "the login failed");
  return true;
}

ldap_result_set ldap_connection::search(const std::string& base, scope where,
                                        const std::string& filter,
                                        std::vector<std::string> attributes, int entries_max) {
  std::vector<char*> names;
  names.reserve(attributes.size() + 1);
  for (auto& x : attributes)
    names.push_back(x.data());
  names.push_back(nullptr);
  int id = 0;
  auto failure = "the search in " + base + " failed";
  require_success(ldap_search_ext(handle_.get(), base.c_str(),
                                  where == scope::entry ? LDAP_SCOPE_BASE : LDAP_SCOPE_SUBTREE,
                                  filter.c_str(), names.data(), 0, nullptr, nullptr, nullptr,
                                  entries_max, &id),
                  failure);
  std::vector<ldap_entry> entries;
  for (;;) {
    LDAPMessage* received = nullptr;
    int type = ldap_result(handle_.get(), id, LDAP_MSG_ONE, nullptr, &received);
    std::unique_ptr<LDAPMessage, int (*)(LDAPMessage*)> message(received, ldap_msgfree);
    if (type <= 0)
      require_success(LDAP_SERVER_DOWN, failure);
    if (type == LDAP_RES_SEARCH_ENTRY && std::cmp_less(entries.size(), entries_max))
      entries.push_back(read_entry(handle_.get(), received, attributes));
    if (type != LDAP_RES_SEARCH_RESULT)
      continue;
    int result = LDAP_OTHER;
    ldap_parse_result(handle_.get(), received, &result, nullptr, nullptr, nullptr, nullptr, 0);
    if (result != LDAP_SIZELIMIT_EXCEEDED)
      require_success(result, failure);
    return {std::move(entries), result == LDAP_SIZELIMIT_EXCEEDED};
  }
}

} // namespace nacre
