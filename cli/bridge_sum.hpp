#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cli/all_nodes.hpp"

namespace nacre::cli {

/// Something that a bridge has done with an instance.
struct bridge_note {
  std::string namespace_id;
  std::string service;
  std::string instance;
  std::string what;
};

/// The state of one bridge, added up over all nodes.
struct bridge_sum {
  std::int64_t from_nacos = 0;
  std::int64_t to_nacos = 0;
  std::int64_t waiting = 0;
  std::int64_t held = 0;
  std::int64_t held_configs = 0;
  std::int64_t differences = 0;
  /// Differences that only the last comparison has found, so they may be on their way.
  std::int64_t unconfirmed = 0;
  std::int64_t delay_ms = 0;
  /// The age of the last complete comparison of each kind.
  std::optional<std::int64_t> services_age_ms;
  std::optional<std::int64_t> configs_age_ms;
  bool is_paused = false;
  bool is_finished = false;
  std::string servers;
  std::string username;
  /// The node that compares the two sides.
  std::string leader;
  std::string configs;
  std::vector<std::string> problems;
  /// Set if a node admits callers that Nacos refuses. Copying works, so neither is an `obstacle`.
  std::string open_error;
  std::string open_warning;
  /// The nodes that have not answered, so the numbers lack their share.
  std::vector<std::string> missing_nodes;
  /// The overrides that the bridge has made, and the values that it has dropped.
  std::vector<bridge_note> notes;
  /// Overrides that are too many to be listed.
  std::int64_t more_overrides = 0;
  /// As `namespace@@group@@dataId`.
  std::set<std::string> conflicts;

  /// That of the older comparison. Nothing if one is missing.
  std::optional<std::int64_t> age_ms() const;

  /// `problems`, plus one for each missing node. Missing nodes no longer count once the move is
  /// finished, because a node may stay down permanently.
  std::vector<std::string> all_problems() const;

  /// Why applications shouldn't move now. Empty if they can.
  std::string obstacle() const;

  std::string delay() const;

  /// One line for each of the first `count` notes, and one for the rest.
  std::string notes_text(std::size_t count, const std::string& indent) const;
};

/// By the name of the bridge.
std::map<std::string, bridge_sum> sums_of(const std::vector<node_answer>& nodes);

/// The texts in a JSON list, separated by commas.
std::string text_list(const json_value& all);

} // namespace nacre::cli
