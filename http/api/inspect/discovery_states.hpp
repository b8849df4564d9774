#pragma once

#include "actors/node_context.hpp"
#include "http/api/inspect/instance_states.hpp"
#include "protocol/text/json_writer.hpp"

/// Explains why services and instances are missing from DNS or xDS. `write_discovery` adds the
/// fields `dns` and `xds`, which are null for a protocol that is off. Any thread.
namespace nacre {

/// The `name` of a service. If it has none, the `problem`.
void write_discovery(json_writer& out, const node_context& node, const service_view& service);

/// The `problem` of an instance that is missing from some or all answers for its service.
void write_discovery(json_writer& out, const node_context& node, const instance_state& x);

} // namespace nacre
