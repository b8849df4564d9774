#pragma once

#include <chrono>
#include <optional>

#include <boost/intrusive/list.hpp>

#include "actors/runtime/clocks.hpp"

namespace nacre {

class attempt;

/// More precise than milliseconds, so that short probes don't seem to take no time.
using moment = std::chrono::steady_clock::time_point;

/// The time at which an attempt fails. It is in one list at most, and its destructor removes it.
struct deadline
  : boost::intrusive::list_base_hook<boost::intrusive::link_mode<boost::intrusive::auto_unlink>> {
  explicit deadline(attempt& of) : owner(of) {}

  attempt& owner;
  milliseconds span{0};
  moment at{};
};

/// Deadlines with the same timeout. They are due in the order in which they were added, so one
/// timer is enough for all. One thread.
class deadline_list {
public:
  explicit deadline_list(milliseconds span) : span_(span) {}

  /// If the deadline is already in a list, it is moved.
  void add(deadline& x, moment now) {
    x.unlink();
    x.span = span_;
    x.at = now + span_;
    list_.push_back(x);
  }

  /// Removes one deadline that is due. @returns null if there is none
  deadline* take_due(moment now) {
    if (list_.empty() || list_.front().at > now)
      return nullptr;
    auto& x = list_.front();
    list_.pop_front();
    return &x;
  }

  /// The time of the next deadline.
  std::optional<moment> first() const {
    return list_.empty() ? std::nullopt : std::optional(list_.front().at);
  }

private:
  milliseconds span_;
  boost::intrusive::list<deadline, boost::intrusive::constant_time_size<false>> list_;
};

} // namespace nacre
