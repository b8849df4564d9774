#pragma once

#include <string>
#include <vector>

#include "actors/cluster/cluster_context.hpp"
#include "actors/sites/list_keeper.hpp"
#include "actors/sites/site_client.hpp"

namespace nacre {

/// The target of a request for the lists that have changed since the cursor, which may be empty.
std::string feed_target(const std::vector<std::string>& patterns, std::string_view cursor);

/// Follows the services of one site: asks for changed lists, and keeps their age. Part of
/// `site_follower`.
class service_poll {
public:
  /// @param last_number the last one that `owner` has used for `site_answered`. Is increased
  /// @param status continues from an earlier object for this site
  service_poll(const node_context_ptr& node, const followed_site& site,
               site_reader_actor::pointer owner, std::uint64_t& last_number, site_status status);

  /// Messages for other sites are ignored.
  void take(const site_answered& msg);

  /// Updates the status, and sends the next request if it is due.
  void step(steady_time now);

  /// Whether a starting node has no reason to wait for this site any longer.
  bool is_settled() const;

  const site_status& status() const { return status_; }

  site_client client;
  list_keeper lists;

private:
  std::string take_answer(const json_value& x);
  void log_state();

  // A node that has never reached the site takes the lists of another node of its own site.
  void choose_neighbours(steady_time now);
  void ask_neighbour();
  void take_from_neighbour(const server_response& x);

  const node_context_ptr node_;
  site_status status_;
  std::string cursor_;
  /// Answers in a row that have begun a new pass.
  unsigned fresh_answers_ = 0;
  bool is_reported_stale_ = false;
  /// Identifies the request that a starting node sends to all servers at once.
  const std::uint64_t survey_number_;
  /// None of them has answered it.
  bool is_unreachable_ = false;
  /// The nodes that are still to be asked. The last one is being asked.
  std::vector<cluster_peer_ptr> neighbours_;
  steady_time neighbours_chosen_ = never;
  std::string neighbour_cursor_;
  /// The time of the site that the first page of the neighbour shows.
  steady_time neighbour_as_of_{};
};

} // namespace nacre
