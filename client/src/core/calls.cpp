#include "core/calls.hpp"

#include <algorithm>

#include "core/mistakes.hpp"

namespace nacre::sdk {

namespace {

constexpr int attempts_max = 3;
/// After an answer that came too early.
constexpr milliseconds repeat_delay{50};

} // namespace

void calls::ask(request x, std::function<void(answer)> done, answer_test is_too_early) {
  auto added = std::make_shared<call>(
    call{std::move(x), std::move(done), std::move(is_too_early), outside_.now() + patience_});
  added->limit = timers_.at(added->deadline, [this, added = std::weak_ptr(added)] {
    if (auto late = added.lock())
      on_deadline(late);
  });
  calls_.push_back(added);
  if (is_mistake(problem_))
    timers_.soon(alive_.guard([this] { on_problem(error(problem_)); }));
  else
    send(added);
}

void calls::on_problem(const error& why) {
  problem_ = why;
  if (!is_mistake(problem_))
    return;
  for (auto& x : std::vector(calls_))
    if (!x->is_sent)
      finish(x, {why, 0, {}, {}});
}

void calls::on_open() {
  problem_ = {};
  for (auto& x : std::vector(calls_))
    if (!x->is_sent)
      send(x);
}

void calls::send(const call_ptr& x) {
  auto line = current_();
  auto time = std::chrono::duration_cast<milliseconds>(x->deadline - outside_.now());
  if (!line || !line->is_open() || time <= milliseconds(0))
    return;
  x->is_sent = true;
  ++x->attempts;
  line->send(x->what, time, alive_.guard([this, x](answer got) { on_answer(x, std::move(got)); }));
}

void calls::on_answer(const call_ptr& x, answer got) {
  if (is_unregistered(got) || (x->is_too_early && x->is_too_early(got))) {
    --x->attempts; // only the deadline limits these attempts
    x->refusal = got.problem;
    x->is_sent = false;
    x->again = timers_.after(repeat_delay, [this, waiting = std::weak_ptr(x)] {
      if (auto again = waiting.lock(); again && !again->is_sent)
        send(again);
    });
    return;
  }
  got.is_repeated = got.is_repeated || x->attempts > 1;
  if (got.problem.code != error_code::unavailable)
    return finish(x, std::move(got));
  if (x->attempts < attempts_max) {
    x->is_sent = false;
    return send(x);
  }
  // The server may have received the request before the connection was lost.
  got.problem.code = error_code::timeout;
  finish(x, std::move(got));
}

void calls::on_deadline(const call_ptr& x) {
  // A request that was sent may have changed something.
  auto code = x->attempts ? error_code::timeout : error_code::unavailable;
  auto& known = problem_ ? problem_ : x->refusal;
  auto reason = known ? known.message : "no server has answered in time";
  finish(x, {{code, reason}, 0, {}, {}});
}

void calls::finish(const call_ptr& x, answer got) {
  auto found = std::find(calls_.begin(), calls_.end(), x);
  if (found == calls_.end())
    return;
  calls_.erase(found);
  x->limit.cancel();
  x->again.cancel();
  x->done(std::move(got));
}

void calls::close(const error& why) {
  for (auto& x : std::vector(calls_))
    finish(x, {why, 0, {}, {}});
}

} // namespace nacre::sdk
