#pragma once

#include <memory>
#include <string>

#include "actors/tables/address_budget.hpp"
#include "actors/tables/memory_budget.hpp"
#include "config/options.hpp"

namespace nacre {

/// How much memory the node uses, and for whom.
struct memory_part {
  explicit memory_part(const limit_options& limits);

  /// Counts a request that waits for another thread towards `bodies`, unless it is short.
  /// @returns null at the limit
  std::shared_ptr<const void> hold_request(const std::string& address, std::size_t bytes);

  memory_budget all;
  /// Bytes of responses and pushes that clients have not received yet.
  address_budget answers;
  /// Bytes of incomplete HTTP requests.
  address_budget bodies;
};

} // namespace nacre
