#include "core/session.hpp"

namespace nacre::sdk {

session::session(const shared_data& data, std::string address, std::uint64_t number, events& events,
                 std::size_t lane)
  : data_(data),
    number_(number),
    lane_(lane),
    events_(events),
    line_(data.outside, data.timers, std::move(address), data.patience, *this) {}

bool session::is_done() const {
  return registered_ && registered_->is_done() && (!followed_ || followed_->is_done())
         && (!watched_ || watched_->is_done());
}

void session::on_open() {
  auto& x = data_;
  if (lane_ == 0) {
    followed_.emplace(line_, x.timers, x.outside, x.followed, x.naming, number_);
    watched_.emplace(line_, x.timers, x.outside, x.watched, x.configs, number_);
  }
  registered_.emplace(line_, x.timers, x.outside, x.registered, x.naming, lane_);
  events_.on_open(*this);
}

void session::on_push(const std::string& type, const std::string& body) {
  if (type == "NotifySubscriberRequest" && followed_)
    followed_->on_push(body);
  else if (type == "ConfigChangeNotifyRequest" && watched_)
    watched_->on_push(body);
  else if (type == heartbeats_failed && registered_)
    registered_->check(body);
  else if (type == subscription_failed && followed_)
    followed_->check(body);
  else if (type == listening_failed && watched_)
    watched_->check_all();
}

void session::on_move(const std::string& recommended) { events_.on_move(*this, recommended); }

void session::on_lost(const error& why) { events_.on_lost(*this, why); }

} // namespace nacre::sdk
