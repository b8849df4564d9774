#pragma once

#include "actors/store/replicated_state.hpp"
#include "protocol/wire/record_version.hpp"

namespace nacre {

/// The present versions of the records that `x` is about.
version_set versions_for(const replicated_state& state, const replicated::command& x);

} // namespace nacre
