#include "actors/api_environment.hpp"

#include <utility>

namespace nacre {

outcome api_environment::enqueue(queue_kind kind, const std::string& address, std::size_t bytes,
                                 queued_job job) const {
  if (!queues) {
    job(nullptr);
    return {};
  }
  auto memory = context->memory.hold_request(address, bytes);
  if (!memory)
    return {ec::unavailable, "too many requests are waiting, try again later"};
  if (kind == queue_kind::list)
    job = [in_round = context->naming.queries.join(), job = std::move(job)](const work_slot& x) {
      in_round([&] { job(x); });
    };
  return queues(kind, address, [memory, job = std::move(job)](const work_slot& x) { job(x); });
}

} // namespace nacre
