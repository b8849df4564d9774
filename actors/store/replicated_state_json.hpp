#pragma once

#include <iosfwd>

#include "actors/store/replicated_state.hpp"

namespace nacre {

/// Writes the state as one JSON object, with one namespace or service per line.
/// docs/operations/backup.md describes the fields. Passwords of health checks are hidden.
void write_json(std::ostream& out, const replicated_state& x);

} // namespace nacre
