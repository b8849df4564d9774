#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include <nacre/options.hpp>
#include <nacre/result.hpp>

/// What the decisions of a client need from outside. The I/O thread implements it with sockets, and
/// `fake_server` in memory. All functions are called in one thread at a time.
namespace nacre::sdk {

using steady_time = std::chrono::steady_clock::time_point;
using std::chrono::milliseconds;

/// A request of Nacos' gRPC protocol.
struct request {
  /// Such as `InstanceRequest`.
  std::string type;
  /// JSON.
  std::string body;
};

struct answer {
  /// Why there is no answer, or why the server refused the request.
  error problem;
  /// Nacos' error code, 0 if the request succeeded.
  int server_code = 0;
  std::string type;
  /// JSON, also if the server refused the request.
  std::string body;
  /// An earlier attempt got no answer, so it may have had an effect.
  bool is_repeated = false;
};

struct server_info {
  /// `10.0.0.1:8848`
  std::string address;
  /// The address of this process as the connection shows it. For instances without one.
  std::string local_ip;
  /// Since 2.1.1: one request can register several instances of a service.
  bool takes_batches = true;
  /// Over HTTP, a server can restart between two calls.
  bool may_restart_unnoticed = false;
  /// Over HTTP, instances outlive their connection until their heartbeats are missing.
  bool keeps_instances = false;
};

// Pushes that only a link over HTTP creates: calls that it repeats by itself have failed.

/// The body is the `text_of` the service.
inline constexpr const char* heartbeats_failed = "HeartbeatsFailed";
/// The body is the `text_of` the service.
inline constexpr const char* subscription_failed = "SubscriptionFailed";
inline constexpr const char* listening_failed = "ListeningFailed";

/// Receives what happens on a connection. Nothing is called after its `link` was destroyed.
class link_events {
public:
  virtual ~link_events() = default;

  /// The server accepts requests now.
  virtual void on_open(const server_info& server) = 0;

  /// The server has sent a list or the notice of a change. The link has acknowledged it.
  virtual void on_push(const std::string& type, const std::string& body) = 0;

  /// The server asks the client to use another one. The link stays open.
  /// @param recommended `ip:port`, or empty
  virtual void on_move(const std::string& recommended) = 0;

  /// The connection could not be opened, or was lost. All requests were answered before.
  virtual void on_closed(const error& why) = 0;
};

/// A connection to one server, with its login. Destroying it closes the connection.
class link {
public:
  virtual ~link() = default;

  /// `done` is called once, but not after the link was destroyed, and never inside `send`.
  virtual void send(request x, milliseconds patience, std::function<void(answer)> done) = 0;
};

class surroundings {
public:
  virtual ~surroundings() = default;

  virtual steady_time now() const = 0;

  /// A random number from 0 to 1.
  virtual double random() = 0;

  /// The addresses that are configured, or those that the configured URL returns at the moment.
  /// Empty if they are not known yet.
  virtual std::vector<std::string> servers() const = 0;

  /// Starts to connect. The events come later, never inside this function.
  virtual std::unique_ptr<link> connect(const std::string& server, link_events& events) = 0;

  /// The decisions want to run again at this time. Replaces the time of the last call.
  virtual void wake_at(steady_time at) = 0;

  virtual void log(log_level level, std::string_view text) = 0;
};

} // namespace nacre::sdk
