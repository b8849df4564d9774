#include "net/read_delay.hpp"

#include <algorithm>
#include <cerrno>
#include <system_error>
#include <utility>

#include <sys/timerfd.h>
#include <unistd.h>

#include <boost/asio/post.hpp>

namespace nacre {

namespace {

using std::chrono::steady_clock;

constexpr std::chrono::seconds interval{1};

} // namespace

std::shared_ptr<read_delay> read_delay::watch(boost::asio::io_context& io, socket_events& sockets) {
  auto x = add_to(io, sockets);
  x->repeats_ = true;
  x->arm(steady_clock::now());
  return x;
}

std::shared_ptr<read_delay> read_delay::watch_next(boost::asio::io_context& io,
                                                   socket_events& sockets) {
  return next_.emplace_back(add_to(io, sockets));
}

std::shared_ptr<read_delay> read_delay::add_to(boost::asio::io_context& io,
                                               socket_events& sockets) {
  auto x = std::make_shared<read_delay>(io);
  socket_events::registration entered;
  if (x->timer_ < 0 || !sockets.add(x->timer_, x, entered))
    throw std::system_error(errno, std::generic_category(), "timerfd");
  return x;
}

read_delay::read_delay(boost::asio::io_context& io)
  : io_(io),
    timer_(timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC | TFD_NONBLOCK)),
    late_from_(steady_clock::now()) {}

read_delay::~read_delay() {
  if (timer_ >= 0)
    close(timer_);
}

milliseconds read_delay::now() const {
  auto late = std::chrono::duration_cast<milliseconds>(steady_clock::now() - late_from_.load());
  return std::max(late, milliseconds(0));
}

std::size_t read_delay::on_ready(readiness, std::span<char> space) {
  auto size = read(timer_, space.data(), sizeof(std::uint64_t));
  return size > 0 ? static_cast<std::size_t>(size) : 0;
}

void read_delay::on_read(std::string_view) {
  // Ports wait in Asio's queue, and must accept their connections first.
  boost::asio::post(io_, [this] { on_caught_up(); });
}

void read_delay::on_caught_up() {
  late_from_ = due_ + interval;
  is_armed_ = false;
  for (auto& x : next_)
    boost::asio::post(x->io_, [x, due = due_] { x->arm(due); });
  if (repeats_)
    arm(std::max(due_ + interval, steady_clock::now()));
}

void read_delay::arm(steady_clock::time_point at) {
  if (std::exchange(is_armed_, true))
    return;
  due_ = at;
  auto ns = std::chrono::nanoseconds(at.time_since_epoch()).count();
  itimerspec when{.it_interval = {}, .it_value = {ns / 1'000'000'000, ns % 1'000'000'000}};
  timerfd_settime(timer_, TFD_TIMER_ABSTIME, &when, nullptr);
}

} // namespace nacre
