#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "actors/runtime/clocks.hpp"
#include "protocol/configs/config_entry.hpp"

namespace nacre {

/// Decides when the removal of a configuration on one side follows on the other. A Nacos that has
/// started with an empty store looks like one whose configurations were all removed. One for each
/// link. Has no clock.
class config_removals {
public:
  enum class side : std::uint8_t { nacre, nacos };

  /// A configuration is missing on the other side than `from`.
  /// @param total the number of configurations of the link
  /// @returns when to remove it, or nothing while it waits for `accept`
  std::optional<steady_time> due(const config_key& key, side from, std::size_t total,
                                 steady_time now);

  /// A configuration was already missing at the first look. It may be one of many that
  /// waited for `accept` on another node, or before a pause.
  void hold(const config_key& key, side from);

  /// It was removed, or exists on both sides again.
  void forget(const config_key& key);

  /// Nacos was not connected, so others may be missing too. All waits start again.
  void doubt() { waiting_ = {}; }

  /// Those that wait for `accept`, with a text for operators.
  const std::map<config_key, std::string>& held() const { return held_; }

  /// Those that follow by themselves, with a text for operators.
  std::map<config_key, std::string> pending() const;

  /// An operator confirms those that wait now.
  void accept(steady_time now);

private:
  using removals = std::map<config_key, steady_time>;

  /// Those that have not been held, by `side`.
  std::array<removals, 2> waiting_;
  std::map<config_key, std::string> held_;
  removals accepted_;
};

} // namespace nacre
