#pragma once

#include <deque>
#include <functional>
#include <map>
#include <string>

#include "actors/sites/site_client.hpp"
#include "protocol/sites/config_feed.hpp"

namespace nacre {

/// Copies what Dubbo's discovery by application needs from one site, while this node leads. It only
/// adds, by conditional publishes, so providers of this site keep writing. Part of `config_mirror`.
class dubbo_copy {
public:
  dubbo_copy(const node_context_ptr& node, const followed_site& site,
             site_reader_actor::pointer owner, std::uint64_t number);

  /// Sends the next request if it is due.
  void step(steady_time now);

  /// Empty if everything could be copied.
  std::string problem() const { return client.failures() > 0 ? client.problem() : problem_; }

  site_client client;

private:
  struct mapping_state {
    group_listing theirs{};
    /// By data id: the hashes of both sides at which ours contained all of theirs.
    std::map<std::string, std::string> merged{};
  };

  void begin_round(steady_time now);
  void compare_mapping(const config_group& group);
  /// Reads these configurations, and adds what this site lacks.
  void copy(const config_group& group, const std::vector<std::string>& data_ids);
  void note_result(const config_group& group, const outcome& done);
  /// Nothing if this site has all of `theirs`.
  std::optional<configs::publish> addition_for(configs::publish theirs);
  std::string hashes_of(const config_key& key) const;

  const node_context_ptr node_;
  /// The requests that this round still has to send.
  std::deque<std::function<void()>> requests_;
  /// By namespace.
  std::map<std::string, mapping_state> mappings_;
  /// When metadata was last requested. The other site may not have it.
  std::map<config_key, steady_time> requested_;
  std::string problem_;
  std::string problem_of_round_;
  steady_time next_round_ = never;
};

} // namespace nacre
