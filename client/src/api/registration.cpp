#include "api/client_core.hpp"
#include "messages/names.hpp"

namespace nacre {
inline namespace v1 {

struct registration::state : sdk::registration_events, std::enable_shared_from_this<state> {
  state(std::shared_ptr<client_core> core, service_key service)
    : core(std::move(core)), service(std::move(service)) {}

  void on_report(const sdk::registration_report& x) override;
  void update(instance changed);
  void remove();

  /// Why the latest update is not registered, if known. Call it with the lock.
  error problem() const;

  const std::shared_ptr<client_core> core;
  const service_key service;
  // With the lock of the core:
  instance self = {};
  /// Why the latest update can't be registered.
  error invalid = {};
  /// Whether the decisions know the registration.
  bool is_added = false;
  bool is_removed = false;
  /// Counts the valid updates.
  std::uint64_t wanted = 0;
  sdk::registration_report report = {};
};

static error check_registration(const service_key& service, const instance& self) {
  if (auto problem = sdk::check(service))
    return problem;
  if (!self.ephemeral)
    return {error_code::invalid_argument,
            "use register_persistent for instances that stay when this process ends"};
  return sdk::check(self);
}

void registration::state::on_report(const sdk::registration_report& x) {
  std::lock_guard guard(core->lock);
  report = x;
  core->changed.notify_all();
}

void registration::state::update(instance changed) {
  changed.cluster = core->cluster_of(changed);
  auto invalid_now = check_registration(service, changed);
  if (invalid_now)
    core->log(log_level::error, "can't register " + service.name + ": " + invalid_now.message);
  bool is_new = false;
  {
    std::lock_guard guard(core->lock);
    invalid = invalid_now;
    if (invalid || is_removed)
      return;
    self = std::move(changed);
    ++wanted;
    is_new = !std::exchange(is_added, true);
  }
  core->post([x = shared_from_this(), is_new](sdk::decisions& all) {
    std::unique_lock guard(x->core->lock);
    auto latest = x->self;
    guard.unlock();
    if (is_new)
      all.add(x->service, x, std::move(latest));
    else
      all.registered().update(x->service, *x, std::move(latest));
  });
}

void registration::state::remove() {
  {
    std::lock_guard guard(core->lock);
    if (!is_added || std::exchange(is_removed, true))
      return;
  }
  core->post(
    [x = shared_from_this()](sdk::decisions& all) { all.registered().remove(x->service, *x); });
}

error registration::state::problem() const {
  if (invalid)
    return invalid;
  return report.wanted == wanted ? report.problem : error();
}

registration client_core::make_registration(std::shared_ptr<client_core> core, service_key service,
                                            instance self) {
  registration handle;
  handle.state_ = std::make_shared<registration::state>(std::move(core), std::move(service));
  handle.update(std::move(self));
  return handle;
}

registration::registration() noexcept = default;
registration::registration(registration&&) noexcept = default;

registration& registration::operator=(registration&& x) noexcept {
  registration previous(std::move(*this));
  state_ = std::move(x.state_);
  return *this;
}

registration::~registration() {
  if (state_ && !state_->core->is_forked())
    state_->remove();
}

error registration::wait(std::chrono::milliseconds at_most) {
  if (!state_ || state_->core->is_forked())
    return {error_code::closed, "there is no registration"};
  auto& x = *state_;
  std::unique_lock guard(x.core->lock);
  if (x.is_removed)
    return {error_code::closed, "the instance was deregistered"};
  auto is_done = [&] { return !x.invalid && x.report.confirmed == x.wanted; };
  x.core->wait(guard, [&] { return is_done() || x.core->is_hopeless(x.problem()); }, at_most);
  return is_done() && !x.core->is_closed ? error() : x.core->explain(x.problem());
}

bool registration::is_confirmed() const {
  if (!state_ || state_->core->is_forked())
    return false;
  std::lock_guard guard(state_->core->lock);
  return state_->report.is_registered && !state_->core->is_closed;
}

instance registration::current() const {
  if (!state_ || state_->core->is_forked())
    return {};
  std::lock_guard guard(state_->core->lock);
  auto self = state_->self;
  if (self.ip.empty())
    self.ip = state_->report.current.ip;
  return self;
}

void registration::update(instance changed) {
  if (state_ && !state_->core->is_forked())
    state_->update(std::move(changed));
}

error registration::drain(std::chrono::milliseconds time) {
  if (!state_ || state_->core->is_forked())
    return {error_code::closed, "there is no registration"};
  time = sdk::within_clock(time);
  auto start = std::chrono::steady_clock::now();
  auto& x = *state_;
  x.remove();
  std::unique_lock guard(x.core->lock);
  x.core->wait(
    guard, [&] { return !x.is_added || x.report.is_gone; },
    std::min(time, x.core->options.timeout));
  auto problem = x.report.is_gone ? error() : x.core->explain(x.problem());
  auto elapsed =
    std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now() - start);
  if (x.is_added && time > elapsed)
    x.core->host->pause(guard, x.core->changed, [&] { return x.core->is_closed; }, time - elapsed);
  return problem;
}

} // namespace v1
} // namespace nacre
