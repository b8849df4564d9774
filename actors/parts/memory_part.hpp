#pragma once

#include <memory>
#include <semaphore>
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

  struct end_of_turn {
    void operator()(std::counting_semaphore<>* x) const { x->release(); }
  };
  using turn = std::unique_ptr<std::counting_semaphore<>, end_of_turn>;

  /// Waits until this thread may handle a request of this size. A large one needs many times its
  /// size for a moment, so only few threads do that at once, however many cores the machine has.
  turn turn_for(std::size_t bytes);

  memory_budget all;
  /// Bytes of responses and pushes that clients have not received yet.
  address_budget answers;
  /// Bytes of requests that are incomplete or wait, over HTTP, gRPC and xDS.
  address_budget bodies;

private:
  std::counting_semaphore<> turns_{2};
};

} // namespace nacre
