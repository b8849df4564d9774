#pragma once

#include <cstdint>
#include <string_view>

#include "protocol/time.hpp"

namespace nacre {

/// Above this age, a copy is stale.
inline constexpr milliseconds stale_age{20'000};
/// Why a site is that old although no request to it has failed.
inline constexpr auto no_answer_in_time = "no complete answer has arrived in time";

/// The state of a copy: the lists of a site, or a mirror.
enum class site_freshness : std::uint8_t { loading, current, stale };

std::string_view to_string(site_freshness x);

/// How old the lists of a site are, by the follower's own clock, and whether they can be trusted.
/// That covers a dead site, a cut, a slow or flapping link, and a wrong password. Pure.
class site_age {
public:
  /// Requests that fail for this long are an outage. A change of the server takes less.
  static constexpr milliseconds outage_min{5'000};
  /// This time without an outage or a high age ends staleness. Until then, outages add up.
  static constexpr milliseconds recovery{30'000};

  site_age() = default;
  /// Until the first load, the age counts from `now`.
  explicit site_age(steady_time now) : complete_at_(now) {}

  void note_failure(steady_time asked_at);
  /// The site has answered, perhaps only with a part of its lists.
  void note_answer(steady_time now);
  /// The lists are those that the site had at `as_of`, or newer.
  /// @param keeps_old_lists some are from before a restart of the site, and are not confirmed yet
  void note_complete(steady_time as_of, steady_time now, bool keeps_old_lists = false);
  /// The first load comes from a node for which the site is stale.
  void note_stale(steady_time now);

  void update(steady_time now);

  milliseconds at(steady_time now) const { return now - complete_at_; }
  /// Whether the first load is complete. A site can become stale before that.
  bool is_loaded() const { return is_loaded_; }
  site_freshness freshness() const { return freshness_; }

private:
  /// The length of the present outage. 0 if there is none.
  milliseconds outage(steady_time now) const;

  steady_time complete_at_{};
  steady_time failing_since_ = never;
  /// The last time of an outage or a high age.
  steady_time troubled_at_ = never;
  /// The sum of the outages that have ended since the last recovery.
  milliseconds earlier_outages_{0};
  bool is_loaded_ = false;
  site_freshness freshness_ = site_freshness::loading;
};

} // namespace nacre
