#pragma once

#include "protocol/time.hpp"

namespace nacre {

/// Above this age, a copy is stale.
inline constexpr milliseconds stale_age{20'000};
/// Why a site is that old although no request to it has failed.
inline constexpr auto no_answer_in_time = "no complete answer has arrived in time";

/// How old the lists of a site are, by the follower's own clock. This one number covers a dead
/// site, a cut, a slow link and a wrong password. Pure.
class site_age {
public:
  /// A stale site is current again after this time without an age above `stale_age`, so that a
  /// flapping link rarely changes lists.
  static constexpr milliseconds recovery{30'000};

  site_age() = default;
  /// Until the first load, the age counts from `now`.
  explicit site_age(steady_time now) : complete_at_(now) {}

  /// The lists are those that the site had at `as_of`, or newer.
  void note_complete(steady_time as_of, steady_time now) {
    update(now);
    complete_at_ = as_of;
    if (!is_loaded_) {
      is_loaded_ = true;
      is_stale_ = false;
    }
    update(now);
  }

  /// The first load comes from a node for which the site is stale.
  void note_stale() { is_stale_ = true; }

  void update(steady_time now) {
    if (at(now) > stale_age) {
      is_stale_ = true;
      young_since_ = never;
    } else if (is_stale_ && is_loaded_) {
      young_since_ = young_since_ == never ? now : young_since_;
      is_stale_ = now - young_since_ < recovery;
    }
  }

  milliseconds at(steady_time now) const { return now - complete_at_; }
  bool is_loaded() const { return is_loaded_; }
  /// Also true until the first load is complete.
  bool is_stale() const { return is_stale_; }

private:
  steady_time complete_at_{};
  steady_time young_since_ = never;
  bool is_loaded_ = false;
  bool is_stale_ = true;
};

} // namespace nacre
