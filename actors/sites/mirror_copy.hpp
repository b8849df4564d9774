#pragma once

#include <deque>
#include <map>
#include <string>

#include "actors/sites/site_client.hpp"
#include "protocol/sites/config_feed.hpp"

namespace nacre {

/// Compares the mirrors of one home with it, and copies what differs while this node leads. Part of
/// `config_mirror`.
class mirror_copy {
public:
  mirror_copy(const node_context_ptr& node, const followed_site& site,
              site_reader_actor::pointer owner, std::uint64_t number);

  /// Sends the next request if it is due.
  void step(steady_time now);

  void add_to(mirror_view& view) const;

  site_client client;

private:
  /// A configuration that differs from that of the home.
  struct difference {
    /// Ours when the difference was found. With another one, a copy has arrived since then.
    std::string hash;
    /// It was up to date until at least this time.
    steady_time since{};
  };

  struct group_state {
    mirror_status status{};
    steady_time compared_at{};
    std::map<std::string, difference> differences{};
    /// The data ids that are still to be copied.
    std::deque<std::string> to_copy{};
    /// Versions that this site doesn't accept: their hash and the reason, by data id.
    std::map<std::string, std::pair<std::string, std::string>> refused{};
    /// Why the last copies were not stored. Empty if they were.
    std::string write_problem{};
    /// That of the home, while there are differences.
    group_listing theirs{};
  };

  void begin_round(steady_time now);
  void ask_for_listings();
  std::string take_listings(const json_value& answer,
                            const std::map<config_group, std::string>& asked);
  /// @returns an empty copy if the mirror has never needed one. It records the home's last change,
  /// without which a home that goes back to old data can't be noticed.
  std::optional<replicated::copy_configs>
  compare(const config_group& group, const json_value& answer, const json_value& listing);
  void note_differences(const config_group& group, group_state& state, const group_listing& ours);

  void ask_for_versions(const config_group& group);
  std::string take_versions(const config_group& group, std::uint64_t counter, std::size_t asked,
                            const json_value& answer);
  /// Nothing if the version is already here, or is refused.
  std::optional<proposal> change_for(group_state& state, const config_key& key,
                                     const json_value& version) const;

  /// Why an answer about this group must not be copied. Empty if it may.
  std::string doubt_about(const mirror& known, const json_value& answer,
                          const json_value& part) const;
  /// Null unless the group is a mirror of this site.
  const mirror* find(const mirror_state& all, const config_group& group) const;

  const node_context_ptr node_;
  std::map<config_group, group_state> groups_;
  /// The groups that this round has not compared yet.
  std::deque<config_group> unasked_;
  steady_time next_round_ = never;
  /// The groups with something to copy take turns, so that a large one doesn't delay the others.
  std::deque<config_group> turns_;
};

/// The pause between two comparisons of configurations.
milliseconds comparison_interval(const node_context& node);

bool leads_here(const node_context& node);

} // namespace nacre
