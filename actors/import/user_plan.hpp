#pragma once

#include <vector>

#include "actors/import/import_plan.hpp"

namespace nacre {

/// Adds the steps for the users, roles and permissions of an import. They never change a password,
/// and give nothing to a user or role that only shares its name with an imported one. Any thread.
/// @param is_admin otherwise, all are refused without saying which exist
void add_user_steps(std::vector<import_step>& steps, const node_context& node,
                    const import_set& set, bool is_admin);

} // namespace nacre
