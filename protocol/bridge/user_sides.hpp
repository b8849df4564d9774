#pragma once

#include <set>
#include <string>
#include <vector>

#include "protocol/access/access_change.hpp"
#include "protocol/bridge/bridge_state.hpp"

/// Compares the users of nacre with those of Nacos. Pure, any thread.
namespace nacre {

struct user_step {
  access::change what;
  /// For operators.
  std::string text;
};

/// The changes that bring the copied users in line with Nacos, without undoing a change in nacre.
struct user_steps {
  /// New users, roles and permissions, and changed passwords.
  std::vector<user_step> additions;
  std::vector<user_step> removals;
  /// Descriptions of the differences that are left as they are.
  std::vector<std::string> kept;
  /// Items that can't be copied until an operator acts, each with its remedy.
  std::vector<std::string> blocked;
  /// Items that are on both sides, or that were on both and are still on one.
  synced_users synced;
};

/// @param synced the result of the last run
/// @param ignored users that stay as they are, with their roles
user_steps next_users(const access_state& ours, const access_state& theirs,
                      const synced_users& synced, const std::set<std::string>& ignored);

/// Why applications that log in as an administrator of Nacos may fail in nacre, for each of them.
std::vector<std::string> administrator_notes(const access_state& ours, const access_state& theirs);

} // namespace nacre
