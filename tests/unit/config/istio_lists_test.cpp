#include <doctest/doctest.h>

#include "config/istio_lists.hpp"

TEST_SUITE_BEGIN("options for Istio");

using namespace nacre;

TEST_CASE("a list of ports may be empty, and has only ports") {
  CHECK(parse_ports(" 80, 8080 ,") == std::set<std::uint16_t>{80, 8080});
  CHECK(parse_ports("") == std::set<std::uint16_t>());
  for (std::string text : {"0", "65536", "-1", "80 8080", "8000-9000", "http"})
    CHECK_MESSAGE(!parse_ports(text), text);
}

TEST_CASE("each service with an address has a full name and its own address") {
  CHECK(parse_host_addresses("a.DEFAULT_GROUP.public = 240.1.0.1, b.g.dev.nacos=FD00::1")
        == std::map<std::string, std::string>{{"a.DEFAULT_GROUP.public", "240.1.0.1"},
                                              {"b.g.dev.nacos", "fd00::1"}});
  for (std::string text : {"db=240.1.0.1", "a.g.dev", "a.g.dev=0.0.0.0", "a.g.dev=240.1.0.0/16",
                           "a.g.dev=240.1.0.1,b.g.dev=240.1.0.1", "a.g.dev=::1,a.g.dev=::2"})
    CHECK_MESSAGE(!parse_host_addresses(text), text);
}

TEST_SUITE_END();
