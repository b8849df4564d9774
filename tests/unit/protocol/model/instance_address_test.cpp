#include "protocol/model/instance_address.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("addresses of instances");

using namespace nacre;

TEST_CASE("an IPv6 address names an instance, whether or not either has brackets") {
  for (std::string_view ip : {"[fd00::6]", "fd00::6"}) {
    for (std::string_view text : {"[fd00::6]:80", "[fd00::6]", "fd00::6", "fd00::6:80"})
      CHECK_MESSAGE(is_address_of(text, ip, 80), text, " for ", ip);
    for (std::string_view text : {"[fd00::6]:81", "[fd00::66]", "fd00::66", "[fd00::6", ""})
      CHECK_MESSAGE(!is_address_of(text, ip, 80), text, " for ", ip);
  }
}
