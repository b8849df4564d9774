#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "nacos1/http_naming.hpp"

namespace nacre::sdk {

/// The ephemeral instances that this process has registered with one server, and their heartbeats.
class http_instances {
public:
  using done = std::function<void(answer)>;
  /// Receives `heartbeats_failed`.
  using push = std::function<void(const char* type, const std::string& body)>;

  /// @param address of the server, for errors
  http_instances(http_server& server, std::string address, push push)
    : server_(server), address_(std::move(address)), push_(std::move(push)) {}

  /// Makes these the only instances of the service that this process has registered. Repeat it if
  /// it fails.
  void set(const http_service& service, const std::vector<instance>& instances,
           steady_time deadline, done done);

  /// The server may have this instance from an earlier session. The next `set` takes care of it.
  void adopt(const http_service& service, const instance& x);

  /// The calls that deregister everything.
  std::vector<http_call> farewell() const;

private:
  struct item {
    http_service service;
    instance self;
    /// The server has accepted this version.
    bool is_accepted = false;
    /// Heartbeats have ended, but the server may still have the instance.
    bool is_leaving = false;
    /// The server has lost the instance, and gets it again at the moment.
    bool is_returning = false;
    /// Consecutive heartbeats that have not renewed the instance.
    int failures = 0;
    std::shared_ptr<void> next_heartbeat = {};
  };
  /// By service, address and cluster.
  using items = std::map<std::string, item>;

  /// The request under way for a service, which needs a call for each instance.
  struct change;

  void register_all(const std::shared_ptr<change>& x);
  void on_registered(const std::string& name, bool is_accepted);
  void plan_heartbeat(const std::string& name, std::chrono::milliseconds delay);
  void send_heartbeat(const std::string& name);
  void on_heartbeat(const std::string& name, const result<http_response>& got);
  void register_again(const std::string& name);
  void on_returned(const std::string& name, const item& sent);

  http_server& server_;
  const std::string address_;
  const push push_;
  items items_;
};

} // namespace nacre::sdk
