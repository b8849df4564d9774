#pragma once

#include <functional>
#include <vector>

#include "actors/node_context.hpp"
#include "actors/surveys/node_survey.hpp"

namespace nacre {

/// Maximum size of an answer that a node relays. It must fit into a frame of a link.
inline constexpr std::size_t relayed_bytes_max = 8 * 1024 * 1024;

using node_answer = surveyed_node<read_answer>;

/// Asks nodes for their answers to the same request of the admin API. A node that reports a problem
/// counts as missing.
class read_survey final : public node_survey<read_answer, read_answer> {
public:
  read_survey(const read_query& wanted, std::function<void(result)> at_end);

  /// Some reads take more than a second, such as a search in the audit log. A change can take
  /// minutes, such as the end of a bridge, which reads each service of Nacos.
  milliseconds patience() const override { return milliseconds(is_read_ ? 5'000 : 900'000); }

private:
  const bool is_read_;
};

/// Answers the question of another node.
void answer_peer(const node_context_ptr& context, const cluster_peer_ptr& peer, read_query wanted);

} // namespace nacre
