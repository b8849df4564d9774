#pragma once

#include <string>
#include <vector>

#include "protocol/sites/move_evidence.hpp"
#include "protocol/sites/site_change.hpp"

/// What a mirror does with an answer of its home, other than copying. Pure, any thread.
namespace nacre {

/// Why an answer about a group must not be used. Empty if it may.
/// @param part the element of `groups`, or an answer with versions
std::string doubt_about(const mirror& known, const json_value& answer, const json_value& part);

struct mirror_step {
  /// Is only proposed if it changes something.
  sites::advance_mirror change;
  std::size_t different = 0;
  /// What it waits for.
  std::string problem{};
};

/// @param names the groups of the home
mirror_step step_of_namespace(const mirror_state& homes, const config_group& whole,
                              const group_listing& names, const other_role& role);

/// @param entries those of the group here
/// @param part the answer to a `move_question` with the digest of `entries`
mirror_step step_of_leaving(const mirror_state& homes, const config_group& group,
                            const std::vector<config_entry_ptr>& entries, const json_value& answer,
                            const json_value& part);

/// The groups of a home to which the setting of their namespace applies, and that have no entry.
std::vector<std::string> new_groups(const mirror_state& homes, const config_group& whole,
                                    const group_listing& names);

} // namespace nacre
