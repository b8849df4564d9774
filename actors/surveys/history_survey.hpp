#pragma once

#include <functional>
#include <string>
#include <vector>

#include "actors/node_context.hpp"
#include "actors/surveys/node_survey.hpp"
#include "protocol/wire/cluster_message.hpp"

namespace nacre {

/// Maximum number of rows per node. The oldest are left out.
inline constexpr std::size_t history_rows_max = 200;

/// The matching changes in the history of this node, oldest first. Any thread.
std::vector<history_row> history_here(const node_context& context, const history_filter& wanted);

using node_history = surveyed_node<std::vector<history_row>>;

/// Merges the rows of all nodes, oldest first. Most changes are known to every node, so each is
/// contained once. A restarted node learns of registrations and removals again, which is left out.
std::vector<history_row> merged_history(const std::vector<node_history>& nodes);

/// Creates the answer from the histories of all nodes.
using render_history = std::function<outcome(const std::vector<node_history>&)>;

/// Asks all nodes, this one included. `answer` receives the result of `render`.
void survey_history(const node_context& context, history_filter wanted, render_history render,
                    ticket_ptr answer);

} // namespace nacre
