#pragma once

#include "http/server/http_call.hpp"
#include "protocol/configs/config_change.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre {

/// Checks the syntax of a version, and writes the result as an object. Only for the thread of a
/// queue.
void write_syntax_check(json_writer& out, const node_context& node, const configs::publish& x);

} // namespace nacre
