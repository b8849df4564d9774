#include "tests/kit/broken_rule.hpp"

namespace nacre {

namespace {

template <class Rule>
thread_local Rule ignored_rule = Rule::none;

} // namespace

bool holds(distro_rule x) { return x != ignored_rule<distro_rule>; }
bool holds(store_rule x) { return x != ignored_rule<store_rule>; }
bool sites::holds(rule x) { return x != ignored_rule<rule>; }

namespace test {

// Not in the header: a test that breaks a rule must make the linker take this file from the
// library. Otherwise, the node's weak definitions of `holds` could stay in effect.
template <class Rule>
broken_rule<Rule>::broken_rule(Rule x) {
  ignored_rule<Rule> = x;
}

template <class Rule>
broken_rule<Rule>::~broken_rule() {
  ignored_rule<Rule> = Rule::none;
}

template struct broken_rule<distro_rule>;
template struct broken_rule<store_rule>;
template struct broken_rule<sites::rule>;

} // namespace test
} // namespace nacre
