#pragma once

#include <functional>
#include <utility>

#include "actors/base/ticket.hpp"

namespace nacre {

/// A ticket for several writes. Calls `f` when all of them have ended, whether they succeeded or
/// not. Thread-safe.
class countdown final : public ticket {
public:
  explicit countdown(std::move_only_function<void()> f) : at_end_(std::move(f)) {}

  ~countdown() override { at_end_(); }

private:
  void deliver(outcome) override {}

  std::move_only_function<void()> at_end_;
};

} // namespace nacre
