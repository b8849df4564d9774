#include "cli/server.hpp"

#include <doctest/doctest.h>

#include "cli/failure.hpp"

TEST_SUITE_BEGIN("cli");

using namespace nacre::cli;

namespace {

/// Scheme, host, port and path.
std::string parts_of(const std::string& text) {
  auto x = parse_server(text);
  return std::string(x.address.tls.enabled ? "https" : "http") + ' ' + x.address.host + ' '
         + std::to_string(x.address.port) + ' ' + x.context_path;
}

} // namespace

TEST_CASE("a server is a host, a host with a port or a URL") {
  CHECK(parts_of("node1") == "http node1 8848 /nacos");
  CHECK(parts_of("node1:9000") == "http node1 9000 /nacos");
  CHECK(parts_of("https://node1:8848/") == "https node1 8848 /nacos");
  CHECK(parts_of("http://node1:80/registry/") == "http node1 80 /registry");
  CHECK(parts_of("[::1]:9000") == "http ::1 9000 /nacos");
  CHECK(parts_of("fe80::1") == "http fe80::1 8848 /nacos");
}

TEST_CASE("a URL without a port has that of its scheme") {
  CHECK(parts_of("https://node1") == "https node1 443 /nacos");
  CHECK(parts_of("http://[::1]/registry") == "http ::1 80 /registry");
  CHECK(with_ports("https://node1/registry/") == "https://node1:443/registry/");
  CHECK(with_ports("http://node1:80") == "http://node1:80");
  CHECK(with_ports("node1") == "node1");
  contexts known{"a", {{"a", "https://node1"}}};
  CHECK(choose_servers({}, known).front().address.port == 443);
}

TEST_CASE("--port names a node on this machine, whatever context is in use") {
  contexts known{"other", {{"other", "node1"}}};
  auto address = choose_servers({nullptr, {{"--port", "18400"}}}, known).front().address;
  CHECK(address.host == "127.0.0.1");
  CHECK(address.port == 18400);
  for (auto& [option, value] :
       std::map<std::string, std::string>{{"--server", "node1"}, {"--context", "other"}})
    CHECK_THROWS_AS(choose_servers({nullptr, {{"--port", "1"}, {option, value}}}, known), failure);
  CHECK_THROWS_AS(choose_servers({nullptr, {{"--port", "x"}}}, known), failure);
}

TEST_CASE("a context shows its own certificate to the server") {
  contexts known{"a", {{"a", "https://node1", "", "", "/ca.pem", "/cert.pem", "/key.pem"}}};
  auto address = choose_servers({}, known).front().address;
  CHECK(address.tls.certificate == "/cert.pem");
  CHECK(address.tls.key == "/key.pem");
  CHECK_FALSE(address.knows_server);
}

TEST_CASE("other texts are no servers") {
  for (auto* text : {"", "http://", "ftp://node1", "node1:0", "node1:99999", "node1:x", "[::1",
                     "user:secret@node1", "user@node1", "a b"}) {
    CAPTURE(text);
    CHECK_THROWS_AS(parse_server(text), failure);
  }
}

TEST_CASE("--server and contexts take several addresses") {
  contexts known{"a", {{"a", with_ports("https://node1, https://node2:8848,"), "ann"}}};
  CHECK(known.all[0].server == "https://node1:443,https://node2:8848");
  auto all = choose_servers({}, known);
  REQUIRE(all.size() == 2);
  CHECK(all[1].name() == "node2:8848");
  CHECK(all[1].user == "ann");
  CHECK(choose_servers({nullptr, {{"--server", "a,[::2]:1,c"}}}, known).size() == 3);
  for (auto* list : {",", "a,b c", "https://a,b"}) {
    CHECK_THROWS_AS(choose_servers({nullptr, {{"--server", list}}}, known), failure);
    CHECK_THROWS_AS(with_ports(list), failure);
  }
}

TEST_SUITE_END();
