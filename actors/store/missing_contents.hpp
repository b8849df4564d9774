#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "protocol/configs/config_change.hpp"
#include "protocol/configs/named_content.hpp"
#include "protocol/time.hpp"
#include "protocol/wire/store_message.hpp"

namespace nacre {

/// The current contents that this node's disk lacks. Decides which member is asked for them, and
/// verifies what arrives. A content stays here until it is on the disk.
class missing_contents {
public:
  /// A member that has sent nothing for this long is asked again, or another one is.
  static constexpr milliseconds answer_patience{2'000};
  /// After this many requests without an answer, a member counts as unreachable.
  static constexpr int silences_max = 5;
  /// Contents that no reachable member had are requested again after this time.
  static constexpr milliseconds retry_interval{5'000};

  explicit missing_contents(std::size_t fetches_max = 1) : fetches_max_(fetches_max) {}

  /// @returns false if it is known already
  bool add(const named_content& x);
  /// The content is on the disk, or no longer current. @returns whether it was missing
  bool remove(std::uint64_t number);
  /// Fetches this content before the others. @returns false if it isn't missing
  bool prefer(std::uint64_t number);

  std::size_t size() const { return all_.size(); }
  /// Whether a reachable member may have one of them. False once all have been asked in vain.
  bool is_any_awaited() const { return all_.size() > unavailable_.size(); }
  /// The names of the first ones, for operators.
  std::vector<std::string> names(std::size_t count_max) const;

  struct request {
    raft::member_id to;
    config_gap rows;
  };
  /// Whether a request of that time has got lost, and doesn't just wait behind other traffic.
  using loss_test = std::function<bool(raft::member_id, steady_time asked)>;
  /// The requests to send now. Call this regularly, and after each answer.
  /// @param sources the reachable members, the most promising one first
  std::vector<request> requests(const std::vector<raft::member_id>& sources, steady_time now,
                                const loss_test& is_lost);

  /// @returns the change that writes a content, if this answer completes it
  std::optional<configs::effect> receive(raft::member_id from, const store_config_answer& x,
                                         steady_time now);

private:
  /// A content that is on its way.
  struct fetch {
    /// The rows that are still missing.
    config_gap rows;
    std::string received = {};
    /// `nobody` if the next request is due.
    raft::member_id source = raft::nobody;
    steady_time asked = never;
    /// How often members have not answered. `silences_max` if they lack the content.
    std::map<raft::member_id, int> failures = {};
  };

  struct source {
    steady_time answered = never;
    /// How often it has not answered since then. Requests that end together count once.
    int silences = 0;
    steady_time last_silence = never;
  };

  void follow_sources(const std::vector<raft::member_id>& sources, steady_time now);
  void end_silent_requests(steady_time now, const loss_test& is_lost);
  bool has_room() const;
  /// Sends the next request for a content, or gives it up if there is nobody to ask.
  void ask(std::uint64_t number, const std::vector<raft::member_id>& sources, steady_time now,
           std::vector<request>& out);

  std::size_t fetches_max_;
  std::map<std::uint64_t, named_content> all_;
  /// No reachable member had these when they were last requested.
  std::set<std::uint64_t> unavailable_;
  steady_time retry_at_ = never;

  // The stages of a content. An unavailable one is in none of them until its next retry.
  std::set<std::uint64_t> preferred_;
  std::set<std::uint64_t> waiting_;
  std::map<std::uint64_t, fetch> fetches_;
  std::set<std::uint64_t> writing_;
  std::uint64_t writing_bytes_ = 0;

  std::map<raft::member_id, source> sources_;
};

} // namespace nacre
