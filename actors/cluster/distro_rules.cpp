#include "actors/cluster/distro_rules.hpp"

namespace nacre {

[[gnu::weak]] bool holds(distro_rule) { return true; }

} // namespace nacre
