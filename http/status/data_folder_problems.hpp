#pragma once

#include <string>
#include <vector>

#include "http/status/problems.hpp"

namespace nacre {

/// Data for an import that this node doesn't serve.
std::vector<problem> data_folder_problems(const node_context& node, const std::string& self);

} // namespace nacre
