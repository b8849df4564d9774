#include "io/encryption.hpp"

#include <stdexcept>

#ifdef NACRE_CLIENT_TLS

#include <openssl/err.h>

#include "net/tls/tls_stream.hpp"

namespace nacre::sdk {

namespace {

using tls_context = std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)>;

void require(int result, const std::string& what) {
  if (result == 1)
    return;
  auto* reason = ERR_reason_error_string(ERR_peek_last_error());
  ERR_clear_error();
  throw std::runtime_error("can't use " + what + (reason ? std::string(": ") + reason : ""));
}

void use_certificate(SSL_CTX* context, const connection_options& options) {
  auto& certificate = options.tls_certificate;
  auto& key = options.tls_key.empty() ? certificate : options.tls_key;
  // Also if it is empty. Otherwise, OpenSSL would ask on the terminal, and block the I/O thread.
  SSL_CTX_set_default_passwd_cb_userdata(context,
                                         const_cast<char*>(options.tls_key_password.c_str()));
  require(SSL_CTX_use_certificate_chain_file(context, certificate.c_str()),
          "the certificate in " + certificate);
  require(SSL_CTX_use_PrivateKey_file(context, key.c_str(), SSL_FILETYPE_PEM), "the key in " + key);
  // OpenSSL has only compared them if they have the same type.
  require(SSL_CTX_check_private_key(context),
          "the key in " + key + " for the certificate in " + certificate);
}

tls_context make_context(const connection_options& options) {
  tls_context x(SSL_CTX_new(TLS_client_method()), &SSL_CTX_free);
  require(x != nullptr, "OpenSSL");
  SSL_CTX_set_min_proto_version(x.get(), TLS1_2_VERSION);
  SSL_CTX_set_verify(x.get(), options.tls_trusts_all ? SSL_VERIFY_NONE : SSL_VERIFY_PEER, nullptr);
  if (options.tls_ca.empty())
    SSL_CTX_set_default_verify_paths(x.get());
  else
    require(SSL_CTX_load_verify_locations(x.get(), options.tls_ca.c_str(), nullptr),
            "the certificates in " + options.tls_ca);
  if (!options.tls_certificate.empty())
    use_certificate(x.get(), options);
  return x;
}

class openssl_encryption final : public encryption {
public:
  openssl_encryption(tls_context context, const std::string& host)
    : context_(std::move(context)), stream_(context_.get(), host) {}

  void start(std::string& out) override { stream_.start(out); }
  bool receive(std::string_view bytes, std::string& plain, std::string& out) override {
    return stream_.receive(bytes, plain, out);
  }
  void send(std::string_view plain, std::string& out) override { stream_.send(plain, out); }
  void close(std::string& out) override { stream_.close(out); }
  bool is_open() const override { return stream_.is_open(); }
  std::string problem() const override { return stream_.problem(); }

private:
  const tls_context context_;
  tls_stream stream_;
};

} // namespace

std::unique_ptr<encryption> encrypt(const connection_options& options, const std::string& host,
                                    bool is_http2) {
  auto context = make_context(options);
  static constexpr unsigned char h2[] = {2, 'h', '2'};
  if (is_http2)
    SSL_CTX_set_alpn_protos(context.get(), h2, sizeof h2);
  return std::make_unique<openssl_encryption>(std::move(context), host);
}

} // namespace nacre::sdk

#else

namespace nacre::sdk {

std::unique_ptr<encryption> encrypt(const connection_options&, const std::string&, bool) {
  throw std::runtime_error("this client was built without TLS");
}

} // namespace nacre::sdk

#endif
