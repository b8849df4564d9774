#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>

#include "http/server/reply.hpp"
#include "logging/access_log.hpp"
#include "protocol/time.hpp"

namespace nacre {

struct internal_request;

/// Decides who answers a request if its ticket is destroyed without an outcome.
enum class later_stage : std::uint8_t {
  /// The handler is still running: it answers, or `http_call::end` does.
  handling,
  /// The handler has returned: the ticket answers with an error.
  waiting,
  /// The ticket was destroyed while the handler was running.
  dropped,
};

/// Receives the answer to a request if the handler can't answer immediately. Used for one request
/// at a time, from any thread.
class reply_sink {
public:
  virtual ~reply_sink() = default;
  virtual void post(reply&& answer) = 0;

  /// Runs `task` on the connection's thread, or immediately if there is no connection.
  virtual void run_there(std::function<void()> task) { task(); }

  /// Whether the client has closed its side of the connection, so that nobody may wait for the
  /// answer.
  virtual bool client_has_left() const { return false; }

  /// A thread has worked on the answer during this time. Only called for queued and internal
  /// requests.
  virtual void note_work(steady_time /*from*/, steady_time /*to*/) {}

  /// The request, if the node itself has sent it. Otherwise null.
  const internal_request* internal = nullptr;

  /// The path of the request's route, for statistics. Empty if there is none. Set by the router
  /// before the handler runs.
  std::string_view route_path;

  /// The request for the access log. Null if it is off. Set by the router before the handler runs.
  std::unique_ptr<logged_request> logged;

private:
  friend class http_call;
  friend class later_reply;
  std::atomic<later_stage> stage_{later_stage::handling};
};

} // namespace nacre
