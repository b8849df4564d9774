#pragma once

#include <functional>
#include <random>
#include <string>
#include <vector>

#include "actors/node_context.hpp"
#include "protocol/call_cost.hpp"

namespace nacre {

class access_log;
struct console_file;
struct request_times;

/// A request holds its slot until it is answered, which limits the requests that actors and other
/// nodes work on. Null if the queue has no such limit.
using work_slot = std::shared_ptr<const void>;
using queued_job = std::function<void(const work_slot&)>;

/// Gives the handlers of the APIs access to the actors.
struct api_environment {
  /// Runs a job for a client address on the thread of a queue, or at once without `queues`.
  /// @param bytes the memory that the job holds while it waits
  /// @returns an error if too much is waiting
  outcome enqueue(queue_kind kind, const std::string& address, std::size_t bytes,
                  queued_job job) const;

  node_context_ptr context;
  /// The address at which other nodes reach this one.
  std::string own_ip;
  /// When the node started to answer requests.
  wall_time started{};
  /// Creates random numbers for ids that nobody may guess. Tests replace it.
  std::function<std::uint32_t()> random = [] { return std::uint32_t(std::random_device()()); };
  /// Null in tests without threads.
  std::function<outcome(queue_kind, const std::string& address, queued_job)> queues = nullptr;
  /// How long requests take. Null in tests without a server.
  std::shared_ptr<request_times> times = nullptr;
  /// Null if requests are not logged.
  std::shared_ptr<access_log> requests = nullptr;
  /// The files of the web console. Null if the program was built without it.
  const std::vector<console_file>* console = nullptr;
};

} // namespace nacre
