#pragma once

#include <algorithm>

#include "actors/tables/lease.hpp"
#include "config/options.hpp"

/// Each node failure gives clients more time, and the responsible node may fail too often to expire
/// them. So one heartbeat per client and round is forwarded to all nodes, and every node removes a
/// client that has missed several rounds.
namespace nacre {

inline milliseconds round_length(const cluster_options& terms) {
  constexpr int rounds_until_removal = 6;
  return terms.silent_clients_after / rounds_until_removal;
}

/// The longest time that a client may be silent.
inline milliseconds silence_limit(const lease& x, const cluster_options& terms) {
  return terms.silent_clients_after
         + std::max(x.delete_timeout.load() - round_length(terms), milliseconds(0));
}

/// How long a node must have been receiving all rounds before it may apply that limit.
inline milliseconds listening_needed(const lease& x, const cluster_options& terms) {
  return x.delete_timeout.load() + 2 * round_length(terms);
}

} // namespace nacre
