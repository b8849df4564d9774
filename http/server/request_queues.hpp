#pragma once

#include <map>

#include "http/server/work_queue.hpp"

namespace nacre {

/// The queue for each kind of cost, with its limits. HTTP and gRPC share them.
class request_queues {
public:
  explicit request_queues(const std::shared_ptr<queue_load>& load);

  outcome post(queue_kind kind, const std::string& address, queued_job job);
  work_queue& of(queue_kind kind) { return queues_.at(kind); }
  void stop();

private:
  std::map<queue_kind, work_queue> queues_;
};

} // namespace nacre
