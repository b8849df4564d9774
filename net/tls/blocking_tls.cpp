#include "net/tls/blocking_tls.hpp"

#include <cerrno>
#include <stdexcept>

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include "net/tls/system_authorities.hpp"

namespace nacre {

namespace {

std::shared_ptr<SSL> new_client_session(const std::string& trust_file) {
  std::shared_ptr<SSL_CTX> context(SSL_CTX_new(TLS_client_method()), SSL_CTX_free);
  if (!context)
    throw std::runtime_error("there is not enough memory for TLS");
  if (trust_file.empty())
    trust_system_authorities(context.get());
  else if (SSL_CTX_load_verify_file(context.get(), trust_file.c_str()) != 1)
    throw std::runtime_error("can't read CA certificates from " + trust_file);
  SSL_CTX_set_min_proto_version(context.get(), TLS1_2_VERSION);
  SSL_CTX_set_verify(context.get(), SSL_VERIFY_PEER, nullptr);
  // Sites also trust an intermediate authority, or the certificate of the server itself.
  X509_VERIFY_PARAM_set_flags(SSL_CTX_get0_param(context.get()), X509_V_FLAG_PARTIAL_CHAIN);
  std::shared_ptr<SSL> session(SSL_new(context.get()), SSL_free);
  if (!session)
    throw std::runtime_error("there is not enough memory for TLS");
  return session;
}

std::string why_handshake_failed(SSL* session, const std::string& trust_file) {
  auto error = ERR_get_error();
  ERR_clear_error();
  if (auto verdict = SSL_get_verify_result(session); verdict != X509_V_OK)
    return std::string("the certificate is not trusted: ") + X509_verify_cert_error_string(verdict)
           + (trust_file.empty() ? hint_if_no_authorities() : "");
  const char* reason = ERR_reason_error_string(error);
  return std::string("the TLS handshake failed, so the port may not use TLS: ")
         + (reason ? reason : "the server has closed the connection");
}

/// OpenSSL applies the name constraints of authorities to a common name only if the certificate has
/// no DNS names.
bool may_have_common_name(X509* certificate, SSL* session) {
  auto* chain = SSL_get0_verified_chain(session);
  for (int i = 1; i < sk_X509_num(chain); ++i) {
    std::unique_ptr<NAME_CONSTRAINTS, void (*)(NAME_CONSTRAINTS*)> constraints(
      static_cast<NAME_CONSTRAINTS*>(
        X509_get_ext_d2i(sk_X509_value(chain, i), NID_name_constraints, nullptr, nullptr)),
      NAME_CONSTRAINTS_free);
    if (constraints && NAME_CONSTRAINTS_check_CN(certificate, constraints.get()) != X509_V_OK)
      return false;
  }
  return true;
}

/// Certificates of directories often have the host only as their common name. libldap accepts that
/// next to other alternative names too.
bool is_valid_for_host(SSL* session, const std::string& host) {
  auto* certificate = SSL_get0_peer_certificate(session);
  if (!certificate)
    return false;
  unsigned flags =
    may_have_common_name(certificate, session) ? X509_CHECK_FLAG_ALWAYS_CHECK_SUBJECT : 0;
  return X509_check_host(certificate, host.data(), host.size(), flags, nullptr) == 1
         || X509_check_ip_asc(certificate, host.c_str(), 0) == 1;
}

std::ptrdiff_t count_or_failure(int result, std::size_t count) {
  if (result == 1)
    return static_cast<std::ptrdiff_t>(count);
  ERR_clear_error();
  errno = ECONNRESET;
  return -1;
}

} // namespace

blocking_tls::blocking_tls(int socket, const std::string& host, const std::string& trust_file)
  : session_(new_client_session(trust_file)) {
  auto* session = session_.get();
  std::shared_ptr<ASN1_OCTET_STRING> address(a2i_IPADDRESS(host.c_str()), ASN1_OCTET_STRING_free);
  if (!address) // SNI has no addresses
    SSL_set_tlsext_host_name(session, host.c_str());
  ERR_clear_error();
  if (SSL_set_fd(session, socket) != 1 || SSL_connect(session) != 1)
    throw std::runtime_error(why_handshake_failed(session, trust_file));
  if (!is_valid_for_host(session, host))
    throw std::runtime_error("the certificate is not valid for " + host);
}

std::ptrdiff_t blocking_tls::read(void* to, std::size_t size) {
  std::size_t count = 0;
  int result = SSL_read_ex(session_.get(), to, size, &count);
  return count_or_failure(result, count);
}

std::ptrdiff_t blocking_tls::write(const void* from, std::size_t size) {
  std::size_t count = 0;
  int result = SSL_write_ex(session_.get(), from, size, &count);
  return count_or_failure(result, count);
}

bool blocking_tls::has_bytes() const { return SSL_pending(session_.get()) > 0; }

} // namespace nacre
