#include "net/tls/system_authorities.hpp"

#include <cstdlib>

#include <openssl/err.h>
#include <unistd.h>

namespace nacre {

namespace {

/// OpenSSL only knows these variables, and the paths of the system for which it was built.
bool openssl_finds_authorities() {
  return secure_getenv("SSL_CERT_FILE") || secure_getenv("SSL_CERT_DIR")
         || access(X509_get_default_cert_file(), R_OK) == 0;
}

} // namespace

std::string find_authorities_file(const std::string& root) {
  for (auto* path : {"/etc/ssl/certs/ca-certificates.crt", // Debian, Ubuntu, Alpine
                     "/etc/pki/tls/certs/ca-bundle.crt",   // Red Hat and its relatives
                     "/etc/ssl/ca-bundle.pem",             // SUSE
                     "/etc/ssl/cert.pem"})
    if (auto file = root + path; access(file.c_str(), R_OK) == 0)
      return file;
  return {};
}

void trust_system_authorities(SSL_CTX* context) {
  SSL_CTX_set_default_verify_paths(context);
  if (openssl_finds_authorities())
    return;
  if (auto file = find_authorities_file(); !file.empty())
    SSL_CTX_load_verify_file(context, file.c_str());
  ERR_clear_error(); // handshakes report the missing authorities
}

std::string hint_if_no_authorities() {
  if (openssl_finds_authorities() || !find_authorities_file().empty())
    return {};
  return " (this system has no CA certificates: install ca-certificates, or set SSL_CERT_FILE)";
}

} // namespace nacre
