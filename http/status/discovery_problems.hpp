#pragma once

#include <string>
#include <vector>

#include "actors/tables/istio_view.hpp"
#include "http/status/problems.hpp"

/// Problems of DNS and xDS. `nacre why` uses the same words. Any thread.
namespace nacre {

/// Says which of two services the name resolves to, if any.
std::string meaning_of(const ambiguous_name& x, const std::string& suffix);

/// Why Istio lacks instances of a service. Empty if it has all.
std::string istio_problem_of(const istio_ports& x);

/// @param self this node's address
void add_discovery_problems(std::vector<problem>& all, const node_context& node,
                            const std::string& self);

} // namespace nacre
