#pragma once

#include <chrono>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cli/all_nodes.hpp"

namespace nacre::cli {

/// Decides from the nodes' traces how long subscribers that have left a node before a change may
/// still be on their way to another one. Until then, no node lists them. Sends nothing.
class moving_clients {
public:
  using time_point = std::chrono::steady_clock::time_point;

  /// Notes the departures that a node reports before the change.
  void expect(const json_value& trace, time_point now);

  /// The subscribers of this node were unknown before the change.
  void expect_silent(const std::string& node) { silent_.insert(node); }

  /// Whether the trace reports that this other node has stopped, so that it has no subscribers.
  bool note_if_stopped(const std::string& node, const json_value& trace, time_point now);

  /// The same for a node that the operator wants to treat as stopped.
  /// @param left how much longer its clients may need
  void note_ignored(const std::string& node, std::chrono::milliseconds left, time_point now);

  void note_answer(const std::string& node, const json_value& trace, time_point now);

  /// A line for each node whose clients may still arrive.
  std::vector<std::string> awaited(time_point now) const;

private:
  struct departure {
    std::string cause;
    time_point until;
  };

  void note(const std::string& node, std::string cause, time_point until);

  /// The latest one of each node.
  std::map<std::string, departure> departures_;
  std::set<std::string> silent_;
};

} // namespace nacre::cli
