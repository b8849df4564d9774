#include "config/network_list.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("network list");

using namespace nacre;

TEST_CASE("a list contains the addresses of its networks") {
  struct {
    const char* networks;
    const char* address;
    bool contained;
  } cases[] = {
    {"", "10.0.0.1", false},
    {"10.0.0.0/8", "10.255.0.1", true},
    {"10.0.0.0/8", "11.0.0.1", false},
    {"10.0.0.0/8", "::ffff:10.0.0.1", true},
    {"10.0.0.0/8", "a00::1", false},
    {"192.168.7.128/25", "192.168.7.127", false},
    {"192.168.7.128/25", "192.168.7.200", true},
    {"10.1.2.3", "10.1.2.3", true},
    {"10.1.2.3", "10.1.2.4", false},
    {"fd00::/8, 10.0.0.0/9", "fd12::3", true},
    {"fd00::/8,10.0.0.0/9", "10.127.1.1", true},
    {"fd00::/8,10.0.0.0/9", "10.128.1.1", false},
    {"0.0.0.0/0", "8.8.8.8", true},
    {"0.0.0.0/0", "fd12::3", false},
    {"::/0", "8.8.8.8", true},
    {"::1", "::1", true},
  };
  for (auto& x : cases) {
    CAPTURE(x.networks);
    CAPTURE(x.address);
    auto list = network_list::parse(x.networks);
    REQUIRE(list);
    CHECK(list->contains(*parse_ip_address(x.address)) == x.contained);
  }
  for (auto wrong : {"10.0.0.0/33", "fd00::/129", "10.0.0/8", "10.0.0.0/", "10.0.0.0/x", "host",
                     "10.0.0.0/8;10.1.0.0/16", "10.0.0.0/-1", "010.0.0.1"})
    CHECK_MESSAGE(!network_list::parse(wrong), wrong);
}

TEST_CASE("a list knows whether an address has bits after its prefix") {
  auto has_host_bits = [](const char* text) {
    return network_list::parse(text).value_or(network_list()).has_host_bits();
  };
  for (auto text : {"10.1.0.0/1", "10.1.0.5/16", "10.0.0.0/8,fd00::1/64", "192.168.7.192/25"})
    CHECK_MESSAGE(has_host_bits(text), text);
  for (auto text : {"", "10.1.0.0/16", "10.1.2.3", "0.0.0.0/0,::/0", "192.168.7.128/25", "::1"})
    CHECK_MESSAGE(!has_host_bits(text), text);
}

TEST_SUITE_END();
