#pragma once

#include <cstdint>

#include "actors/node_context.hpp"

/// Long contents of configurations. They go to the `store` in parts, so that other changes and the
/// heartbeats of the cluster don't wait for a long message.
namespace nacre {

/// Whether the command has a content that must be sent in parts.
bool is_long(const node_context& node, const replicated::command& x);

/// Sends the parts, and then the command.
/// @param id distinguishes this upload from all others
void begin_upload(node_context_ptr node, std::uint64_t id, propose command);

} // namespace nacre
