#include "protocol/sites/rules.hpp"

namespace nacre::sites {

[[gnu::weak]] bool holds(rule) { return true; }

} // namespace nacre::sites
