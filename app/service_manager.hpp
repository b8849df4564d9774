#pragma once

#include <chrono>
#include <string>

namespace nacre {

/// Reports the state of this process to systemd, or to another service manager with the same
/// protocol (`sd_notify`). Does nothing if none has started the process. One thread.
class service_manager {
public:
  service_manager();

  /// Call this often: until the process is ready, it has to ask for more time again and again.
  /// Afterwards, only changes are sent.
  /// @param status a text for operators
  void report(bool is_ready, std::string status);

  void report_stop();

  /// Whether a heartbeat is due. The manager restarts a process that sends none.
  bool expects_heartbeat() const;
  void send_heartbeat();
  /// How long the caller may sleep without delaying a heartbeat too much.
  std::chrono::milliseconds sleep_max() const;

private:
  using clock = std::chrono::steady_clock;

  /// @returns false if the manager can't receive the message now
  bool send(const std::string& message) const;

  /// The path of a socket. Empty if there is no manager.
  const std::string socket_;
  /// Zero if the manager expects no heartbeats.
  const std::chrono::microseconds heartbeat_interval_;
  clock::time_point last_heartbeat_{};
  bool has_started_ = false;
  /// The last state that was sent, and when.
  std::string sent_;
  clock::time_point sent_at_{};
};

} // namespace nacre
