#pragma once

#include <map>

#include "actors/sites/site_client.hpp"

namespace nacre {

/// Asks one site whether it has taken over groups whose home is here, as it does in a failover.
/// Part of `config_mirror`.
class home_watch {
public:
  home_watch(const node_context_ptr& node, const followed_site& site,
             site_reader_actor::pointer owner, std::uint64_t number)
    : client(node, site, owner, number), node_(node) {}

  /// Sends the next request if it is due.
  void step(steady_time now);

  void add_to(mirror_view& view) const;

  site_client client;

private:
  /// The questions about the groups that follow `last_asked_`.
  std::map<config_group, std::string> next_questions();
  std::string take(const json_value& answer, const std::map<config_group, std::string>& asked);

  const node_context_ptr node_;
  config_group last_asked_;
  std::map<config_group, newer_home> found_;
  steady_time answered_ = never;
};

} // namespace nacre
