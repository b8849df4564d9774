#pragma once

#include <atomic>
#include <chrono>
#include <memory>
#include <optional>

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>

#include "actors/access/first_admin.hpp"
#include "actors/api_environment.hpp"
#include "actors/tables/history_file.hpp"
#include "app/cluster_part.hpp"
#include "app/discovery_ports.hpp"
#include "app/first_start.hpp"
#include "app/member_check.hpp"
#include "app/service_manager.hpp"
#include "app/services_file.hpp"
#include "app/signal_wait.hpp"
#include "app/time_file.hpp"
#include "grpc/sdk/sdk_server.hpp"
#include "http/metrics/chart_sampler.hpp"
#include "http/server/console_port.hpp"
#include "http/server/pause_watch.hpp"
#include "http/server/request_queues.hpp"
#include "http/server/server.hpp"
#include "http/server/udp_socket.hpp"
#include "net/io_threads.hpp"

namespace nacre {

/// A node with its actors, threads and ports. Use it on the main thread, once per process.
class node_process {
public:
  /// @param mode_is_set whether an operator has chosen the mode
  /// @param ignored the members that are configured, but not used
  /// @param add_test_calls adds calls for tests to the HTTP port; may be null
  node_process(const options& opts, bool mode_is_set, std::optional<ignored_members> ignored,
               void (*add_test_calls)(api_table&));

  /// Closes what is still open, also after a failed start.
  ~node_process();

  /// Loads the stored data and opens the ports. @returns false if a signal arrived first
  bool start();

  /// Returns when a signal arrives that ends the process. Throws if the first import fails.
  void serve();

  /// Lets the other nodes take over, then closes the ports.
  void stop();

private:
  struct actor_config : caf::actor_system_config {
    explicit actor_config(std::size_t threads);
  };

  api_environment make_environment();
  bool wait_for_data();
  void update_first_admin();
  void report_readiness();
  void update_memory_use();
  milliseconds serving_pause() const;
  void tend_disk();
  void save_for_restart();
  void start_actors();
  void stop_actors();

  // Members are destroyed in reverse order, and each may use those above it.
  const signal_wait signals_;
  pause_watch pauses_;
  service_manager manager_;
  const std::size_t thread_count_;
  const node_context_ptr context_;
  std::optional<history_file> history_;
  std::optional<time_file> time_;
  std::optional<services_file> services_;
  std::chrono::steady_clock::time_point disk_tended_{};
  std::chrono::steady_clock::time_point restart_files_saved_{};
  /// A disk that hangs must not fill the queue of `file_writes_`.
  std::atomic<bool> saves_restart_files_{false};
  actor_config config_;
  caf::actor_system system_;
  first_admin first_admin_;
  std::optional<first_start> first_start_;
  member_check members_;
  request_queues queues_{context_->work.queues};
  /// No request waits behind these if the disk hangs.
  work_queue file_writes_{"nacre-files", work_queue::bounds()};
  const api_environment environment_;
  chart_sampler charts_;
  io_threads io_;
  http_server http_;
  std::optional<console_port> console_;
  std::shared_ptr<udp_socket> udp_;
  std::unique_ptr<cluster_part> cluster_;
  bool has_actors_ = false;
  std::optional<sdk_server> sdk_;
  std::optional<discovery_ports> discovery_;
  bool was_memory_spent_ = false;
};

} // namespace nacre
