#include "http/server/request_queues.hpp"

#include <utility>

namespace nacre {

request_queues::request_queues(const std::shared_ptr<queue_load>& load) {
  auto add = [&](queue_kind kind, const char* name, work_queue::bounds x) {
    queues_.try_emplace(kind, name, x, load);
  };
  // All clients behind a proxy may query at the same moment.
  constexpr std::size_t crowd = 40'000;
  add(queue_kind::list, "queue-list", {.waiting_max = crowd});
  add(queue_kind::content, "queue-content", {.waiting_max = crowd});
  add(queue_kind::ai_registry, "queue-ai", {.waiting_max = crowd});
  add(queue_kind::feed, "queue-feed", {.waiting_max = crowd});
  add(queue_kind::warning_check, "queue-warning", {.waiting_max = crowd});
  add(queue_kind::refusing_check, "queue-refusing", {.waiting_max = crowd});
  add(queue_kind::scan, "queue-scan", {});
  add(queue_kind::transfer, "queue-transfer", {});
  // An actor keeps its thread while it has messages, so a second slot would starve other actors.
  add(queue_kind::watch, "queue-watch", {.waiting_max = crowd, .slots = 1});
  add(queue_kind::report, "queue-report", {.slots = 1});
  // A longer wait usually means a silent node or no majority, which must not hold up the queue.
  constexpr milliseconds usual_answer{250};
  add(queue_kind::cluster, "queue-cluster", {.slots = 1, .slot_timeout = usual_answer});
  add(queue_kind::batch, "queue-batch", {.slots = 16, .slot_timeout = usual_answer});
  // Must stay below `questions_max` of `distro_peer`, or healthy nodes would seem not to respond.
  add(queue_kind::survey, "queue-survey", {.slots = 32});
}

outcome request_queues::post(queue_kind kind, const std::string& address, queued_job job) {
  return of(kind).post(address, std::move(job));
}

void request_queues::stop() {
  for (auto& [kind, queue] : queues_)
    queue.stop();
}

} // namespace nacre
