#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "protocol/sites/site_change.hpp"

/// The effects of the changes that move homes. Pure, any thread.
namespace nacre::sites {

// These return the error, like `apply`.
std::optional<std::string> apply_home(mirror_state& state, const put_home& x,
                                      const change_context& context);
std::optional<std::string> apply_home(mirror_state& state, const set_home& x,
                                      const change_context& context);
std::optional<std::string> apply_home(mirror_state& state, const advance_mirror& x,
                                      const change_context& context);

/// The groups that this site knows in a namespace, by what a new home of the namespace does.
struct namespace_groups {
  /// @param filled the groups that have configurations here
  namespace_groups(const mirror_state& state, const config_group& whole, const std::string& home,
                   const std::vector<std::string>& filled);

  std::set<config_group> moving;
  /// These have a setting of their own.
  std::set<config_group> staying;
};

/// Why the group can't become a mirror now. Nothing if it can.
/// @param entries all configurations of the group
std::optional<std::string> hindrance_to_mirror(const config_group& group,
                                               const std::vector<config_entry_ptr>& entries,
                                               const review_state& reviews);

} // namespace nacre::sites
