#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "cli/all_nodes.hpp"
#include "cli/cluster/moving_clients.hpp"

namespace nacre::cli {

/// Decides from the nodes' traces whether all subscribers of one service know that instances are
/// offline. Sends nothing.
class offline_watch {
public:
  using time_point = moving_clients::time_point;

  /// @param ignores_down nodes that most others call `DOWN` count like stopped ones
  explicit offline_watch(bool ignores_down = false) : ignores_down_(ignores_down) {}

  /// Notes the subscribers before the change, as one that moves is briefly on no node.
  void expect(const std::vector<node_answer>& traces, time_point now = {});

  /// @param traces first that of the node that has made the change
  /// @param instances the changed overrides
  /// @param now before the traces were requested
  /// @returns a line for each node and subscriber that is late, unknown or awaited
  std::vector<std::string> missing(const std::vector<node_answer>& traces,
                                   const std::vector<std::string>& instances, time_point now = {});

  const moving_clients& moving() const { return moving_; }
  /// The number of subscribers that have confirmed.
  std::size_t confirmed() const { return confirmed_; }
  /// Whether all nodes have answered, and none has the override.
  bool has_ended() const { return has_ended_; }
  bool has_empty_list() const { return has_empty_list_; }
  /// The nodes that most others call `DOWN` in the latest traces.
  const std::set<std::string>& down_nodes() const { return down_; }

private:
  /// A client id, and for a client that polls the clusters of one of its lists.
  using list_key = std::pair<std::string, std::string>;

  /// The subscribers with one address and application. A connection gets a new id when it moves, so
  /// they can only be counted.
  struct application {
    std::string name;
    /// The clients before the change, and the revisions that they had.
    std::map<list_key, std::int64_t> expected;
    std::set<list_key> unconfirmed, confirmed;
    /// In the latest traces.
    std::set<list_key> present;
    bool acknowledges_pushes = false;
    /// By client and node: when a response that the SDK may have ignored had the new list.
    std::map<list_key, std::map<std::string, std::int64_t>> answered_at;

    std::size_t clients() const;
    /// Whether a subscriber that was given the new list has really taken it.
    bool has_taken_list(const std::string& node, const json_value& subscriber,
                        const json_value& list);
  };

  application& application_of(const json_value& subscriber);
  void note(const std::string& node, const json_value& subscriber);
  /// @returns the line for this node, or nothing if it has the override
  std::string note_node(const node_answer& node, bool has_override, time_point now);
  void add_missing_subscribers(std::vector<std::string>& lines);

  /// Whether a node that hasn't answered has no subscribers to wait for.
  bool is_gone(const std::string& node, const std::vector<node_answer>& traces, time_point now);

  bool ignores_down_;
  std::set<std::string> down_;
  std::map<std::pair<std::string, std::string>, application> applications_;
  /// By node: the first revision that was seen with the override.
  std::map<std::string, std::int64_t> applied_since_;
  moving_clients moving_;
  std::size_t confirmed_ = 0;
  /// All nodes and subscribers in the latest traces were done.
  bool has_only_moving_left_ = false;
  bool has_ended_ = false;
  bool has_empty_list_ = false;
};

} // namespace nacre::cli
