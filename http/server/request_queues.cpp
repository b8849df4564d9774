#include "http/server/request_queues.hpp"

#include <utility>

namespace nacre {

request_queues::request_queues() {
  auto add = [this](queue_kind kind, work_queue::bounds x) { queues_.try_emplace(kind, x); };
  // All clients behind a proxy may query at the same moment.
  constexpr std::size_t crowd = 40'000;
  for (auto kind : {queue_kind::list, queue_kind::content, queue_kind::ai_registry,
                    queue_kind::feed, queue_kind::warning_check, queue_kind::refusing_check})
    add(kind, {.waiting_max = crowd});
  add(queue_kind::scan, {});
  add(queue_kind::transfer, {});
  // An actor keeps its thread while it has messages, so a second slot would starve other actors.
  add(queue_kind::watch, {.waiting_max = crowd, .slots = 1});
  add(queue_kind::report, {.slots = 1});
  // A longer wait usually means a silent node or no majority, which must not hold up the queue.
  constexpr milliseconds usual_answer{250};
  add(queue_kind::cluster, {.slots = 1, .slot_timeout = usual_answer});
  add(queue_kind::batch, {.slots = 16, .slot_timeout = usual_answer});
  // Must stay below `questions_max` of `distro_peer`, or healthy nodes would seem not to respond.
  add(queue_kind::survey, {.slots = 32});
}

outcome request_queues::post(queue_kind kind, const std::string& address, queued_job job) {
  return queues_.at(kind).post(address, std::move(job));
}

void request_queues::stop() {
  for (auto& [kind, queue] : queues_)
    queue.stop();
}

} // namespace nacre
