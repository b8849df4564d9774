#pragma once

#include <array>
#include <atomic>
#include <bitset>
#include <cstdint>

#include "protocol/model/service_key.hpp"

namespace nacre {

/// Sums of the `publication_checksum`s in a table, by groups of services. If two tables have the
/// same sum for a group, they contain the same publications of these services. Thread-safe.
class publication_sums {
public:
  static constexpr std::size_t groups_count = 1024;
  using groups = std::bitset<groups_count>;

  static std::size_t group_of(const service_key& x) { return x.hash % groups_count; }

  void replace(const service_key& service, std::uint32_t before, std::uint32_t now) {
    sums_[group_of(service)] += now - before;
  }

  groups differences(const publication_sums& other) const {
    groups result;
    for (std::size_t i = 0; i < groups_count; ++i)
      if (sums_[i] != other.sums_[i])
        result.set(i);
    return result;
  }

private:
  std::array<std::atomic<std::uint32_t>, groups_count> sums_{};
};

} // namespace nacre
