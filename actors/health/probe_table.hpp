#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <random>
#include <set>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "actors/health/check_state.hpp"
#include "actors/runtime/clocks.hpp"
#include "protocol/model/client_id.hpp"
#include "protocol/model/service_key.hpp"

namespace nacre {

/// Decides when each persistent instance is probed, and what a result changes. Contains all
/// instances, but schedules probes only for those that this node is responsible for. Pure: the
/// caller passes the time and sends the probes.
class probe_table {
public:
  using target_key = std::pair<service_ref, client_id>;

  struct target {
    std::string cluster;
    /// The published status: 0 if healthy.
    std::int64_t unhealthy_since_ms = 0;
    /// Whether this node is responsible for the instance. If not, the members below are unused.
    bool is_ours = false;
    steady_time next_probe = never;
    std::uint64_t probe_number = 0;
    /// The address that its host name resolved to. Empty if it was registered with an address, or
    /// if the name has not been resolved.
    std::string resolved;
    /// Its name is being resolved again, while probes continue.
    bool is_refreshing = false;
    bool is_resolving = false;
    /// Its name is resolved again before the next probe.
    bool is_address_in_doubt = false;
    /// That has happened since its last successful probe.
    bool was_resolved_again = false;
    check_state state;
    std::optional<probe_answer> last;
    std::int64_t last_ms = 0;
    milliseconds interval{0};
    /// Why the instance is not probed. Empty if it is.
    std::string unprobed;

    bool is_healthy() const { return unhealthy_since_ms == 0; }
  };
  using target_map = std::map<target_key, target>;
  using entry = target_map::value_type;

  explicit probe_table(std::uint64_t seed) : random_(seed) {}

  /// Adds an instance or updates its published status.
  entry& put(const target_key& key, const std::string& cluster, std::int64_t unhealthy_since_ms);
  void erase(const target_key& key);

  /// This node is responsible for the instance now. The first probe is due at a random time within
  /// `span`.
  void take_over(entry& x, steady_time now, milliseconds span);
  /// Another node is responsible for the instance now.
  void let_go(entry& x);

  /// `never` if nothing is due.
  steady_time next_due() const { return due_.empty() ? never : due_.begin()->first; }
  /// Removes the next target that is due by `until` from the schedule, or returns null. The caller
  /// must then call `start_probe` or `postpone`.
  entry* take_due(steady_time until);
  void start_probe(entry& x, std::uint64_t number, bool resolves_name);
  /// The target can't be probed now. Try again later, as settings may change.
  void postpone(entry& x, std::string why, steady_time now);

  /// Records a new lookup of its name. @returns false if it needs none, or one is running
  bool start_refresh(entry& x, std::uint64_t number);
  /// @returns false if the answer doesn't belong to such a lookup
  bool finish_refresh(const probe_answer& answer);

  /// @returns the target of this probe, null if it is no longer awaited
  entry* finish_probe(std::uint64_t number);
  /// Keeps the last address if the answer has none.
  void set_address(entry& x, const probe_answer& answer, steady_time now);
  /// Handles the result of a probe and schedules the next one.
  /// @param times consecutive equal results that change the status
  /// @returns the new status if it differs from the published one
  std::optional<bool> judge(entry& x, const probe_answer& answer, int times,
                            const switch_domain::check_params& params, steady_time now,
                            std::int64_t now_ms);

  entry* find(const target_key& key);
  target_map& all() { return targets_; }
  const target_map& all() const { return targets_; }

  /// Up to `count` random targets that are published as healthy, but failed their last probe.
  std::vector<const target_key*> sample_failing(std::size_t count);

  /// Number of unhealthy targets on all nodes.
  std::size_t unhealthy() const { return unhealthy_; }

  // Number of targets that this node is responsible for.
  std::size_t ours() const { return ours_; }
  std::size_t healthy() const { return healthy_; }
  /// Published as healthy, and probed: only these can fail.
  std::size_t watched() const { return watched_; }
  /// Published as healthy, but failed their last probe.
  std::size_t failing() const { return failing_; }
  std::size_t under_way() const { return under_way_.size(); }
  /// Those that can't be probed, because their host name has never resolved.
  const std::set<target_key>& unresolved() const { return unresolved_; }

private:
  /// Changes a target and updates the counters.
  template <class Change>
  void change(target& x, Change f);
  void count(const target& x, int by);
  void set_unprobed(target& x, std::string why);
  void schedule(entry& x, steady_time at);
  /// Changes `span` by a random part of it, up to `share`.
  milliseconds varied(milliseconds span, double share);

  std::mt19937_64 random_;
  target_map targets_;
  std::set<std::pair<steady_time, target_key>> due_;
  std::unordered_map<std::uint64_t, target_key> under_way_;
  std::unordered_map<std::uint64_t, target_key> refreshes_;
  std::set<target_key> unresolved_;
  std::size_t unhealthy_ = 0;
  std::size_t ours_ = 0;
  std::size_t healthy_ = 0;
  std::size_t watched_ = 0;
  std::size_t failing_ = 0;
};

} // namespace nacre
