#pragma once

#include <string>

#include "actors/bridge/moved_instances.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre {

/// Writes the fields `overrides` and `overridesFound`: those that this link has made, in the whole
/// cluster.
void write_overrides(json_writer& out, const node_context& node, const std::string& link);

/// Writes the field `dropped`.
void write_dropped(json_writer& out, const moved_instances::losses& all);

} // namespace nacre
