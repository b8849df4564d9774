#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "core/alive.hpp"
#include "core/line.hpp"

namespace nacre::sdk {

/// Requests that are sent once, such as a query. If the connection is lost, the next server gets
/// them, as long as there is time.
class calls {
public:
  /// @param current returns the connection to use, or null
  calls(surroundings& outside, timers& timers, milliseconds patience,
        std::function<line*()> current)
    : outside_(outside), timers_(timers), patience_(patience), current_(std::move(current)) {}

  using answer_test = std::function<bool(const answer&)>;

  /// `done` is called once, and never inside this function.
  /// @param is_too_early if it is true for an answer, the request is repeated while there is time
  void ask(request x, std::function<void(answer)> done, answer_test is_too_early = {});

  /// Sends the requests that wait for a connection.
  void on_open();

  /// There is no connection. If the reason is a mistake of the user, such as a wrong password,
  /// requests fail immediately.
  void on_problem(const error& why);

  /// Answers all requests.
  void close(const error& why);

private:
  struct call {
    request what;
    std::function<void(answer)> done;
    answer_test is_too_early;
    steady_time deadline;
    int attempts = 0;
    bool is_sent = false;
    timer limit = {};
    timer again = {};
    /// The error in the last answer that asked to try again later.
    error refusal = {};
  };
  using call_ptr = std::shared_ptr<call>;

  void send(const call_ptr& x);
  void on_answer(const call_ptr& x, answer got);
  void on_deadline(const call_ptr& x);
  void finish(const call_ptr& x, answer got);

  surroundings& outside_;
  timers& timers_;
  const milliseconds patience_;
  const std::function<line*()> current_;
  error problem_;
  std::vector<call_ptr> calls_;
  alive alive_;
};

} // namespace nacre::sdk
