#pragma once

#include <functional>
#include <set>
#include <string>

#include "actors/bridge/read_list.hpp"
#include "protocol/bridge/user_sides.hpp"

namespace nacre {

/// The users, roles and permissions of a Nacos cluster, with the names that they have in nacre.
struct nacos_access {
  /// Why it is incomplete. Empty if it is not.
  std::string problem;
  access_state state;
  /// Users whose name or password nacre can't store.
  std::set<std::string> unusable;
};

/// Only administrators of Nacos may read this.
void read_access(const page_source& from, std::function<void(const nacos_access&)> done);

} // namespace nacre
