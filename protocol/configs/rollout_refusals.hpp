#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "protocol/configs/config_change.hpp"

/// Conflicts of rollouts. Handlers refuse them before the replicated state does, because earlier
/// releases can't replay a log with even a refused call. Pure, any thread.
namespace nacre::configs {

/// Why the rollout `x` can't start. Empty if it can.
/// @param entry may be null
std::string_view hindrance_to_rollout(const publish& x, const config_entry* entry);

/// The refusal of a step whose rollout has ended, or never existed.
std::string not_open_text(std::uint64_t id);

} // namespace nacre::configs
