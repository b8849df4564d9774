#pragma once

#include <cstdint>
#include <tuple>
#include <vector>

#include "protocol/configs/config_entry.hpp"

namespace nacre {

/// The import at the first start of a group. A part of the replicated state.
struct first_import {
  enum class stage : std::uint8_t {
    /// The group was founded without an import, or has not recorded it yet.
    none,
    /// No node serves or changes configurations.
    running,
    done,
  };

  stage at = stage::none;
  /// A random number of the node that imports. Late changes of earlier runs have no effect.
  std::uint64_t run = 0;
  /// The first copies in Nacos' data folder that could not be used.
  std::vector<config_key> skipped;

  auto fields() { return std::tie(at, run, skipped); }
};

} // namespace nacre
