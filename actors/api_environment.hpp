#pragma once

#include <functional>
#include <random>
#include <string>
#include <vector>

#include "actors/node_context.hpp"

namespace nacre {

class access_log;
struct console_file;
struct request_times;

/// Runs a task for a client address on another thread. Returns an error if too many tasks are
/// waiting. Without a queue, the caller runs the task itself.
using background_queue = std::function<outcome(const std::string& address, std::function<void()>)>;

/// Gives the handlers of the APIs access to the actors.
struct api_environment {
  node_context_ptr context;
  /// The address at which other nodes reach this one.
  std::string own_ip;
  /// When the node started to answer requests.
  wall_time started{};
  /// Creates random numbers for ids that nobody may guess. Tests replace it.
  std::function<std::uint32_t()> random = [] { return std::uint32_t(std::random_device()()); };
  /// For slow reads, which mostly come from operators.
  background_queue run_in_background = nullptr;
  /// For the queries of clients, which must neither wait for slow reads nor for each other: long
  /// lists that are not rendered yet, and configurations that are not ready in memory.
  background_queue render_list = nullptr;
  background_queue load_config = nullptr;
  /// For the requests of other sites.
  background_queue answer_site = nullptr;
  /// How long requests take. Null in tests without a server.
  std::shared_ptr<request_times> times = nullptr;
  /// Null if requests are not logged.
  std::shared_ptr<access_log> requests = nullptr;
  /// The files of the web console. Null if the program was built without it.
  const std::vector<console_file>* console = nullptr;
};

} // namespace nacre
