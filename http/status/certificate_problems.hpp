#pragma once

#include <string>
#include <vector>

#include "http/status/problems.hpp"

namespace nacre {

void add_certificate_problems(std::vector<problem>& all, const node_context& node,
                              const std::string& self);

} // namespace nacre
