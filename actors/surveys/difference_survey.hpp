#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "actors/node_context.hpp"
#include "protocol/wire/cluster_message.hpp"

namespace nacre {

/// A service whose instances on this node and on others differ.
struct differing_service {
  service_ref service;
  /// The addresses of these other nodes.
  std::vector<std::string> nodes;
};

struct difference_report {
  /// Sorted by name.
  std::vector<differing_service> services;
  struct gap {
    std::string node;
    std::string why;
  };
  /// Nodes that were not compared, or only in part.
  std::vector<gap> gaps;
};

/// Writes the response.
using render_differences = std::function<std::string(const difference_report&)>;

/// Finds all services whose instances differ. Ignores what clients changed in the last seconds,
/// which may still be on its way. `answer` receives the output of `render`. Must not be called in a
/// standalone node.
void survey_differences(const node_context& context, render_differences render, ticket_ptr answer);

/// The answer of this node to another one. Nothing if they can't be compared.
std::optional<difference_answer> compare_buckets(const cluster_context& cluster,
                                                 const difference_query& asked);

} // namespace nacre
