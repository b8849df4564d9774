#include "net/tls/tls_context.hpp"

#include <algorithm>
#include <stdexcept>
#include <string>
#include <string_view>

#include <openssl/err.h>

#include "net/tls/key_store.hpp"
#include "net/tls/pem_file.hpp"
#include "net/tls/system_authorities.hpp"
#include "net/tls/verify_client.hpp"

namespace nacre {

namespace {

tls_file certificate_of(const tls_settings& x) { return {"TLS certificate", x.certificate}; }
tls_file key_of(const tls_settings& x) { return {"TLS key", x.key}; }
tls_file trust_of(const tls_settings& x) { return {"TLS trust collection", x.trust}; }
tls_file key_store_of(const tls_settings& x) { return {"TLS key store", x.key_store}; }
tls_file trust_store_of(const tls_settings& x) { return {"TLS trust store", x.trust_store}; }

/// The reason why OpenSSL refuses a certificate.
std::string_view refusal(std::string_view usual) {
  auto error = ERR_peek_last_error();
  auto reason = ERR_GET_LIB(error) == ERR_LIB_SSL ? ERR_GET_REASON(error) : 0;
  bool is_weak = reason == SSL_R_EE_KEY_TOO_SMALL || reason == SSL_R_CA_KEY_TOO_SMALL
                 || reason == SSL_R_CA_MD_TOO_WEAK;
  return is_weak ? "its key or signature is too weak" : usual;
}

/// Java has one list of ciphers for all versions of TLS, and OpenSSL has two. A version without
/// ciphers is not used.
void limit_to(SSL_CTX* context, const tls_settings& settings) {
  bool allows_1_2 = settings.allows_1_2, allows_1_3 = settings.allows_1_3;
  if (!settings.ciphers.empty()) {
    std::string for_1_2, for_1_3;
    for (std::string_view rest = settings.ciphers; !rest.empty();) {
      std::string name(rest.substr(0, rest.find_first_of(",: ")));
      rest.remove_prefix(std::min(rest.size(), name.size() + 1));
      std::string_view known = OPENSSL_cipher_name(name.c_str());
      if (known == name)
        for_1_3.append(known).append(":");
      else
        for_1_2.append(known == "(NONE)" ? name : known).append(":");
    }
    allows_1_2 = allows_1_2 && SSL_CTX_set_cipher_list(context, for_1_2.c_str()) == 1;
    allows_1_3 =
      allows_1_3 && !for_1_3.empty() && SSL_CTX_set_ciphersuites(context, for_1_3.c_str()) == 1;
  }
  if (!allows_1_2 && !allows_1_3)
    throw std::runtime_error("can't use the TLS ciphers \"" + settings.ciphers
                             + "\": there is none for the enabled versions of TLS");
  SSL_CTX_set_min_proto_version(context, allows_1_2 ? TLS1_2_VERSION : TLS1_3_VERSION);
  SSL_CTX_set_max_proto_version(context, allows_1_3 ? TLS1_3_VERSION : TLS1_2_VERSION);
}

tls_context make_context(const SSL_METHOD* method, const tls_settings& settings) {
  tls_context context(SSL_CTX_new(method), &SSL_CTX_free);
  if (!context)
    throw std::runtime_error("OpenSSL can't create a TLS context");
  limit_to(context.get(), settings);
  SSL_CTX_set_options(context.get(), SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_COMPRESSION);
  SSL_CTX_set_mode(context.get(), SSL_MODE_RELEASE_BUFFERS);
  return context;
}

void use_pem_files(SSL_CTX* context, const tls_settings& settings) {
  auto certificate = certificate_of(settings);
  auto key = key_of(settings);
  auto parsed_key = read_pem_key(key, settings.key_password);
  auto chain = read_pem_certificates(certificate);
  if (chain.empty() || SSL_CTX_use_certificate(context, chain.front().get()) != 1)
    throw certificate.unusable(refusal("it does not start with a PEM certificate"));
  for (auto next = chain.begin() + 1; next != chain.end(); ++next)
    SSL_CTX_add1_chain_cert(context, next->get());
  // OpenSSL would keep a key of another type for a second certificate.
  if (!parsed_key || X509_check_private_key(chain.front().get(), parsed_key.get()) != 1
      || SSL_CTX_use_PrivateKey(context, parsed_key.get()) != 1)
    throw key.unusable(
      settings.key_password.empty()
        ? "it is not an unencrypted PEM key, or does not match the certificate"
        : "it is not a PEM key with this password, or does not match the certificate");
}

void use_key_store(SSL_CTX* context, const tls_settings& settings) {
  auto file = key_store_of(settings);
  auto store = read_key_store(file, settings.key_store_password, settings.key_password);
  auto* key = find_key(store, file, settings.key_alias);
  auto own = std::ranges::find_if(
    store.certificates, [&](auto& x) { return X509_check_private_key(x.get(), key) == 1; });
  if (own == store.certificates.end())
    throw file.unusable("it contains no certificate for its key");
  if (SSL_CTX_use_cert_and_key(context, own->get(), key, nullptr, 1) != 1)
    throw file.unusable(refusal("OpenSSL refuses its certificate"));
  for (auto& x : store.certificates)
    if (x != *own)
      SSL_CTX_add1_chain_cert(context, x.get());
  // Removes certificates that do not belong to the chain.
  SSL_CTX_build_cert_chain(context, SSL_BUILD_CHAIN_FLAG_CHECK | SSL_BUILD_CHAIN_FLAG_NO_ROOT
                                      | SSL_BUILD_CHAIN_FLAG_IGNORE_ERROR);
}

void use_identity(SSL_CTX* context, const tls_settings& settings) {
  if (settings.certificate.empty() && !settings.key_store.empty())
    use_key_store(context, settings);
  else
    use_pem_files(context, settings);
}

/// Trusts all `certificates`. @throws `none` if there are none
void trust_all_in(const std::vector<certificate_ptr>& certificates, SSL_CTX* context,
                  const std::runtime_error& none) {
  if (certificates.empty())
    throw none;
  for (auto& x : certificates)
    X509_STORE_add_cert(SSL_CTX_get_cert_store(context), x.get());
}

/// Loads the trusted certificates. @returns false if the settings name none
bool use_trust(SSL_CTX* context, const tls_settings& settings) {
  if (!settings.trust.empty()) {
    auto trust = trust_of(settings);
    trust_all_in(read_pem_certificates(trust), context,
                 trust.unusable("it contains no PEM certificate"));
  }
  if (!settings.trust_store.empty()) {
    auto trust = trust_store_of(settings);
    trust_all_in(read_key_store(trust, settings.trust_store_password).certificates, context,
                 trust.unusable("it contains no certificate"));
  }
  return !settings.trust.empty() || !settings.trust_store.empty();
}

int verify_mode(client_certificate clients) {
  switch (clients) {
    case client_certificate::ignored:
      return SSL_VERIFY_NONE;
    case client_certificate::optional:
      return SSL_VERIFY_PEER;
    case client_certificate::required:
      return SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT;
  }
  return SSL_VERIFY_NONE;
}

/// Selects HTTP/2 from the protocols that a client offers. Not called for clients that offer none.
int choose_protocol(SSL*, const unsigned char** chosen, unsigned char* chosen_size,
                    const unsigned char* offered, unsigned offered_size, void*) {
  static constexpr unsigned char h2[] = {2, 'h', '2'};
  auto* out = const_cast<unsigned char**>(chosen);
  return SSL_select_next_proto(out, chosen_size, h2, sizeof h2, offered, offered_size)
             == OPENSSL_NPN_NEGOTIATED
           ? SSL_TLSEXT_ERR_OK
           : SSL_TLSEXT_ERR_ALERT_FATAL;
}

} // namespace

tls_context server_tls(const tls_settings& settings) {
  if (!settings.enabled)
    return nullptr;
  auto context = make_context(TLS_server_method(), settings);
  use_identity(context.get(), settings);
  bool trusts = use_trust(context.get(), settings);
  bool accepts_any = !trusts && settings.trusts_any;
  // Without trusted certificates, no client's certificate would be accepted.
  if (!trusts && !accepts_any && settings.clients != client_certificate::ignored)
    throw trust_of(settings).unusable("it is missing or empty");
  SSL_CTX_set_verify(context.get(), verify_mode(settings.clients), nullptr);
  SSL_CTX_set_cert_verify_callback(context.get(),
                                   accepts_any                    ? accept_any_certificate
                                   : settings.clients_are_servers ? verify_node
                                                                  : verify_client,
                                   nullptr);
  // With session tickets, a client could reconnect after its certificate was revoked.
  static constexpr unsigned char name[] = "nacre";
  SSL_CTX_set_session_id_context(context.get(), name, sizeof name - 1);
  SSL_CTX_set_session_cache_mode(context.get(), SSL_SESS_CACHE_OFF);
  SSL_CTX_set_num_tickets(context.get(), 0);
  SSL_CTX_set_options(context.get(), SSL_OP_NO_TICKET);
  if (settings.http2)
    SSL_CTX_set_alpn_select_cb(context.get(), choose_protocol, nullptr);
  return context;
}

tls_context client_tls(const tls_settings& settings) {
  if (!settings.enabled)
    return nullptr;
  auto context = make_context(TLS_client_method(), settings);
  if (!settings.key.empty())
    use_identity(context.get(), settings);
  bool trusts = use_trust(context.get(), settings);
  if (!trusts && settings.trusts_any)
    SSL_CTX_set_cert_verify_callback(context.get(), accept_any_certificate, nullptr);
  else if (!trusts)
    trust_system_authorities(context.get());
  SSL_CTX_set_verify(context.get(), SSL_VERIFY_PEER, nullptr);
  static constexpr unsigned char h2[] = {2, 'h', '2'};
  SSL_CTX_set_alpn_protos(context.get(), h2, sizeof h2);
  return context;
}

} // namespace nacre
