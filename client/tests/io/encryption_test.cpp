// TLS between the client and servers on loopback.
#include <doctest/doctest.h>

#include "io/encryption.hpp"
#include "tests/io/connected_client.hpp"
#include "tests/io/loopback_server.hpp"
#include "tests/io/server_context.hpp"

TEST_SUITE_BEGIN("encryption");

using namespace nacre::sdk;
using namespace nacre::sdk::test;
using nacre::test::scratch_files;
using nacre::test::tls_identity;

TEST_CASE("TLS encrypts gRPC and logins, and checks certificates") {
  scratch_files files;
  tls_identity authority, stranger, identity(&authority);
  auto context = server_context(files, identity);
  loopback_server server(serve_both(scripted_server::usual_answer,
                                    [](const std::string&) {
                                      return http_response_of(
                                        200, R"({"accessToken":"a","tokenTtl":18000})");
                                    }),
                         context.get());
  auto options = options_for("https://" + server.address());
  options.username = "shop";
  options.tls_ca = files.write("ca.pem", authority.certificate());
  std::string expected;
  SUBCASE("good") {}
  SUBCASE("of an unknown authority") {
    options.tls_ca = files.write("ca.pem", stranger.certificate());
    expected = "TLS: certificate";
  }
  SUBCASE("for another host") {
    options.servers = {"https://localhost:" + std::to_string(server.port)};
    expected = "TLS: hostname mismatch";
  }
  SUBCASE("missing file") {
    options.tls_ca = "/missing.pem";
    expected = "can't use the certificates in /missing.pem: ";
  }
  SUBCASE("any is accepted") {
    options.tls_ca = "";
    options.tls_trusts_all = true;
  }
  connected_client client(options);
  if (expected.empty()) {
    REQUIRE(client.opens());
    CHECK(!client.ask("InstanceRequest").problem);
    CHECK(client.logged.empty());
  } else {
    auto why = client.end();
    CHECK_MESSAGE(why.message.find(expected) != why.message.npos, why.message);
  }
}

TEST_CASE("TLS on one side only is reported") {
  scratch_files files;
  tls_identity identity;
  auto context = server_context(files, identity);
  bool has_server = true;
  SUBCASE("server") {}
  SUBCASE("client") { has_server = false; }
  loopback_server server(serve_both(scripted_server::usual_answer),
                         has_server ? context.get() : nullptr);
  auto options = options_for(server.address());
  options.tls = !has_server;
  connected_client client(options);
  auto why = client.end().message;
  CHECK_MESSAGE(why.find("TLS") != why.npos, why);
}

TEST_CASE("a password is encrypted if any option or address asks for TLS") {
  std::atomic<int> encrypted = 0, plain = 0;
  loopback_server server([&](served_connection& x) {
    constexpr char handshake = 22;
    if (auto first = x.read(); !first.empty())
      ++(first.front() == handshake ? encrypted : plain);
  });
  auto options = options_for("http://" + server.address());
  std::string listed;
  bool must_encrypt = true;
  SUBCASE("an option") { options.tls = true; }
  SUBCASE("another address") { options.servers.push_back("https://127.0.0.1:1"); }
  SUBCASE("an option, with a list from a URL") {
    options.tls = true;
    listed = "http://" + server.address();
  }
  SUBCASE("an address in that list") { listed = "https://" + server.address(); }
  SUBCASE("except with Java's option for gRPC") {
    options.tls_by_default = true;
    must_encrypt = false;
  }
  loopback_server lists(serve_both({}, [&](auto&) { return http_response_of(200, listed); }));
  if (!listed.empty())
    options.servers = {"http://" + lists.address() + "/serverlist"};
  options.username = "shop";
  options.protocol = protocol::http;
  connected_client client(options);
  client.end();
  for (bool is_known = listed.empty(); !is_known; std::this_thread::yield())
    client.run([&] { is_known = !client.thread().outside().servers().empty(); });
  client.reconnect();
  client.end();
  CHECK((encrypted > 0) == must_encrypt);
  CHECK((plain > 0) == !must_encrypt);
}

TEST_CASE("a key of another type than its certificate is reported") {
  scratch_files files;
  std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key(
    EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"), &EVP_PKEY_free);
  connection_options options;
  options.tls_certificate = files.write("client.pem", tls_identity().certificate());
  options.tls_key = files.write("key.pem", "");
  auto* out = BIO_new_file(options.tls_key.c_str(), "w");
  CHECK(PEM_write_bio_PrivateKey(out, key.get(), nullptr, nullptr, 0, nullptr, nullptr) == 1);
  BIO_free(out);
  CHECK_THROWS_AS(encrypt(options, "127.0.0.1", false), std::runtime_error);
}

TEST_SUITE_END();
