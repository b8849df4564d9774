#pragma once

#include <string>

#include "protocol/ai/resource.hpp"

namespace nacre::ai {

/// Such as `1.1.0 is online, latest points to 1.1.0`. Empty if nothing differs. Pure, any thread.
std::string describe_change(const resource& before, const resource& after);

} // namespace nacre::ai
