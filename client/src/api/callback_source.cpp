#include "api/callback_source.hpp"

namespace nacre::sdk {

void callback_source::announce_change() {
  {
    std::lock_guard guard(core_->lock);
    is_known_ = true;
    core_->changed.notify_all();
  }
  if (has_callback_)
    request_call();
}

void callback_source::set_source(bool current, const error& why) {
  is_current = current;
  std::lock_guard guard(core_->lock);
  problem = why;
  core_->changed.notify_all();
}

error callback_source::wait(std::chrono::milliseconds at_most) {
  bool needs_call = has_callback_ && !core_->is_calling();
  auto is_done = [&] { return is_known_ && (is_delivered_ || !needs_call); };
  auto can_return = [&] { return is_done() || core_->is_hopeless(problem); };
  std::unique_lock guard(core_->lock);
  if (core_->wait(guard, can_return, at_most) && is_done())
    return {};
  return is_known_ ? error{error_code::timeout, "the callback has not returned in time"}
                   : core_->explain(problem);
}

void callback_source::request_call() {
  {
    std::lock_guard guard(core_->lock);
    is_requested_again_ = is_running_;
    if (is_running_ || has_ended_ || std::exchange(is_queued_, true))
      return;
  }
  core_->call([self = shared_from_this()] { self->run(); });
}

void callback_source::run() {
  std::unique_lock guard(core_->lock);
  is_queued_ = false;
  if (has_ended_ || core_->is_closed)
    return;
  auto call = next_call();
  is_running_ = true;
  runner_ = std::this_thread::get_id();
  // Also if the callback throws.
  std::unique_ptr<callback_source, void (*)(callback_source*)> finish(
    this, [](callback_source* x) { x->finish_call(); });
  guard.unlock();
  call();
}

void callback_source::finish_call() {
  std::unique_lock guard(core_->lock);
  is_running_ = false;
  is_delivered_ = true;
  core_->changed.notify_all();
  bool must_drop = must_drop_;
  bool again = std::exchange(is_requested_again_, false) && !has_ended_;
  guard.unlock();
  if (must_drop)
    drop_callback();
  else if (again)
    request_call();
}

void callback_source::end() {
  if (core_->is_forked())
    return;
  std::unique_lock guard(core_->lock);
  has_ended_ = true;
  must_drop_ = is_running_ && runner_ == std::this_thread::get_id();
  if (must_drop_)
    return;
  core_->changed.wait(guard, [this] { return !is_running_; });
  guard.unlock();
  drop_callback();
}

} // namespace nacre::sdk
