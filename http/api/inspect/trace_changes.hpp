#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "http/server/peer_answer.hpp"

namespace nacre {

/// A step in the trace of one node. Valid as long as that trace.
struct reported_step {
  json_value json;
  std::string_view node;
  std::string_view action;
  std::string_view peer;
  std::string_view client;
  /// Equal for the steps of one commit, or of one version and state of a record. May be empty.
  std::string id;
  std::int64_t at = 0;
  std::int64_t list = 0;
  /// Orders the steps of a node, whose clock may jump.
  std::size_t position = 0;
  /// It belongs to a later change, which has carried this one too.
  bool is_merged = false;
};

/// Causes come before their effects, even if the clocks of the nodes differ. Never empty.
using traced_change = std::vector<reported_step>;

/// Groups the steps in the nodes' traces by change. Pure.
/// @returns the latest changes, the oldest first
std::vector<traced_change> find_changes(const std::vector<peer_answer>& traces, std::size_t limit);

} // namespace nacre
