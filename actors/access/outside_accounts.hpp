#pragma once

#include <string>

#include "actors/node_context.hpp"

/// Links the names of outside users to their accounts, see `README.md`. Never waits, any thread.
namespace nacre {

/// Call this when a directory or the provider has accepted a user. Links the names that have an
/// entry or an exemption, and logs why the user may lack permissions.
/// @returns the identity, see `make_identity`
/// @param is_login false for a token of the provider, which may be older than its account's end
std::string admit_outside_user(const node_context& node, const outside_user& who,
                               bool is_login = true);

/// Call this for each request of a user with `unlinked_entries`. `who` stays valid.
void link_new_entries(const node_context& node, const access_view::user& who);

} // namespace nacre
