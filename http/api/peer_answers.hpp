#pragma once

#include <functional>
#include <optional>
#include <string>

#include "http/server/http_call.hpp"
#include "http/server/peer_answer.hpp"

namespace nacre {

/// Returns the JSON for the caller. Any thread, after the handler has returned.
using answer_merger = std::function<std::string(const peer_answers&)>;

/// For reads that speak for the whole cluster: also asks the other running nodes, without
/// parameters. Asks none if the caller has named a node.
std::optional<reply> merge_with_peers(const http_call& c, answer_merger merge);

} // namespace nacre
