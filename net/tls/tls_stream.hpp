#pragma once

#include <memory>
#include <string>
#include <string_view>

#include <openssl/ssl.h>

namespace nacre {

/// Requires a certificate for the host that a node dials. An IP address needs an IP entry.
/// @returns whether `host` is an IP address
bool expect_dialed_host(X509_VERIFY_PARAM* rules, const std::string& host);

/// TLS of one connection, without a socket: encrypts and decrypts strings. Keeps no buffers while
/// the connection is idle. One thread. Needs only OpenSSL 1.1.1.
class tls_stream {
public:
  /// Creates the side of a server.
  explicit tls_stream(SSL_CTX* context);

  /// Creates the side of a client. @param host a name or an address that the server's certificate
  /// must contain
  tls_stream(SSL_CTX* context, const std::string& host);

  ~tls_stream();
  tls_stream(const tls_stream&) = delete;
  tls_stream& operator=(const tls_stream&) = delete;

  /// Decrypts received data and appends it to `plain`. Appends TLS' own responses to `out`.
  /// @returns false if the connection has ended or failed
  bool receive(std::string_view bytes, std::string& plain, std::string& out);

  /// Encrypts `plain` and appends it to `out`. @returns false if the handshake is not complete
  bool send(std::string_view plain, std::string& out);

  /// Starts the handshake, as a client.
  bool start(std::string& out) { return receive({}, out, out); }

  /// Notifies the peer that no more data follows.
  void close(std::string& out);

  /// Whether the handshake is complete.
  bool is_open() const { return SSL_is_init_finished(ssl_.get()) != 0; }

  /// Whether the handshake failed, or an error ended the connection.
  bool has_failed() const { return !is_open() || !problem_.empty(); }

  /// The connection as OpenSSL knows it, to read the peer's certificate.
  const SSL* ssl() const { return ssl_.get(); }

  /// The error, for logs.
  std::string problem() const;

private:
  struct pipe;

  explicit tls_stream(SSL* ssl);
  static const BIO_METHOD* pipe_method();

  std::unique_ptr<SSL, decltype(&SSL_free)> ssl_;
  // Only during `receive`, `send` and `close`: the input and output of OpenSSL.

  std::string_view in_;
  std::string* out_ = nullptr;
  std::string problem_;
};

} // namespace nacre
