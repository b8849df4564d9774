#include "tests/kit/broken_distro_rule.hpp"

namespace nacre {

namespace {

thread_local distro_rule broken_rule_of_distro = distro_rule::none;

} // namespace

bool holds(distro_rule x) { return x != broken_rule_of_distro; }

namespace test {

broken_distro_rule::broken_distro_rule(distro_rule x) { broken_rule_of_distro = x; }
broken_distro_rule::~broken_distro_rule() { broken_rule_of_distro = distro_rule::none; }

} // namespace test
} // namespace nacre
