#pragma once

#include <cstdint>
#include <string_view>

#include "actors/node_context.hpp"

namespace nacre {

/// Writes to the log and the audit log that an approved draft was published or has failed, with its
/// author and its approver. Does nothing in other stages. Any thread.
/// @param address of the caller, or of this node
void record_draft(const node_context& node, std::uint64_t id, std::string_view address);

} // namespace nacre
