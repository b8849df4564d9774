#include "net/http2_worker.hpp"

#include <algorithm>
#include <utility>

#include <boost/asio/post.hpp>

#include "net/http2_connection.hpp"

namespace nacre {

namespace {

milliseconds tick_of(const http2_limits& limits) {
  constexpr milliseconds shortest(20), longest(1'000);
  auto least =
    std::min({limits.handshake_timeout, limits.keepalive_time, limits.keepalive_timeout});
  return std::clamp(least / 4, shortest, longest);
}

} // namespace

void http2_worker::buffers::shrink() {
  constexpr std::size_t kept_max = 512 * 1024;
  for (auto* x : {&plain, &out, &cipher})
    if (x->capacity() > kept_max)
      std::string().swap(*x);
}

http2_worker::http2_worker(io_thread& thread, http2_common& shared)
  : io(thread.io),
    sockets(thread.sockets),
    common(shared),
    inbox(std::make_shared<http2_inbox>(thread, [this](auto& all) { deliver(all); })),
    tick_(tick_of(shared.limits)),
    timer_(io) {}

steady_time http2_worker::now() {
  using namespace std::chrono;
  return steady_time(duration_cast<milliseconds>(steady_clock::now().time_since_epoch()));
}

void http2_worker::add(const http2_connection_ptr& x) {
  connections_.push_back(x);
  if (connections_.size() == 1 && !stopped_)
    watch();
}

void http2_worker::watch() {
  timer_.expires_after(tick_);
  timer_.async_wait([this](boost::system::error_code cancelled) {
    if (cancelled || stopped_)
      return;
    on_tick();
    if (!connections_.empty())
      watch();
  });
}

void http2_worker::on_tick() {
  std::erase_if(connections_, [now = now()](const std::weak_ptr<http2_connection>& weak) {
    auto connection = weak.lock();
    if (connection)
      connection->on_tick(now);
    return !connection;
  });
  std::erase_if(handshakes_, [](auto& x) { return x.expired(); });
  flush_marked();
}

void http2_worker::deliver(http2_inbox::batch& all) {
  for (auto& x : all)
    x->on_posted();
  flush_marked();
}

void http2_worker::mark(http2_connection_ptr x) {
  marked_.push_back(std::move(x));
  // The inbox and the timer flush by themselves, but a connection may also be marked at other
  // times.
  if (!std::exchange(flush_posted_, true))
    sockets.at_end_of_round([this, alive = inbox] {
      flush_posted_ = false;
      flush_marked();
    });
}

void http2_worker::flush_marked() {
  auto marked = std::exchange(marked_, {});
  for (auto& x : marked)
    x->flush();
  if (marked_.empty()) {
    marked.clear();
    marked_ = std::move(marked); // reuses its memory
  }
}

void http2_worker::queue_long_turn(const http2_connection_ptr& x) {
  long_turns_.push_back(x);
  if (!std::exchange(awaits_long_turn_, true))
    boost::asio::post(io, [this] { give_long_turn(); });
}

void http2_worker::give_long_turn() {
  awaits_long_turn_ = !long_turns_.empty();
  if (!awaits_long_turn_)
    return;
  auto next = long_turns_.front().lock();
  long_turns_.pop_front();
  auto began = std::chrono::steady_clock::now();
  if (next)
    next->take_turn();
  next_long_turn_.expires_after(std::chrono::steady_clock::now() - began);
  next_long_turn_.async_wait([this](boost::system::error_code cancelled) {
    if (!cancelled)
      give_long_turn();
  });
}

void http2_worker::queue_handshake(const http2_connection_ptr& x) {
  handshakes_.push_back(x);
  post_handshake();
}

void http2_worker::post_handshake() {
  if (handshakes_.empty() || std::exchange(handshake_posted_, true))
    return;
  boost::asio::post(io, [this] {
    handshake_posted_ = false;
    if (!handshakes_.empty())
      begin_next_handshake();
    post_handshake();
  });
}

/// The newest goes first. Otherwise an overloaded node would only work for clients that are about
/// to give up.
void http2_worker::begin_next_handshake() {
  auto connection = handshakes_.back().lock();
  handshakes_.pop_back();
  if (connection)
    connection->take_turn();
}

void http2_worker::go_away() {
  for (auto& weak : connections_)
    if (auto connection = weak.lock())
      connection->go_away();
  flush_marked();
}

bool http2_worker::end_all() {
  stopped_ = true;
  timer_.cancel();
  next_long_turn_.cancel();
  bool found = false;
  for (auto& weak : connections_)
    if (auto connection = weak.lock()) {
      connection->close({status_code::unavailable, "the node is stopping"});
      found = true;
    }
  marked_.clear();
  handshakes_.clear();
  long_turns_.clear();
  inbox->close();
  return found;
}

void http2_worker::make_room() {
  http2_connection_ptr longest;
  for (auto& weak : connections_)
    if (auto connection = weak.lock(); connection && connection->is_dispensable())
      if (!longest || connection->idle_since() < longest->idle_since())
        longest = std::move(connection);
  if (longest)
    longest->close({status_code::unavailable, "closed to make room for another connection"});
}

} // namespace nacre
