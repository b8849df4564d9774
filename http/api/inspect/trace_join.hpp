#pragma once

#include <string>
#include <vector>

#include "actors/surveys/read_survey.hpp"

namespace nacre {

/// Joins the nodes' traces of a service into that of the cluster, with the latest changes. Pure.
/// @returns JSON
std::string join_traces(const service_key& service, const std::vector<node_answer>& parts,
                        std::size_t changes_max);

} // namespace nacre
