// HTTP over TLS: behaves like plain HTTP, whatever a client does to TLS.
#include "http/server/server.hpp"
#include "tests/kit/captured_log.hpp"
#include "tests/kit/tls_identity.hpp"

#include <doctest/doctest.h>

#include <array>
#include <csignal>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>
#include <openssl/err.h>

TEST_SUITE_BEGIN("https");

using namespace nacre;
using namespace nacre::test;
using namespace std::literals;

namespace {

namespace net = boost::asio;
using tcp = net::ip::tcp;

constexpr std::size_t long_bytes = 12'000'000;

std::optional<reply> echo_body(http_call& c) {
  return text_reply('[' + std::string(c.request.body) + ']');
}

std::optional<reply> long_text(http_call&) { return text_reply(std::string(long_bytes, 'x')); }

void add_test_calls(api_table& table) {
  auto add = [&](http_method method, std::string_view path, handler handle) {
    table.add({method, path, main_api, handle, api_style::naming_v1, open_to_all, cost::small, ""});
  };
  add(http_method::get, "/v1/ns/echo", echo_body);
  add(http_method::post, "/v1/ns/echo", echo_body);
  add(http_method::get, "/v1/ns/long", long_text);
}

/// A node's certificate, and the settings that use it.
struct https_settings {
  tls_identity authority;
  tls_identity node{&authority};
  scratch_files files;
  options opts;

  https_settings() {
    opts.http.address = "127.0.0.1";
    opts.http.port = 0;
    opts.http.io_threads = 1;
    opts.http.tls.certificate_file = files.write("certificate.pem", node.certificate());
    opts.http.tls.key_file = files.write("key.pem", node.key());
    opts.http.tls.trust_file = files.write("trust.pem", authority.certificate());
  }
};

/// An HTTPS server on a free port.
struct https_front {
  std::shared_ptr<node_context> context;
  io_threads threads{1};
  http_server server{threads, context->options.http,
                     router({context, "127.0.0.1"}, add_test_calls)};

  explicit https_front(const options& opts) : context(std::make_shared<node_context>(opts, 1)) {
    context->store.is_shown = true;
    threads.start();
    server.start();
  }

  /// Waits until all connections are closed, or until the test times out.
  void wait_until_unused() {
    while (server.connections() > 0)
      threads.drain();
  }
};

tcp::socket connect(net::io_context& io, const https_front& to) {
  tcp::socket socket(io);
  socket.connect({net::ip::make_address("127.0.0.1"), to.server.port()});
  socket.set_option(tcp::no_delay(true));
  return socket;
}

std::string request(const std::string& body, const std::string& headers = "") {
  return "POST /nacos/v1/ns/echo HTTP/1.1\r\nHost: x\r\n" + headers
         + "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
}

const std::string last = "Connection: close\r\n";

template <class Stream>
std::string read_all(Stream& from, boost::system::error_code& end) {
  std::string text;
  net::read(from, net::dynamic_buffer(text), end);
  return text;
}

/// The response to plain HTTP.
std::string ask_plain(const https_front& to, const std::string& text) {
  net::io_context io;
  auto socket = connect(io, to);
  net::write(socket, net::buffer(text));
  boost::system::error_code end;
  return read_all(socket, end);
}

/// A client with TLS, which trusts `authority`.
class https_client {
public:
  explicit https_client(const https_front& to, const tls_identity& authority,
                        const tls_identity* own = nullptr, int version = 0)
    : socket_(connect(io_, to)),
      context_(SSL_CTX_new(TLS_client_method()), &SSL_CTX_free),
      ssl_(nullptr, &SSL_free) {
    std::signal(SIGPIPE, SIG_IGN);
    scratch_files files;
    auto file = [&](const std::string& text) { return files.write("x.pem", text); };
    SSL_CTX_load_verify_file(context_.get(), file(authority.certificate()).c_str());
    SSL_CTX_set_verify(context_.get(), SSL_VERIFY_PEER, nullptr);
    SSL_CTX_set_min_proto_version(context_.get(), version);
    SSL_CTX_set_max_proto_version(context_.get(), version);
    if (own) {
      SSL_CTX_use_certificate_file(context_.get(), file(own->certificate()).c_str(),
                                   SSL_FILETYPE_PEM);
      SSL_CTX_use_PrivateKey_file(context_.get(), file(own->key()).c_str(), SSL_FILETYPE_PEM);
    }
    ssl_.reset(SSL_new(context_.get()));
    SSL_set_fd(ssl_.get(), socket_.native_handle());
  }

  /// @returns false if either side refuses the other. With TLS 1.3, the server does so later
  bool shake_hands() {
    ERR_clear_error();
    return SSL_connect(ssl_.get()) == 1;
  }

  void send(std::string_view text) {
    if (!text.empty())
      SSL_write(ssl_.get(), text.data(), static_cast<int>(text.size()));
  }

  /// Reads until the end of a response with a short body, or until the connection ends.
  std::string receive(bool all = false) {
    std::string text;
    std::array<char, 16 * 1024> part{};
    while (all || !text.ends_with("]")) {
      ERR_clear_error();
      auto size = SSL_read(ssl_.get(), part.data(), static_cast<int>(part.size()));
      if (size <= 0)
        break;
      text.append(part.data(), static_cast<std::size_t>(size));
    }
    return text;
  }

  std::string receive_all() { return receive(true); }

  /// @returns the response to a request that closes the connection
  std::string ask(const std::string& body = "a") {
    if (!shake_hands())
      return "";
    send(request(body, last));
    return receive_all();
  }

  /// Sends no more data.
  void finish() {
    SSL_shutdown(ssl_.get());
    socket_.shutdown(tcp::socket::shutdown_send);
  }

  /// Closes the connection without telling the server.
  void reset() {
    socket_.set_option(net::socket_base::linger(true, 0));
    socket_.close();
  }

  /// Whether the server has announced the end of its data.
  bool was_finished() const { return SSL_get_shutdown(ssl_.get()) & SSL_RECEIVED_SHUTDOWN; }

  /// Why the last operation failed.
  static std::string error() {
    auto* text = ERR_reason_error_string(ERR_peek_error());
    return text ? text : "";
  }

private:
  net::io_context io_;
  tcp::socket socket_;
  std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> context_;
  std::unique_ptr<SSL, decltype(&SSL_free)> ssl_;
};

} // namespace

TEST_CASE("HTTPS serves clients with TLS 1.2 and 1.3, and only those that trust its certificate") {
  https_settings x;
  https_front f(x.opts);
  for (auto version : {TLS1_2_VERSION, TLS1_3_VERSION}) {
    https_client client(f, x.authority, nullptr, version);
    CHECK(client.ask().ends_with("[a]"));
    CHECK(client.was_finished());
  }
  tls_identity other;
  CHECK_FALSE(https_client(f, other).shake_hands());
  CHECK_FALSE(https_client(f, x.authority, nullptr, TLS1_1_VERSION).shake_hands());
}

TEST_CASE("a request over TLS means the same however its bytes arrive") {
  https_settings x;
  https_front f(x.opts);
  https_client client(f, x.authority);
  REQUIRE(client.shake_hands());
  for (char c : request("abc"))
    client.send(std::string(1, c));
  CHECK(client.receive().ends_with("[abc]"));
  auto body = std::string(1'000'000, 'x');
  client.send(request(body));
  CHECK(client.receive().ends_with('[' + body + ']'));
  client.send(request("a") + request("b") + request("c", last));
  auto all = client.receive_all();
  CHECK(all.find("[a]HTTP/1.1 200 ") != all.npos);
  CHECK(all.find("[b]HTTP/1.1 200 ") != all.npos);
  CHECK(all.ends_with("[c]"));
}

TEST_CASE("a client over TLS that reads slowly gets a long response completely") {
  https_settings x;
  https_front f(x.opts);
  https_client client(f, x.authority);
  REQUIRE(client.shake_hands());
  client.send("GET /nacos/v1/ns/long HTTP/1.1\r\nHost: x\r\n\r\n" + request("b", last));
  // The server answers others while the response waits for its client.
  CHECK(https_client(f, x.authority).ask().ends_with("[a]"));
  auto text = client.receive_all();
  auto body = text.find("\r\n\r\n") + 4;
  CHECK(text.find_first_not_of('x', body) == body + long_bytes);
  CHECK(text.ends_with("[b]"));
}

TEST_CASE("plain HTTP on a port with TLS is refused with Tomcat's response") {
  captured_log log;
  https_settings x;
  https_front f(x.opts);
  // The response arrives even if the client sends more than the server reads at once.
  for (auto& body : {std::string("a"), std::string(1'000'000, 'x')})
    CHECK(ask_plain(f, request(body))
          == "HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain;charset=UTF-8\r\n"
             "Connection: close\r\n\r\n"
             "Bad Request\r\nThis combination of host and port requires TLS.\r\n");
  CHECK(log.count("http-connection-aborted from 127.0.0.1: it does not use TLS") == 1);
}

TEST_CASE("in compatibility mode, one port serves HTTPS and plain HTTP") {
  https_settings x;
  x.opts.http.tls_compatibility = true;
  https_front f(x.opts);
  CHECK(https_client(f, x.authority).ask().ends_with("[a]"));
  CHECK(ask_plain(f, request("b", last)).ends_with("[b]"));
}

TEST_CASE("with client-auth, HTTPS checks the certificates of clients") {
  https_settings x;
  tls_identity other;
  tls_identity known(&x.authority), unknown(&other);
  for (std::string mode : {"none", "want", "need"}) {
    CAPTURE(mode);
    x.opts.http.tls.client_auth = mode;
    https_front f(x.opts);
    auto serves = [&](const tls_identity* own) {
      return https_client(f, x.authority, own).ask().ends_with("[a]");
    };
    CHECK(serves(&known));
    CHECK(serves(nullptr) == (mode != "need"));
    CHECK(serves(&unknown) == (mode == "none"));
  }
}

TEST_CASE("a client without the required certificate receives the reason, and the log has it") {
  captured_log log;
  https_settings x;
  x.opts.http.tls.client_auth = "need";
  https_front f(x.opts);
  https_client client(f, x.authority);
  client.ask(std::string(1'000'000, 'x'));
  CHECK(https_client::error() == "tlsv13 alert certificate required");
  CHECK(log.count("http-connection-aborted from 127.0.0.1: peer did not return a certificate")
        == 1);
}

TEST_CASE("a stalled handshake is closed like a request that does not arrive") {
  https_settings x;
  x.opts.http.read_timeout = 50ms;
  https_front f(x.opts);
  // Nothing, the first byte of a handshake, and a record that never becomes complete.
  for (auto& sent : {""s, "\x16"s, "\x16\x03\x01\x02\x00\x01"s}) {
    net::io_context io;
    auto socket = connect(io, f);
    net::write(socket, net::buffer(sent));
    boost::system::error_code end;
    CHECK(read_all(socket, end).empty());
  }
  https_client silent(f, x.authority);
  REQUIRE(silent.shake_hands());
  CHECK(silent.receive_all().empty());
  f.wait_until_unused();
}

TEST_CASE("connections over TLS that end abruptly are removed, and others continue") {
  https_settings x;
  https_front f(x.opts);
  https_client other(f, x.authority);
  REQUIRE(other.shake_hands());
  for (auto& sent :
       {"\x16"s, "\x16\x03\x01\x02\x00\x01"s, "\x16\x03\x01\xff\xff!"s, "\x16!!!!!!!"s}) {
    net::io_context io;
    net::write(*std::make_unique<tcp::socket>(connect(io, f)), net::buffer(sent));
  }
  for (auto& sent :
       {std::string(), request("a").substr(0, 20), request("a"), request("a") + request("b")}) {
    https_client client(f, x.authority);
    REQUIRE(client.shake_hands());
    client.send(sent);
    client.reset();
  }
  other.send(request("a", last));
  CHECK(other.receive_all().ends_with("[a]"));
  f.wait_until_unused();
}

TEST_CASE("a client that closes its side of TLS still gets its response") {
  https_settings x;
  https_front f(x.opts);
  https_client client(f, x.authority);
  REQUIRE(client.shake_hands());
  client.send(request("a"));
  client.finish();
  CHECK(client.receive_all().ends_with("[a]"));
  f.wait_until_unused();
}

TEST_CASE("at the connection limit, silent connections over TLS close first") {
  https_settings x;
  x.opts.http.connections_max = 4;
  https_front f(x.opts);
  https_client client(f, x.authority);
  REQUIRE(client.shake_hands());
  client.send(request("a"));
  CHECK(client.receive().ends_with("[a]"));
  std::vector<std::unique_ptr<https_client>> silent;
  silent.reserve(10);
  for (int i = 0; i < 10; ++i)
    silent.push_back(std::make_unique<https_client>(f, x.authority));
  CHECK(https_client(f, x.authority).ask("b").ends_with("[b]"));
  client.send(request("c"));
  CHECK(client.receive().ends_with("[c]"));
}

TEST_CASE("new HTTPS connections use the certificate that has replaced another") {
  https_settings x;
  captured_log log;
  https_front f(x.opts);
  https_client early(f, x.authority);
  REQUIRE(early.shake_hands());
  tls_identity authority;
  tls_identity next(&authority);
  x.files.write("certificate.pem", next.certificate());
  x.files.write("key.pem", next.key());
  REQUIRE(log.wait_for("tls-reloaded"));
  CHECK(https_client(f, authority).ask().ends_with("[a]"));
  early.send(request("a", last));
  CHECK(early.receive_all().ends_with("[a]"));
}

TEST_SUITE_END();
