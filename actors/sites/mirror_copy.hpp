#pragma once

#include <deque>
#include <functional>
#include <map>
#include <set>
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

  /// The mirrors have changed, so a pause ends.
  void wake();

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
    /// `mirror::set_at`, and when this node saw it first.
    std::uint64_t set_at = 0;
    steady_time began{};
    steady_time compared_at{};
    std::map<std::string, difference> differences{};
    /// The data ids that are still to be copied.
    std::deque<std::string> to_copy{};
    /// Versions that this site doesn't accept: their hash and the reason, by data id.
    std::map<std::string, std::pair<std::string, std::string>> refused{};
    /// The data ids whose content the home could not deliver.
    std::set<std::string> missing{};
    /// Why the last copies were not stored. Empty if they were.
    std::string write_problem{};
    /// That of the home, while there are differences.
    group_listing theirs{};
  };

  using proposals = std::vector<replicated::command>;

  void take_settings(steady_time now);
  void begin_round(steady_time now);
  void ask_again(const config_group& group);
  /// The digest or `move_question` to send for a group in a request for listings.
  std::string question_about(const config_group& group) const;
  void ask_for_listings();
  std::string take_listings(const json_value& answer,
                            const std::map<config_group, std::string>& asked);
  void compare(const config_group& group, const json_value& answer, const json_value& part,
               proposals& changes);
  void compare_configs(const config_group& group, const json_value& answer, proposals& changes);
  void note_differences(const config_group& group, group_state& state, const group_listing& ours);
  void note_stop(const config_group& group, const std::string& why);

  void ask_for_versions(const config_group& group);
  /// @param copied_hash that of the `latest_copy`
  std::string take_versions(const config_group& group, std::size_t asked,
                            const std::string& copied_hash, const json_value& answer);
  /// Nothing if the version is already here, or is refused.
  std::optional<proposal> change_for(group_state& state, const config_key& key,
                                     const json_value& version) const;

  /// Null unless the group is a mirror of this site.
  const mirror* find(const config_group& group) const;

  const node_context_ptr node_;
  /// As they were before the last request was sent. Proposals name these versions.
  std::shared_ptr<const mirror_state> homes_;
  std::map<config_group, group_state> groups_;
  /// The groups that this round has not compared yet.
  std::deque<config_group> unasked_;
  steady_time next_round_ = never;
  /// Otherwise, `unasked_` only has groups that are asked out of turn, which delays no round.
  bool is_in_round_ = false;
  /// The groups with something to copy take turns, so that a large one doesn't delay the others.
  std::deque<config_group> turns_;
  /// Runs if the last request has got no valid answer.
  std::function<void()> on_failure_;
  // A failed request is halved until the name that causes it is alone, and can be skipped.
  std::size_t listings_max_ = config_feed_names_max;
  std::size_t versions_max_ = config_feed_names_max;
};

/// The pause between two comparisons of configurations.
milliseconds comparison_interval(const node_context& node);

bool leads_here(const node_context& node);

} // namespace nacre
