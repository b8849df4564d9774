#pragma once

#include <cstddef>

#include "actors/runtime/clocks.hpp"

namespace nacre {

/// Suspects a fault of this node, such as a broken network, if most targets of its health checks,
/// or most of its clients, fail together. They then still count as healthy for a while. Has no
/// clock: the caller passes the time.
class local_fault_detector {
public:
  /// After this time, the failures are believed.
  static constexpr milliseconds patience{30'000};

  /// @param least fewer targets than this are never suspicious
  /// @param percent failures are suspicious if more than this percentage of targets fails
  local_fault_detector(std::size_t least, unsigned percent) : least_(least), percent_(percent) {}

  /// @param failing number of healthy targets that are failing now
  /// @param watched number of all healthy targets, including those
  /// @returns whether they still count as healthy
  bool holds(std::size_t failing, std::size_t watched, steady_time now) {
    if (watched < least_ || failing * 100 <= watched * percent_) {
      since_ = never;
      confirmed_ = is_new_ = false;
      return false;
    }
    is_new_ = since_ == never;
    if (is_new_)
      since_ = now;
    return !confirmed_ && now - since_ < patience;
  }

  /// Another node sees the same failures: believe them until the percentage is normal again.
  void confirm() { confirmed_ = since_ != never; }

  /// Another node can reach the targets, so they count as healthy for another `patience`.
  void refute(steady_time now) {
    if (since_ != never)
      since_ = now;
  }

  /// Whether too many failed at the last call of `holds`. Only another call ends this state.
  bool has_mass_failure() const { return since_ != never; }

  bool is_suspicious() const { return since_ != never && !confirmed_; }

  /// Whether the last call of `holds` started the suspicion.
  bool is_new() const { return is_new_; }

private:
  const std::size_t least_;
  const unsigned percent_;
  steady_time since_ = never;
  bool confirmed_ = false;
  bool is_new_ = false;
};

} // namespace nacre
