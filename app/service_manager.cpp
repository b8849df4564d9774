#include "app/service_manager.hpp"

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <string_view>

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

namespace nacre {

using namespace std::chrono_literals;

namespace {

std::string variable(const char* name) {
  auto* value = std::getenv(name);
  return value ? value : "";
}

/// Half of the time limit, as the manager recommends.
std::chrono::microseconds heartbeat_interval() {
  auto limit = variable("WATCHDOG_USEC");
  std::int64_t us = 0;
  std::from_chars(limit.data(), limit.data() + limit.size(), us);
  return std::chrono::microseconds(std::max<std::int64_t>(us, 0) / 2);
}

/// Time to load the data of a cluster, for example. The manager ends the process if the next
/// request comes later.
constexpr std::string_view more_time = "EXTEND_TIMEOUT_USEC=600000000";
constexpr auto more_time_interval = 1s;

} // namespace

service_manager::service_manager()
  : socket_(variable("NOTIFY_SOCKET")), heartbeat_interval_(heartbeat_interval()) {}

void service_manager::report(bool is_ready, std::string status) {
  std::ranges::replace(status, '\n', ' '); // the next line would be another field
  auto message = std::string(is_ready ? "READY=1" : more_time) + "\nSTATUS=" + status;
  auto now = clock::now();
  has_started_ = has_started_ || is_ready;
  bool is_due = !has_started_ && now - sent_at_ >= more_time_interval;
  if ((is_due || message != sent_) && send(message)) {
    sent_ = std::move(message);
    sent_at_ = now;
  }
}

void service_manager::report_stop() { send("STOPPING=1\nSTATUS=stopping"); }

bool service_manager::expects_heartbeat() const {
  return heartbeat_interval_ > 0us && clock::now() - last_heartbeat_ >= heartbeat_interval_;
}

std::chrono::milliseconds service_manager::sleep_max() const {
  return heartbeat_interval_ > 0us
           ? std::chrono::ceil<std::chrono::milliseconds>(heartbeat_interval_ / 4)
           : std::chrono::milliseconds::max();
}

void service_manager::send_heartbeat() {
  if (send("WATCHDOG=1"))
    last_heartbeat_ = clock::now();
}

bool service_manager::send(const std::string& message) const {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  if (socket_.empty() || socket_.size() >= sizeof(address.sun_path))
    return false;
  std::memcpy(address.sun_path, socket_.data(), socket_.size());
  if (socket_[0] == '@')
    address.sun_path[0] = '\0'; // an abstract socket, which has no file
  int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  if (fd < 0)
    return false;
  auto size = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + socket_.size());
  auto sent = sendto(fd, message.data(), message.size(), MSG_NOSIGNAL,
                     reinterpret_cast<const sockaddr*>(&address), size);
  close(fd);
  return sent >= 0;
}

} // namespace nacre
