#pragma once

#include "protocol/model/instance.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre {

/// Writes the fields of an override and its parts, without braces.
void write_override(json_writer& out, std::string_view metadata_id, const instance_override& x);

/// The name of the kind in the API.
std::string_view to_string(override_part::kind x);

} // namespace nacre
