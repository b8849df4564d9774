#pragma once

#include <cstdint>
#include <map>

#include "actors/store/store_rules.hpp"

namespace nacre::test {

/// The store ignores this rule while the object exists.
struct broken_store_rule {
  explicit broken_store_rule(store_rule x);
  broken_store_rule(const broken_store_rule&) = delete;
  broken_store_rule& operator=(const broken_store_rule&) = delete;
  ~broken_store_rule();
};

/// How often the stores of this thread have taken each path.
std::map<store_path, std::uint64_t>& store_paths_taken();

} // namespace nacre::test
