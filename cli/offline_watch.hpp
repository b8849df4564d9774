#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "cli/all_nodes.hpp"

namespace nacre::cli {

/// Decides from the nodes' traces whether all subscribers of one service know that instances are
/// offline. Sends nothing.
class offline_watch {
public:
  /// Notes the subscribers before the change, as one that moves is briefly on no node.
  void expect(const std::vector<node_answer>& traces);

  /// @param traces first that of the node that has made the change
  /// @param instances the changed overrides
  /// @returns a line for each node and subscriber that is late or unknown
  std::vector<std::string> missing(const std::vector<node_answer>& traces,
                                   const std::vector<std::string>& instances);

  /// The number of subscribers that have confirmed.
  std::size_t confirmed() const { return confirmed_; }
  /// Whether all nodes have answered, and none has the override.
  bool has_ended() const { return has_ended_; }
  bool has_empty_list() const { return has_empty_list_; }

private:
  /// The subscribers with one address and application. A connection gets a new id when it moves, so
  /// they can only be counted.
  struct application {
    std::string name;
    /// The clients before the change, and the revisions that they had.
    std::map<std::string, std::int64_t> expected;
    /// Client ids.
    std::set<std::string> unconfirmed, confirmed;
    /// In the latest traces.
    std::set<std::string> present;
    bool acknowledges_pushes = false;
    /// By client and node: when a response that the SDK may have ignored had the new list.
    std::map<std::string, std::map<std::string, std::int64_t>> answered_at;

    /// Whether a subscriber that was given the new list has really taken it.
    bool has_taken_list(const std::string& node, const json_value& subscriber);
  };

  application& application_of(const json_value& subscriber);
  void note(const std::string& node, const json_value& subscriber);
  void add_missing_subscribers(std::vector<std::string>& lines);

  std::map<std::pair<std::string, std::string>, application> applications_;
  /// By node: the first revision that was seen with the override.
  std::map<std::string, std::int64_t> applied_since_;
  /// The nodes whose subscribers were unknown before the change.
  std::set<std::string> silent_before_;
  std::size_t confirmed_ = 0;
  bool has_ended_ = false;
  bool has_empty_list_ = false;
};

} // namespace nacre::cli
