#include "core/line_subscriptions.hpp"

#include <algorithm>

#include "messages/names.hpp"

namespace nacre::sdk {

namespace {

/// Finds lists whose push was lost.
constexpr double refresh_seconds = 180;

} // namespace

line_subscriptions::line_subscriptions(line& line, timers& timers, surroundings& outside,
                                       followed_services& all, const naming_requests& requests,
                                       std::uint64_t number)
  : line_(line),
    timers_(timers),
    outside_(outside),
    all_(all),
    requests_(requests),
    number_(number) {
  all_.attach(*this);
}

line_subscriptions::~line_subscriptions() { all_.detach(*this); }

void line_subscriptions::send(const service_key& service) {
  auto name = text_of(service);
  auto [found, is_new] = items_.try_emplace(name, item{service});
  auto& x = found->second;
  if (is_new)
    x.sending = std::make_unique<redo>(
      line_, timers_, outside_,
      [this, &x] {
        x.is_wanted = all_.contains(text_of(x.service));
        return requests_.subscribe(x.service, x.is_wanted);
      },
      [this, &x](const answer& got) { return take(x, got); });
  x.sending->start();
}

void line_subscriptions::check(const std::string& service) {
  if (auto found = items_.find(service); found != items_.end())
    found->second.sending->start();
}

error line_subscriptions::take(item& x, const answer& got) {
  auto name = text_of(x.service);
  timers_.soon(alive_.guard([this, name] {
    forget(name);
    all_.report(name);
  }));
  if (got.problem) {
    x.is_subscribed = false;
    if (got.problem.code != error_code::unavailable && !std::exchange(x.is_problem_logged, true))
      outside_.log(log_level::warning,
                   "can't subscribe to " + x.service.name + " yet: " + got.problem.message);
    return got.problem;
  }
  auto list = read_list(got.body);
  line_.note_readable(list.has_value());
  if (!list)
    return {error_code::server_error, line_.address() + " sent an invalid list of instances"};
  x.is_subscribed = x.is_wanted;
  x.is_problem_logged = false;
  // Names in other spellings than requested would not be found.
  list->service = x.service;
  all_.take(number_, std::move(*list), true);
  auto spread = 0.8 + 0.4 * outside_.random();
  x.refresh = timers_.after(milliseconds(static_cast<int>(refresh_seconds * spread * 1000)),
                            [&x] { x.sending->start(); });
  return {};
}

void line_subscriptions::forget(const std::string& service) {
  auto found = items_.find(service);
  if (found != items_.end() && found->second.sending->is_final() && !all_.contains(service))
    items_.erase(found);
}

void line_subscriptions::on_push(const std::string& body) {
  auto list = read_list(body);
  line_.note_readable(list.has_value());
  if (list)
    all_.take(number_, std::move(*list));
}

bool line_subscriptions::is_done() const {
  return std::all_of(items_.begin(), items_.end(),
                     [](auto& x) { return x.second.sending->is_done(); });
}

bool line_subscriptions::is_subscribed(const std::string& service) const {
  auto found = items_.find(service);
  return found != items_.end() && found->second.is_subscribed;
}

error line_subscriptions::problem(const std::string& service) const {
  auto found = items_.find(service);
  return found == items_.end() ? error() : found->second.sending->problem();
}

} // namespace nacre::sdk
