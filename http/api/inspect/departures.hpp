#pragma once

#include <string_view>

#include "actors/node_context.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre {

/// Writes the fields of a trace that show whether subscribers may still be reconnecting, so that no
/// node lists them: `departures`, `down` and `moveMs`. Any thread.
void write_departures(json_writer& out, const node_context& node, std::string_view own_address);

} // namespace nacre
