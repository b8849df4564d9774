#include "protocol/bridge/server_url.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("addresses of Nacos servers");

using namespace nacre;

TEST_CASE("scheme, port and path can be left out") {
  auto x = parse_server_url("10.0.0.1");
  REQUIRE(x);
  CHECK(x->host == "10.0.0.1");
  CHECK(x->port == 8848);
  CHECK(x->grpc_port() == 9848);
  CHECK(x->context_path == "/nacos");
  CHECK_FALSE(x->uses_tls);
  auto full = parse_server_url("https://nacos.example:443/registry/");
  REQUIRE(full);
  CHECK(full->host == "nacos.example");
  CHECK(full->port == 443);
  CHECK(full->context_path == "/registry");
  CHECK(full->uses_tls);
  CHECK(parse_server_url("http://[fd00::1]:8848")->host == "fd00::1");
  CHECK(parse_server_url("10.0.0.1/a://b")->host == "10.0.0.1");
  CHECK(parse_server_url("http://10.0.0.1:8848/")->context_path.empty());
}

TEST_CASE("other texts are refused") {
  for (auto text : {"", "http://", "ftp://a", "http://a:0", "http://a:99999", "http://a:65000",
                    "http://a b", "http://user@a", "a:x"}) {
    CAPTURE(text);
    CHECK_FALSE(parse_server_url(text));
  }
}

TEST_SUITE_END();
