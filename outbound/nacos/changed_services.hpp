#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <unordered_map>

#include <nacos1/http_server.hpp>

namespace nacre {

/// Notices which services of a namespace have changed, for a server that does not say it. Reads the
/// list of all services with their instances again and again.
class changed_services {
public:
  /// @param report receives `group@@name`
  changed_services(sdk::http_server& server, std::function<void(const std::string&)> report)
    : server_(server), report_(std::move(report)) {}

  /// Starts with the first call. A session has only one namespace.
  void watch(const std::string& namespace_id);

  /// Reports the service again after the next look.
  void forget(const std::string& service) { known_.erase(service); }

private:
  struct service {
    /// Of all instances, in any order.
    std::uint64_t hash = 0;
    std::uint64_t look = 0;
  };

  void read_page();
  void take(const std::string& body);
  void plan(std::chrono::milliseconds pause);

  sdk::http_server& server_;
  const std::function<void(const std::string&)> report_;
  std::string namespace_id_;
  std::unordered_map<std::string, service> known_;
  std::uint64_t look_ = 0;
  std::size_t page_ = 0;
  sdk::steady_time started_;
  std::shared_ptr<void> next_;
};

} // namespace nacre
