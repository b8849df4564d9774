#pragma once

#include <functional>
#include <string>

#include "actors/bridge/nacos_requests.hpp"
#include "actors/runtime/clocks.hpp"

namespace nacre {

/// A connection to a Nacos cluster that opens again after each failure, with the next server. Its
/// owner is an actor: all functions and callbacks run there. After the channel was destroyed,
/// nothing is called.
class nacos_channel final : private nacos_listener {
public:
  struct events {
    /// Nacos has forgotten everything that earlier connections published and subscribed to.
    std::function<void()> on_open;
    std::function<void(const std::string& type, const std::string& body)> on_push;
  };

  /// @param servers the number of servers
  /// @param first the server that is tried first, each time
  nacos_channel(nacos_requests& requests, std::size_t servers, std::size_t first, events user);
  ~nacos_channel() override;

  /// Connects if it is time. Call this regularly.
  void check(steady_time now);

  bool is_open() const { return open_since_ != never; }
  /// Since when the current connection is open, or `never`.
  steady_time open_since() const { return open_since_; }
  /// The server of the current connection, or of the last attempt.
  std::size_t server() const { return server_; }
  /// Why it is not open. Empty while it is, and before the first attempt.
  const std::string& problem() const { return problem_; }

  /// Only while it is open. `done` is called once, unless the channel is destroyed before.
  void send(std::string type, std::string body, std::function<void(const nacos_answer&)> done);

private:
  void on_open() override;
  void on_push(const std::string& type, const std::string& body) override {
    user_.on_push(type, body);
  }
  void on_closed(const std::string& why) override;

  nacos_requests& requests_;
  const std::size_t servers_;
  const std::size_t first_;
  const events user_;
  /// Its number in `requests_`, or 0.
  std::uint64_t connection_ = 0;

  std::size_t server_;
  unsigned failures_ = 0;
  steady_time now_ = never;
  steady_time open_since_ = never;
  steady_time connect_at_ = never;
  std::string problem_;
};

} // namespace nacre
