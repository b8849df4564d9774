#include "net/tls/trusting_context.hpp"

#include <boost/asio/ssl.hpp>

#include "net/tls/system_authorities.hpp"
#include "net/tls/tls_context.hpp"
#include "net/tls/tls_file.hpp"

namespace nacre {

namespace {

namespace net = boost::asio;

/// Shows the certificate in these settings to servers that demand one. @returns the certificate
X509* show_certificate(net::ssl::context& context, const tls_context& identity) {
  auto* certificate = SSL_CTX_get0_certificate(identity.get());
  STACK_OF(X509)* chain = nullptr;
  SSL_CTX_get0_chain_certs(identity.get(), &chain);
  SSL_CTX_use_cert_and_key(context.native_handle(), certificate,
                           SSL_CTX_get0_privatekey(identity.get()), chain, 1);
  return certificate;
}

/// Accepts only the certificate that the server's own settings contain.
void expect_own_certificate(net::ssl::context& context, const tls_settings& server) {
  auto identity = server_tls(server);
  auto* certificate = show_certificate(context, identity);
  context.set_verify_callback([identity, certificate](bool, net::ssl::verify_context& seen) {
    auto* x = seen.native_handle();
    return X509_STORE_CTX_get_error_depth(x) > 0
           || X509_cmp(X509_STORE_CTX_get_current_cert(x), certificate) == 0;
  });
}

/// Accepts certificates for this host from trusted authorities.
void expect_host(net::ssl::context& context, const std::string& host, const tls_settings& tls) {
  if (tls.trust.empty()) {
    trust_system_authorities(context.native_handle());
  } else {
    tls_file file{"CA certificates", tls.trust};
    file.check_readable();
    boost::system::error_code failed;
    context.load_verify_file(tls.trust, failed);
    if (failed)
      throw file.unusable("it contains no PEM certificate");
  }
  context.set_verify_callback(net::ssl::host_name_verification(host));
  if (!tls.certificate.empty())
    show_certificate(context,
                     server_tls({.enabled = true, .certificate = tls.certificate, .key = tls.key}));
}

} // namespace

net::ssl::context trusting_context(const std::string& host, const tls_settings& settings,
                                   bool knows_server) {
  net::ssl::context result(net::ssl::context::tls_client);
  if (!settings.enabled)
    return result;
  result.set_verify_mode(net::ssl::verify_peer);
  knows_server ? expect_own_certificate(result, settings) : expect_host(result, host, settings);
  return result;
}

} // namespace nacre
