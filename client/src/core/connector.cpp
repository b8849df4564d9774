#include "core/connector.hpp"

#include <algorithm>

namespace nacre::sdk {

using namespace std::chrono_literals;

namespace {

/// After this time, a connection counts as stable, and its end is no reason to wait longer.
constexpr auto stable_time = 10s;
/// A server that the client leaves is not kept longer.
constexpr auto move_time = 5s;
constexpr auto move_check = 20ms;
constexpr auto outage_log_interval = 60s;
constexpr auto server_list_interval = 5s;
constexpr auto no_servers_delay = 500ms;

std::string host_of(const std::string& address) { return address.substr(0, address.rfind(':')); }

} // namespace

connector::connector(const shared_data& data, events& events) : data_(data), events_(events) {
  next_index_ = static_cast<std::size_t>(data_.outside.random() * 1000);
  status_.since = data_.outside.now();
  check_server_list();
}

connector::~connector() = default;

void connector::connect() {
  auto servers = data_.outside.servers();
  if (next_ || (servers.empty() && current_))
    return;
  if (servers.empty()) {
    set_status(false, {error_code::unavailable, "the addresses of the servers are not known yet"});
    reconnect_ = data_.timers.after(no_servers_delay, [this] { connect(); });
    return;
  }
  next_ = open(next_server(servers), 0);
}

connector::session_ptr connector::open(const std::string& address, std::size_t lane) {
  session::events& self = *this;
  return std::make_unique<session>(data_, address, ++last_number_, self, lane);
}

std::string connector::next_server(const std::vector<std::string>& servers) {
  // Only addresses from the own list are used, because servers may know each other by others.
  auto recommended = std::exchange(recommended_, {});
  auto left = current_ ? current_->connection().address() : "";
  for (auto& x : servers)
    if (!recommended.empty() && host_of(x) == host_of(recommended) && x != left)
      return x;
  // A single address may belong to a load balancer, so it is used again.
  auto next = servers[next_index_++ % servers.size()];
  return next == left ? servers[next_index_++ % servers.size()] : next;
}

void connector::on_open(session& x) {
  if (&x != next_.get())
    return;
  refusals_ = 0;
  if (current_) {
    old_ = std::move(current_);
    old_lanes_ = std::move(lanes_);
    lanes_.clear();
    move_ = data_.timers.after(move_check, [this] { finish_move(); });
  }
  current_ = std::move(next_);
  stable_ = data_.timers.after(stable_time, [this] {
    delay_.reset();
    refused_delay_.reset();
  });
  set_status(true, {});
  add_lanes();
}

void connector::on_lost(session& x, const error& why) {
  if (&x == next_.get()) {
    retire(std::move(next_));
    on_refused(why);
  } else if (&x == current_.get()) {
    retire(std::move(current_));
    on_current_lost(why);
  } else if (&x == old_.get()) {
    retire(std::move(old_));
  } else {
    // `check_server_list` opens it again.
    for (auto lanes : {&lanes_, &old_lanes_})
      for (auto i = lanes->begin(); i != lanes->end(); ++i)
        if (i->second.get() == &x) {
          retire(std::move(i->second));
          lanes->erase(i);
          return;
        }
  }
}

void connector::on_refused(const error& why) {
  auto servers = data_.outside.servers().size();
  ++refusals_;
  if (current_) {
    // The server has asked the client to leave, but no other one accepts it.
    if (refusals_ < servers)
      connect();
    else
      refusals_ = 0;
    return;
  }
  set_status(false, why);
  bool is_wrong_login = why.code == error_code::access_denied;
  if (refusals_ < servers && !is_wrong_login)
    return connect();
  refusals_ = 0;
  auto delay = (is_wrong_login ? refused_delay_ : delay_).next(data_.outside.random());
  reconnect_ = data_.timers.after(delay, [this] { connect(); });
}

void connector::on_current_lost(const error& why) {
  stable_.cancel();
  retire(lanes_);
  if (old_) {
    current_ = std::move(old_);
    lanes_ = std::move(old_lanes_);
    old_lanes_.clear();
    return set_status(true, {});
  }
  set_status(false, why);
  if (!next_)
    reconnect_ = data_.timers.after(delay_.next(data_.outside.random()), [this] { connect(); });
}

void connector::on_move(session& x, const std::string& recommended) {
  if (&x == current_.get())
    leave(recommended);
}

void connector::leave(const std::string& recommended) {
  if (next_ || old_)
    return;
  recommended_ = recommended;
  refusals_ = 0;
  connect();
}

void connector::finish_move() {
  if (!old_)
    return;
  bool is_done =
    current_->is_done() && old_->connection().unanswered() == 0
    && std::all_of(lanes_.begin(), lanes_.end(), [](auto& x) { return x.second->is_done(); });
  bool is_late = data_.outside.now() - status_.since >= move_time;
  if (is_done || is_late) {
    retire(std::move(old_));
    retire(old_lanes_);
  } else
    move_ = data_.timers.after(move_check, [this] { finish_move(); });
}

void connector::check_server_list() {
  server_list_ = data_.timers.after(server_list_interval, [this] { check_server_list(); });
  auto servers = data_.outside.servers();
  if (current_ && !servers.empty()
      && !std::count(servers.begin(), servers.end(), current_->connection().address()))
    leave({});
  close_unused_lanes();
  add_lanes();
}

void connector::close_unused_lanes() {
  for (auto i = lanes_.begin(); i != lanes_.end();)
    if (i->first < data_.registered.most_instances())
      ++i;
    else {
      retire(std::move(i->second));
      i = lanes_.erase(i);
    }
}

void connector::add_lanes() {
  if (!current_ || current_->connection().server().takes_batches)
    return;
  for (std::size_t lane = 1; lane < data_.registered.most_instances(); ++lane)
    if (auto& x = lanes_[lane]; !x)
      x = open(current_->connection().address(), lane);
}

void connector::set_status(bool connected, const error& problem) {
  if (status_.is_connected != connected || connected)
    status_.since = data_.outside.now();
  status_.is_connected = connected;
  status_.problem = problem;
  if (current_)
    status_.server = current_->connection().address();
  if (!connected && !outage_.is_running())
    outage_ = data_.timers.at(next_outage_log_, [this] { log_outage(); });
  if (connected) {
    auto level = std::exchange(is_outage_logged_, false) ? log_level::warning : log_level::info;
    data_.outside.log(level, "connected to " + status_.server);
  }
  events_.on_status(status_);
}

void connector::log_outage() {
  next_outage_log_ = data_.outside.now() + outage_log_interval;
  if (status_.is_connected)
    return;
  is_outage_logged_ = true;
  data_.outside.log(log_level::warning, "not connected: " + status_.problem.message);
  outage_ = data_.timers.at(next_outage_log_, [this] { log_outage(); });
}

void connector::retire(lanes& x) {
  for (auto& [lane, session] : std::exchange(x, {}))
    retire(std::move(session));
}

void connector::retire(session_ptr x) {
  x->close({error_code::unavailable, "lost the connection to " + x->connection().address()});
  retired_.push_back(std::move(x));
  data_.timers.soon([this] { std::exchange(retired_, {}).clear(); });
}

void connector::close() {
  for (auto timer : {&reconnect_, &stable_, &move_, &outage_, &server_list_})
    timer->cancel();
  for (auto x : {&next_, &old_, &current_})
    if (*x)
      retire(std::move(*x));
  retire(lanes_);
  retire(old_lanes_);
}

} // namespace nacre::sdk
