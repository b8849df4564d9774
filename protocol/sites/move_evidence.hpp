#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/sites/config_feed.hpp"

/// What sites report to each other when a home moves, and what follows from it. The README of
/// `actors/sites/` has the reasons. Pure, any thread.
namespace nacre {

/// Stands for a digest in a request that also asks for the evidence.
/// @param store that of the site that asks
inline std::string move_question(const std::string& digest, const std::string& store) {
  return digest + '/' + store;
}

/// Writes the field `move` of an element of `groups`.
/// @param store that of the site that asks
/// @param entries those of the group, if the other site needs them to find `lost_changes`
void write_move_evidence(json_writer& out, const mirror_state& homes, const config_group& group,
                         std::string_view store,
                         const std::optional<std::vector<config_entry_ptr>>& entries);

/// The role of the other site for a group, from its answer to a `move_question`.
struct other_role {
  other_role() = default;
  explicit other_role(const json_value& group);

  /// It records what it takes over.
  bool has_evidence = false;
  /// It has data of its own, and not a copy.
  bool is_home = false;
  /// It is a home, and is not leaving.
  bool accepts_changes = false;
  /// It has named this site as the home, and has not begun to copy yet.
  bool leaves_for_this_site = false;
  bool copies_this_site = false;
  /// It does so now, or did earlier.
  bool has_copied_this_site = false;
};

/// The data ids whose last change here the other site has never had. That site must be a home.
/// @param entries those of the group here
/// @param past that of the group here, or null
/// @param group an element of the `groups` of `answer`, with a list
std::vector<std::string> lost_changes(const std::vector<config_entry_ptr>& entries,
                                      const group_past* past, const json_value& answer,
                                      const json_value& group);

} // namespace nacre
