#pragma once

#include <string>
#include <vector>

#include "cli/call.hpp"
#include "protocol/text/json_reader.hpp"

namespace nacre::cli {

/// What one node answers to a request with `node=all`.
struct node_answer {
  std::string node;
  json_value answer;
  /// Why there is no answer. Empty if there is one.
  std::string problem = {};
  /// The node's HTTP status, or 0 if it is unknown.
  std::int64_t status = 0;
};

std::vector<node_answer> answers_of_nodes(const json_value& response);

/// The conclusion in the answer to a request with `node=all`. @throws failure if it has none
json_value joined_in(call& c, const json_value& response);

/// Names the nodes that have not answered on standard error, so that every output format has this.
/// @returns whether there are any
bool name_missing_nodes(const std::vector<node_answer>& answers);

/// The same for a list that lacks their rows. Also sets the exit status.
bool report_missing_nodes(call& c, const std::vector<node_answer>& answers);

} // namespace nacre::cli
