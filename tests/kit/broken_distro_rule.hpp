#pragma once

#include "actors/distro/distro_rules.hpp"

namespace nacre::test {

/// The nodes ignore this rule while the object exists.
struct broken_distro_rule {
  explicit broken_distro_rule(distro_rule x);
  broken_distro_rule(const broken_distro_rule&) = delete;
  broken_distro_rule& operator=(const broken_distro_rule&) = delete;
  ~broken_distro_rule();
};

} // namespace nacre::test
