#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "http/status/problems.hpp"

namespace nacre {

/// The services that have no usable instance here, although a site has some that are left out.
std::vector<service_view_ptr> services_left_without(const node_context& node,
                                                    std::string_view site);

/// Adds this node's problems with joined sites. Their texts name no namespace, because every user
/// may read them.
void add_site_problems(std::vector<problem>& all, const node_context& node,
                       const std::string& self);

} // namespace nacre
