#include <nacre/client.hpp>

#include <limits>

#include "api/pending.hpp"
#include "messages/names.hpp"

namespace nacre {
inline namespace v1 {

using namespace std::chrono_literals;

namespace {

/// Answers usually arrive in time, also the one that says that there is none.
constexpr auto patience = 1s;

/// Starts a request, unless its arguments are invalid.
template <class T, class Send>
pending<T> ask(const std::shared_ptr<client_core>& core, const error& invalid, Send send) {
  auto state = std::make_shared<detail::pending_state<T>>(core);
  if (core->is_forked())
    return pending<T>(std::move(state));
  std::unique_lock guard(core->lock);
  auto problem = core->is_closed || core->invalid ? core->explain({}) : invalid;
  guard.unlock();
  if (problem) {
    state->finish(problem);
    return pending<T>(std::move(state));
  }
  // If the client is closed at the same time, the request may be dropped instead of answered.
  std::shared_ptr<void> dropped(
    nullptr, [state](void*) { state->finish(error{error_code::closed, "the client was closed"}); });
  core->post([state, send, dropped = std::move(dropped)](sdk::decisions& x) {
    send(x, [state, dropped](typename pending<T>::answer got) { state->finish(std::move(got)); });
  });
  return pending<T>(std::move(state));
}

error check(const service_key& service, const instance& x) {
  auto problem = sdk::check(service);
  if (!problem && x.ip.empty())
    return {error_code::invalid_argument, "a persistent instance needs an address"};
  return problem ? problem : sdk::check(x);
}

} // namespace

template <class T>
typename pending<T>::answer pending<T>::wait() {
  auto& x = *state_;
  if (x.core->is_forked())
    return error{error_code::closed, "this process was created by fork"};
  std::unique_lock guard(x.core->lock);
  auto is_done = [&] { return x.received.has_value(); };
  // Closing the client answers all requests.
  x.core->host->wait(guard, x.core->changed, is_done, x.core->options.timeout + patience);
  return x.received ? *x.received : x.core->explain({});
}

template <class T>
void pending<T>::then(std::function<void(answer)> callback) {
  auto& x = *state_;
  if (x.core->is_forked())
    return callback(error{error_code::closed, "this process was created by fork"});
  std::unique_lock guard(x.core->lock);
  if (!x.received) {
    x.callbacks.push_back(std::move(callback));
    return;
  }
  auto got = *x.received;
  guard.unlock();
  x.core->call([callback = std::move(callback), got = std::move(got)] { callback(got); });
}

template class pending<void>;
template class pending<config>;
template class pending<instance_list>;
template class pending<std::vector<std::string>>;

client::client(std::string servers) : client(client_options(std::move(servers))) {}
client::client(client_options options) : core_(client_core::create(options)) {}
client::~client() { close(); }
void client::close() { core_->close(); }

client_status client::status() const {
  if (core_->is_forked())
    return {false, {}, {}, {error_code::closed, "this process was created by fork"}};
  std::lock_guard guard(core_->lock);
  auto& x = core_->status;
  bool is_connected = x.is_connected && !core_->is_closed;
  return {is_connected, core_->status_since, x.server,
          is_connected ? error() : core_->explain(x.problem)};
}

registration client::register_instance(service_key service, int port) {
  instance self;
  // Others are refused like 0.
  if (port > 0 && port <= std::numeric_limits<std::uint16_t>::max())
    self.port = static_cast<std::uint16_t>(port);
  return register_instance(std::move(service), std::move(self));
}

registration client::register_instance(service_key service, instance self) {
  return client_core::make_registration(core_, std::move(service), std::move(self));
}

subscription client::subscribe(service_key service,
                               std::function<void(const service_change&)> on_change) {
  return client_core::make_subscription(core_, std::move(service), std::move(on_change));
}

pending<instance_list> client::query(service_key service) {
  return ask<instance_list>(core_, sdk::check(service), [service](auto& decisions, auto done) {
    decisions.query(service, [done](result<std::shared_ptr<const sdk::service_list>> x) {
      done(x ? result(client_core::list_of(*x)) : x.error());
    });
  });
}

pending<std::vector<std::string>> client::services(std::string group) {
  return ask<std::vector<std::string>>(
    core_, sdk::check(service_key("any", group)),
    [group](auto& decisions, auto done) { decisions.list_services(group, done); });
}

pending<void> client::register_persistent(service_key service, instance added) {
  added.cluster = core_->cluster_of(added);
  return ask<void>(core_, check(service, added), [service, added](auto& decisions, auto done) {
    decisions.set_persistent(service, added, true, done);
  });
}

pending<void> client::deregister_persistent(service_key service, instance removed) {
  removed.cluster = core_->cluster_of(removed);
  return ask<void>(core_, check(service, removed), [service, removed](auto& decisions, auto done) {
    decisions.set_persistent(service, removed, false, done);
  });
}

config_watch client::watch_config(config_key key, std::function<void(const config&)> on_change,
                                  std::function<void()> on_missing) {
  return client_core::make_watch(core_, std::move(key), std::move(on_change),
                                 std::move(on_missing));
}

pending<config> client::get_config(config_key key) {
  return ask<config>(core_, sdk::check(key),
                     [key](auto& decisions, auto done) { decisions.get(key, done); });
}

pending<void> client::publish_config(config_key key, std::string content, std::string type) {
  config next{std::move(content), std::move(type), {}, {}};
  return ask<void>(core_, sdk::check(key, next.content),
                   [key, next](auto& decisions, auto done) { decisions.publish(key, next, done); });
}

pending<void> client::replace_config(config_key key, const config& previous, std::string content) {
  auto problem = sdk::check(key, content);
  if (!problem && previous.md5.empty())
    problem = {error_code::invalid_argument, "the previous version is not from a server"};
  return ask<void>(core_, problem, [key, previous, content](auto& decisions, auto done) {
    decisions.replace(key, previous, content, done);
  });
}

pending<void> client::remove_config(config_key key) {
  return ask<void>(core_, sdk::check(key),
                   [key](auto& decisions, auto done) { decisions.remove(key, done); });
}

} // namespace v1
} // namespace nacre
