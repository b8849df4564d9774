#include "actors/parts/memory_part.hpp"

#include "config/usable_memory.hpp"

namespace nacre {

namespace {

address_budget::bounds answer_bounds(const limit_options& limits) {
  // A configured limit takes precedence over the memory of the machine.
  auto may_use = limits.memory_bytes_max != 0 ? limits.memory_bytes_max : usable_memory();
  return {limits.answer_bytes_max != 0 ? limits.answer_bytes_max : may_use / 10,
          limits.answer_bytes_per_address_max, limits.answer_bytes_per_connection_max};
}

/// One client address may use a quarter of the total.
address_budget::bounds body_bounds(const limit_options& limits) {
  auto all = limits.body_bytes_max;
  return {all, all / 4, all / 4, all / 8};
}

} // namespace

memory_part::memory_part(const limit_options& limits)
  : all(limits.memory_bytes_max != 0 ? limits.memory_bytes_max : usable_memory() / 4 * 3),
    answers(answer_bounds(limits), "unsent bytes of responses"),
    bodies(body_bounds(limits), "bytes of requests in flight") {}

std::shared_ptr<const void> memory_part::hold_request(const std::string& address,
                                                      std::size_t bytes) {
  constexpr std::size_t short_bytes = 2 * 1024;
  auto share = std::make_shared<address_budget::share>();
  if (bytes > short_bytes && !(*share = bodies.take(address, bytes)))
    return nullptr;
  return share;
}

memory_part::turn memory_part::turn_for(std::size_t bytes) {
  constexpr std::size_t large_bytes = 1024 * 1024;
  if (bytes < large_bytes)
    return nullptr;
  turns_.acquire();
  return turn(&turns_);
}

} // namespace nacre
