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
    throw std::runtime_error("can't read certificates of authorities from " + trust_file);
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
  // Certificates of directories often have the address only as their common name.
  auto* certificate = SSL_get0_peer_certificate(session);
  if (!certificate
      || (X509_check_host(certificate, host.data(), host.size(), 0, nullptr) != 1
          && X509_check_ip_asc(certificate, host.c_str(), 0) != 1))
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
