#pragma once

#include <cstdint>
#include <string>

#include "config/options.hpp"

namespace nacre {

/// Whether the clients of a server may or must have a certificate.
enum class client_certificate : std::uint8_t { ignored, optional, required };

/// The identity of one side of TLS, and whom it accepts.
struct tls_settings {
  bool enabled = false;
  /// Whether a server also accepts clients without TLS.
  bool plain_too = false;
  /// Whether the connections use HTTP/2. Clients that offer only other protocols are refused.
  bool http2 = false;
  client_certificate clients = client_certificate::ignored;
  /// Whether the clients of a server are servers too. Then certificates that are valid only for
  /// servers are accepted: see `verify_client.hpp`.
  bool clients_are_servers = false;
  /// Whether any certificate is accepted if the settings name no trusted ones.
  bool trusts_any = false;
  /// For a server whose clients have these settings too: the name or address that they dial.
  std::string own_host = {};

  // Paths of PEM files:
  std::string certificate = {};
  std::string key = {};
  std::string trust = {};

  // PKCS#12 files with the same content. `key_store` is only used if there is no `certificate`.
  std::string key_store = {};
  std::string key_store_password = {};
  /// The name of the key in `key_store`. Empty: the first one.
  std::string key_alias = {};
  /// The password of `key`, or of the key in `key_store` if it has its own.
  std::string key_password = {};
  std::string trust_store = {};
  std::string trust_store_password = {};

  bool allows_1_2 = true;
  bool allows_1_3 = true;
  /// Ciphers by their names in Java or OpenSSL, separated by commas or colons. Empty: OpenSSL's
  /// default.
  std::string ciphers = {};

  /// The file that identifies these settings in logs.
  const std::string& name() const {
    return !certificate.empty() ? certificate : !key_store.empty() ? key_store : trust;
  }
};

/// The settings of a client. Each file may be empty.
/// @param ca_file the CA certificates to trust instead of those of this machine
tls_settings client_tls_settings(bool enabled, std::string ca_file,
                                 std::string certificate_file = {}, std::string key_file = {});

/// The settings of a gRPC port.
tls_settings tls_settings_of(const grpc_tls_options& opts);

/// The settings of the HTTP port.
tls_settings tls_settings_of(const http_options& opts);

} // namespace nacre
