#pragma once

#include <string>

#include <openssl/ssl.h>

namespace nacre {

/// The file with the system's certificate authorities, where the common distributions keep it.
/// Empty if there is none. @param root is put before each path
std::string find_authorities_file(const std::string& root = "");

/// Trusts the system's authorities, or those that `SSL_CERT_FILE` and `SSL_CERT_DIR` name.
void trust_system_authorities(SSL_CTX* context);

/// Returns a hint to append to a certificate error. Empty if the system has CA certificates.
std::string hint_if_no_authorities();

} // namespace nacre
