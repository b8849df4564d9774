#include "net/tls/tls_settings.hpp"

#include <utility>

namespace nacre {

tls_settings client_tls_settings(bool enabled, std::string ca_file, std::string certificate_file,
                                 std::string key_file) {
  return {.enabled = enabled,
          .certificate = std::move(certificate_file),
          .key = std::move(key_file),
          .trust = std::move(ca_file)};
}

tls_settings tls_settings_of(const grpc_tls_options& opts) {
  return {.enabled = opts.tls_enabled,
          .plain_too = opts.tls_compatibility,
          .http2 = true,
          .clients =
            opts.tls_client_auth ? client_certificate::required : client_certificate::ignored,
          .trusts_any = opts.tls_trust_all,
          .certificate = opts.tls_certificate_file,
          .key = opts.tls_key_file,
          .trust = opts.tls_trust_file,
          .key_password = opts.tls_key_password};
}

tls_settings tls_settings_of(const http_options& opts) {
  auto& tls = opts.tls;
  auto& versions = tls.enabled_protocols;
  auto lists = [&](const char* version) { return versions.empty() || versions.contains(version); };
  return {.enabled = tls.is_enabled(),
          .plain_too = opts.tls_compatibility,
          .clients = tls.client_auth == "need"   ? client_certificate::required
                     : tls.client_auth == "want" ? client_certificate::optional
                                                 : client_certificate::ignored,
          .certificate = tls.certificate_file,
          .key = tls.key_file,
          .trust = tls.trust_file,
          .key_store = tls.key_store,
          .key_store_password = tls.key_store_password,
          .key_alias = tls.key_alias,
          .key_password = tls.key_password,
          .trust_store = tls.trust_store,
          .trust_store_password = tls.trust_store_password,
          .allows_1_2 = lists("TLSv1.2") && (!versions.empty() || tls.protocol != "TLSv1.3"),
          .allows_1_3 = lists("TLSv1.3"),
          .ciphers = tls.ciphers};
}

} // namespace nacre
