#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>

#include "actors/messages/store.hpp"
#include "actors/parts/store_part.hpp"
#include "actors/tables/config_contents.hpp"
#include "protocol/configs/config_state.hpp"
#include "protocol/time.hpp"

namespace nacre {

/// Decides which contents the `store` compares with the disk next. A fast pass finds the missing
/// ones. Slow passes then read all of them again and again, and find the damaged ones.
class content_check {
public:
  explicit content_check(const store_sizes& sizes = {}) : sizes_(sizes) {}

  /// Starts with a fast pass, because the state did not come from the log.
  void restart(const config_state& state);
  bool is_in_fast_pass() const { return is_fast_; }

  /// Has the contents with these numbers read next, if they are current.
  void add_suspects(const std::set<std::uint64_t>& numbers) {
    suspects_.insert(numbers.begin(), numbers.end());
  }

  /// The next step, if one is due and the previous one is finished.
  /// @param memory has the contents that can't be on the disk yet
  std::optional<verify_contents> next(const config_state& state, const config_contents& memory,
                                      steady_time now);
  /// When the next step of a slow pass is due.
  steady_time due() const { return due_; }
  /// The step that has no result yet.
  const std::optional<verify_contents>& under_way() const { return under_way_; }
  /// @returns false if the result is that of an outdated step
  bool finish(const contents_verified& result);

private:
  void take_suspects(const config_state& state, verify_contents& step);
  void continue_pass(const config_state& state, verify_contents& step, steady_time now);

  store_sizes sizes_;
  bool is_fast_ = false;
  /// The last configuration that the pass has reached. Nothing between two passes.
  std::optional<config_key> reached_;
  steady_time due_ = never;
  std::set<std::uint64_t> suspects_;
  std::optional<verify_contents> under_way_;
  std::uint64_t steps_ = 0;
};

} // namespace nacre
