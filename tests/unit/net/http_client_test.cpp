#include "net/http_client.hpp"

#include <future>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/asio/write.hpp>
#include <doctest/doctest.h>

#include "net/tls/tls_context.hpp"
#include "tests/kit/tls_identity.hpp"

TEST_SUITE_BEGIN("http client");

using namespace nacre;
using namespace nacre::test;

namespace {

namespace net = boost::asio;

/// A server with TLS that answers one request with the name that the client asked for in SNI.
class tls_server {
public:
  explicit tls_server(const tls_settings& settings)
    : acceptor_(io_, {net::ip::make_address("127.0.0.1"), 0}),
      done_(std::async(std::launch::async, [this, tls = server_tls(settings)] { serve(tls); })) {}

  std::uint16_t port() const { return acceptor_.local_endpoint().port(); }

private:
  void serve(const tls_context& tls) {
    SSL_CTX_up_ref(tls.get());
    net::ssl::context context(tls.get());
    net::ssl::stream<net::ip::tcp::socket> stream(acceptor_.accept(), context);
    boost::system::error_code failed;
    stream.handshake(net::ssl::stream_base::server, failed);
    std::string in;
    net::read_until(stream, net::dynamic_buffer(in), "\r\n\r\n", failed);
    auto* name = SSL_get_servername(stream.native_handle(), TLSEXT_NAMETYPE_host_name);
    std::string body = name ? name : "none";
    auto head = "HTTP/1.1 200 OK\r\nContent-Length: " + std::to_string(body.size()) + "\r\n\r\n";
    net::write(stream, net::buffer(head + body), failed);
  }

  net::io_context io_;
  net::ip::tcp::acceptor acceptor_;
  std::future<void> done_;
};

/// A server that demands certificates of clients, and its files.
struct strict_server {
  tls_identity authority;
  tls_identity identity{&authority, 3600, "serverAuth"};
  tls_identity client{&authority, 3600, "clientAuth"};
  scratch_files files;
  tls_settings settings{.enabled = true,
                        .clients = client_certificate::required,
                        .certificate = files.write("certificate.pem", identity.certificate()),
                        .key = files.write("key.pem", identity.key()),
                        .trust = files.write("trust.pem", authority.certificate())};
};

} // namespace

TEST_CASE("a server with a certificate only for servers accepts commands that have its own files") {
  strict_server x;
  tls_server server(x.settings);
  CHECK(http_send({"127.0.0.1", server.port(), x.settings, true}, {"GET", "/"}).status == 200);
}

TEST_CASE("a client shows its certificate to a server that demands one") {
  strict_server x;
  tls_settings own{.enabled = true, .trust = x.settings.trust};
  {
    tls_server server(x.settings);
    CHECK_THROWS_AS(http_send({"127.0.0.1", server.port(), own}, {"GET", "/"}), std::runtime_error);
  }
  own.certificate = x.files.write("client.pem", x.client.certificate());
  own.key = x.files.write("client-key.pem", x.client.key());
  tls_server server(x.settings);
  CHECK(http_send({"127.0.0.1", server.port(), own}, {"GET", "/"}).status == 200);
}

TEST_CASE("a request with an unusable file for TLS fails like any other, after the call") {
  boost::asio::io_context io;
  http_address to{"127.0.0.1", 1, client_tls_settings(true, "/nowhere/ca.pem")};
  std::vector<std::string> problems;
  auto done = [&](const std::string& problem, const http_answer&) { problems.push_back(problem); };
  http_start(io, to, {"GET", "/"}, std::chrono::seconds(60), done);
  http_start_kept(io, to, {"GET", "/"}, std::chrono::seconds(60), nullptr, done);
  CHECK(problems.empty());
  io.run();
  REQUIRE(problems.size() == 2);
  for (auto& x : problems)
    CHECK(x.find("/nowhere/ca.pem") != x.npos);
}

TEST_CASE("a token that is too long for a header only fails its request") {
  boost::asio::io_context io;
  std::string found;
  http_start(io, {"127.0.0.1", 1}, {"GET", "/", std::string(70'000, 'a')}, std::chrono::seconds(60),
             [&](const std::string& problem, const http_answer&) { found = problem; });
  io.run();
  CHECK(found.find("too large") != found.npos);
}

TEST_CASE("only names are sent in SNI, no addresses") {
  strict_server x;
  for (auto& [host, name] : {std::pair("127.0.0.1", "none"), std::pair("localhost", "localhost")}) {
    tls_server server(x.settings);
    CHECK(http_send({host, server.port(), x.settings, true}, {"GET", "/"}).body == name);
  }
}

TEST_SUITE_END();
