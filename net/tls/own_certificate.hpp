#pragma once

#include <chrono>
#include <string>

#include <openssl/ssl.h>

/// Checks the certificate that a port shows. Any thread.
namespace nacre {

struct certificate_verdict {
  /// When it becomes invalid.
  std::chrono::system_clock::time_point end;
  bool ends_with_authority = false;
  /// Why it is rejected, unless it has only expired. Null or a text that stays valid.
  const char* flaw = nullptr;
};

/// For a port whose clients trust unknown authorities. Its certificate ends with its issuer at the
/// latest. Certificates further up may be expired cross-signatures, which clients don't need.
certificate_verdict judge_alone(SSL_CTX* server);

/// Verifies it as this client would. Authorities that its chain doesn't use don't count.
/// @param host the name or address that the client dials
certificate_verdict judge_as(SSL_CTX* client, SSL_CTX* server, const std::string& host,
                             std::chrono::system_clock::time_point now);

/// Whether a client that trusts the certificate of one server also trusts that of the other.
bool is_trusted_alike(SSL_CTX* a, SSL_CTX* b);

} // namespace nacre
