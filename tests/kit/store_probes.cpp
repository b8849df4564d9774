#include "tests/kit/store_probes.hpp"

namespace nacre {

namespace {

thread_local store_rule broken_rule_of_store = store_rule::none;

} // namespace

bool holds(store_rule x) { return x != broken_rule_of_store; }

void note_path(store_path x) { ++test::store_paths_taken()[x]; }

namespace test {

broken_store_rule::broken_store_rule(store_rule x) { broken_rule_of_store = x; }
broken_store_rule::~broken_store_rule() { broken_rule_of_store = store_rule::none; }

std::map<store_path, std::uint64_t>& store_paths_taken() {
  thread_local std::map<store_path, std::uint64_t> counts;
  return counts;
}

} // namespace test
} // namespace nacre
