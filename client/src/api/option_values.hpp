#pragma once

#include <algorithm>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include <nacre/options.hpp>

namespace nacre::sdk {

class memory_world;

/// Longer times, such as `milliseconds::max()`, would overflow the clock.
inline std::chrono::milliseconds within_clock(std::chrono::milliseconds time) {
  return std::clamp<std::chrono::milliseconds>(time, {}, std::chrono::hours(24 * 365 * 10));
}

struct option_values {
  std::string servers;
  std::string namespace_id = {};
  std::string username = {}, password = {};
  std::string access_key = {}, secret_key = {};
  std::string tls_ca = {}, tls_certificate = {}, tls_key = {};
  bool tls = false;
  bool tls_by_default = false;
  /// Nacos can have TLS on its main port alone.
  bool tls_grpc = true;
  bool tls_trusts_all = false;
  std::string cluster = {};
  std::string cache_folder = {};
  std::chrono::milliseconds timeout{3000};
  std::function<void(log_level, std::string_view)> log = {};
  std::function<void(std::function<void()>)> run_callbacks = {};

  // Only `set` has these.
  /// `grpc`, `http`, or empty.
  std::string protocol = {};
  std::string app_name = {};
  std::string own_ip = {};
  std::string tls_key_password = {};
  std::string context_path = "nacos";
  int grpc_port_offset = 1000;
  bool keeps_last_instances = false;
  std::string endpoint = {}, endpoint_port = "8080";
  /// Names that Nacos' client does not have.
  std::vector<std::string> unknown = {};

  /// If set, servers are in memory.
  std::shared_ptr<memory_world> world = {};
};

} // namespace nacre::sdk

namespace nacre {
inline namespace v1 {

struct client_options::values : sdk::option_values {};

} // namespace v1
} // namespace nacre
