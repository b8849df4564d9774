#pragma once

#include <string>

#include "actors/node_context.hpp"

namespace nacre {

/// Makes one committed change visible to queries, and completes `answer` once it is.
/// @param publisher the calling actor
/// @param by the operator's address. Empty if an override has ended, or if the change is not new,
///   for example after a restart
void publish_change(caf::local_actor* publisher, const node_context_ptr& context,
                    const replicated::change& x, const ticket_ptr& answer, const std::string& by,
                    std::uint64_t raft_index = 0);

} // namespace nacre
