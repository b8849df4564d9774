#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "protocol/access/access_state.hpp"

/// Compares what a user may do at two sites. Pure, any thread.
namespace nacre {

/// The call with which a standby reads what it needs to take over, and the resource of the
/// permission for it.
inline constexpr std::string_view standby_feed_path = "/nacre/sites/standby";

/// The permissions of a user that apply to a namespace, with this namespace in each resource. An
/// administrator gets one for everything in it.
std::vector<permission> permissions_in(const access_state& state, std::string_view user,
                                       const std::string& namespace_id);

/// Whether `held` allow all that `wanted` allows. Both come from `permissions_in`.
bool covers(const std::vector<permission>& held, const permission& wanted);

} // namespace nacre
