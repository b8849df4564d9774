#pragma once

#include "actors/cluster/distro_rules.hpp"
#include "actors/store/store_rules.hpp"
#include "protocol/sites/rules.hpp"

namespace nacre::test {

/// The nodes of this thread ignore a rule while the object exists.
template <class Rule>
struct broken_rule {
  explicit broken_rule(Rule x);
  broken_rule(const broken_rule&) = delete;
  broken_rule& operator=(const broken_rule&) = delete;
  ~broken_rule();
};

} // namespace nacre::test
