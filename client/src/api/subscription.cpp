#include "api/callback_source.hpp"
#include "api/latest.hpp"
#include "messages/names.hpp"

namespace nacre {
inline namespace v1 {

using namespace std::chrono_literals;

struct subscription::state : sdk::callback_source, sdk::list_events {
  state(std::shared_ptr<client_core> core, service_key service,
        std::function<void(const service_change&)> on_change)
    : callback_source(std::move(core), on_change != nullptr),
      service(std::move(service)),
      on_change(std::move(on_change)) {}

  void on_list(std::shared_ptr<const sdk::service_list> received) override;
  void on_source(bool current, const error& why) override { set_source(current, why); }

  std::function<void()> next_call() override;
  void drop_callback() override { on_change = {}; }

  const service_key service;
  std::function<void(const service_change&)> on_change;
  sdk::latest<sdk::service_list> list;
  /// The list passed to the last callback. Guarded by the lock of the core.
  instance_list delivered;
};

void subscription::state::on_list(std::shared_ptr<const sdk::service_list> received) {
  list.store(std::move(received));
  announce_change();
}

std::function<void()> subscription::state::next_call() {
  auto now = client_core::list_of(list.load());
  service_change change{now, std::exchange(delivered, now)};
  return [this, change = std::move(change)] { on_change(change); };
}

instance_list client_core::list_of(std::shared_ptr<const sdk::service_list> list) {
  instance_list result;
  if (list) {
    result.first_ = list->begin();
    result.last_ = list->end_of_usable();
    result.data_ = std::move(list);
  }
  return result;
}

instance_list instance_list::all() const {
  auto list = *this;
  if (data_)
    list.last_ = static_cast<const sdk::service_list*>(data_.get())->end();
  return list;
}

subscription client_core::make_subscription(std::shared_ptr<client_core> core, service_key service,
                                            std::function<void(const service_change&)> on_change) {
  subscription handle;
  auto state =
    std::make_shared<subscription::state>(core, std::move(service), std::move(on_change));
  state->problem = sdk::check(state->service);
  if (!state->problem && !core->is_forked())
    core->post([state](sdk::decisions& x) { x.followed().add(state->service, state); });
  handle.state_ = std::move(state);
  return handle;
}

subscription::subscription() noexcept = default;
subscription::subscription(subscription&&) noexcept = default;

subscription& subscription::operator=(subscription&& x) noexcept {
  subscription previous(std::move(*this));
  state_ = std::move(x.state_);
  return *this;
}

subscription::~subscription() {
  if (!state_ || state_->core().is_forked())
    return;
  state_->end();
  state_->core().post(
    [state = state_](sdk::decisions& x) { x.followed().remove(state->service, *state); });
}

error subscription::wait(std::chrono::milliseconds at_most) {
  if (!state_ || state_->core().is_forked())
    return {error_code::closed, "there is no subscription"};
  // The copy on disk must arrive before the end.
  state_->core().post([state = state_, at_most](sdk::decisions& all) {
    all.followed().use_copy_within(state->service, sdk::within_clock(at_most) * 9 / 10);
  });
  return state_->wait(at_most);
}

instance_list subscription::instances() const {
  if (!state_ || state_->core().is_forked())
    return {};
  return client_core::list_of(state_->list.load());
}

instance_ptr subscription::select_one(const std::function<bool(const instance&)>& accept) const {
  if (!state_ || state_->core().is_forked())
    return nullptr;
  auto list = state_->list.load();
  if (!list)
    return nullptr;
  auto found = accept ? list->select(accept) : list->select(sdk::random_bits());
  return found ? instance_ptr(std::move(list), found) : nullptr;
}

instance_ptr subscription::select_for(std::string_view key) const {
  if (!state_ || state_->core().is_forked())
    return nullptr;
  auto list = state_->list.load();
  auto found = list ? list->select_for(key) : nullptr;
  return found ? instance_ptr(std::move(list), found) : nullptr;
}

bool subscription::is_current() const {
  return state_ && !state_->core().is_forked() && state_->is_current;
}

} // namespace v1
} // namespace nacre
