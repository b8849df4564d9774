#include "api/callback_source.hpp"
#include "api/latest.hpp"
#include "messages/names.hpp"

namespace nacre {
inline namespace v1 {

struct config_watch::state : sdk::callback_source, sdk::config_events {
  state(std::shared_ptr<client_core> core, config_key key,
        std::function<void(const config&)> on_change, std::function<void()> on_missing)
    : callback_source(std::move(core), on_change || on_missing),
      key(std::move(key)),
      on_change(std::move(on_change)),
      on_missing(std::move(on_missing)) {}

  void on_config(std::shared_ptr<const config> received) override;
  void on_source(bool current, const error& why) override { set_source(current, why); }

  std::function<void()> next_call() override;
  void drop_callback() override { on_change = {}, on_missing = {}; }

  const config_key key;
  std::function<void(const config&)> on_change;
  std::function<void()> on_missing;
  sdk::latest<config> version;
};

void config_watch::state::on_config(std::shared_ptr<const config> received) {
  version.store(std::move(received));
  announce_change();
}

std::function<void()> config_watch::state::next_call() {
  return [this, now = version.load()] {
    if (now && on_change)
      on_change(*now);
    else if (!now && on_missing)
      on_missing();
  };
}

config_watch client_core::make_watch(std::shared_ptr<client_core> core, config_key key,
                                     std::function<void(const config&)> on_change,
                                     std::function<void()> on_missing) {
  config_watch handle;
  auto state = std::make_shared<config_watch::state>(core, std::move(key), std::move(on_change),
                                                     std::move(on_missing));
  state->problem = sdk::check(state->key);
  if (!state->problem && !core->is_forked())
    core->post([state](sdk::decisions& x) { x.watched().add(state->key, state); });
  handle.state_ = std::move(state);
  return handle;
}

config_watch::config_watch() noexcept = default;
config_watch::config_watch(config_watch&&) noexcept = default;

config_watch& config_watch::operator=(config_watch&& x) noexcept {
  config_watch previous(std::move(*this));
  state_ = std::move(x.state_);
  return *this;
}

config_watch::~config_watch() {
  if (!state_ || state_->core().is_forked())
    return;
  state_->end();
  state_->core().post(
    [state = state_](sdk::decisions& x) { x.watched().remove(state->key, *state); });
}

error config_watch::wait(std::chrono::milliseconds at_most) {
  if (!state_ || state_->core().is_forked())
    return {error_code::closed, "there is no configuration"};
  auto& x = *state_;
  // The copy on disk must arrive before the end.
  x.core().post([state = state_, at_most](sdk::decisions& all) {
    all.watched().use_copy_within(state->key, sdk::within_clock(at_most) * 9 / 10);
  });
  if (auto problem = x.wait(at_most))
    return problem;
  return x.version.load() ? error()
                          : error{error_code::not_found, x.key.data_id + " does not exist"};
}

std::shared_ptr<const config> config_watch::current() const {
  return state_ && !state_->core().is_forked() ? state_->version.load() : nullptr;
}

bool config_watch::is_current() const {
  return state_ && !state_->core().is_forked() && state_->is_current;
}

} // namespace v1
} // namespace nacre
