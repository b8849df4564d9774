#include "net/connect.hpp"

#include <algorithm>
#include <future>
#include <map>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>

#include "net/resolve.hpp"

namespace nacre {

namespace {

using boost::asio::ip::tcp;
using boost::system::error_code;
using std::chrono::steady_clock;

/// RFC 8305 §5
constexpr std::chrono::milliseconds next_address_after{250};
constexpr std::chrono::milliseconds lookup_poll_max{50};
constexpr std::size_t lookups_max = 256;

using lookup = std::shared_future<std::pair<error_code, resolved_endpoints>>;

bool has_ended(const lookup& x) {
  return x.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
}

/// Nothing can interrupt a lookup, so each name has a thread that nobody waits for. Callers poll,
/// because their `io_context` may be gone when it ends. @throws std::system_error
lookup start_lookup(const std::string& host) {
  static std::mutex lock;
  static std::map<std::string, lookup> running;
  std::lock_guard guard(lock);
  std::erase_if(running, [](auto& x) { return has_ended(x.second); });
  if (auto i = running.find(host); i != running.end())
    return i->second;
  if (running.size() >= lookups_max)
    throw std::system_error(std::make_error_code(std::errc::resource_unavailable_try_again));
  std::packaged_task task([host] { return resolve_now(host); });
  auto result = task.get_future().share();
  std::thread(std::move(task)).detach();
  return running[host] = result;
}

/// Its pending operations keep it alive.
class host_dialer : public std::enable_shared_from_this<host_dialer> {
public:
  host_dialer(boost::asio::io_context& io, std::string host, std::uint16_t port,
              std::chrono::milliseconds timeout, std::function<void(connect_result)> done)
    : io_(io), host_(std::move(host)), port_(port), timeout_(timeout), done_(std::move(done)) {}

  void start() {
    error_code is_name;
    if (auto address = boost::asio::ip::make_address(host_, is_name); !is_name) {
      attempts_.push_back({address, tcp::socket(io_)});
      return try_next();
    }
    try {
      lookup_ = start_lookup(host_);
    } catch (const std::system_error& x) {
      return fail_lookup(x.what());
    }
    await_lookup();
  }

private:
  struct attempt {
    boost::asio::ip::address address;
    tcp::socket socket;
    error_code failed = {};
  };

  /// Replaces the previous step that waits.
  void after(steady_clock::duration time, void (host_dialer::*step)()) {
    timer_.expires_after(time);
    timer_.async_wait([self = shared_from_this(), step, number = ++waits_](error_code) {
      if (self->done_ && number == self->waits_)
        (*self.*step)();
    });
  }

  void await_lookup() {
    if (!has_ended(lookup_)) {
      poll_ = std::min(poll_ * 2, lookup_poll_max);
      return after(poll_, &host_dialer::await_lookup);
    }
    const auto& [failed, found] = lookup_.get();
    for (const auto& x : found)
      attempts_.push_back({x.endpoint().address(), tcp::socket(io_)});
    attempts_.empty() ? fail_lookup(failed.message()) : try_next();
  }

  void try_next() {
    auto& x = attempts_[started_++];
    auto deadline = steady_clock::now() + timeout_;
    x.socket.async_connect(
      {x.address, port_}, [self = shared_from_this(), &x, deadline](error_code failed) {
        x.failed = failed;
        if (self->done_)
          failed ? self->on_failed() : self->finish({std::move(x.socket), deadline});
      });
    started_ < attempts_.size() ? after(next_address_after, &host_dialer::try_next)
                                : after(timeout_, &host_dialer::give_up);
  }

  void on_failed() {
    if (started_ < attempts_.size())
      try_next();
    else if (std::ranges::all_of(attempts_, [](auto& x) { return x.failed.failed(); }))
      give_up();
  }

  void give_up() {
    namespace errc = boost::system::errc;
    std::string problem;
    bool is_refused = false;
    bool may_run = false;
    for (auto& x : attempts_) {
      auto why = x.failed ? x.failed.message()
                          : "no connection within " + std::to_string(timeout_.count()) + " ms";
      auto address = x.address.to_string();
      problem += (problem.empty() ? "" : ", ") + why + (address == host_ ? "" : " at " + address);
      // An address that this machine has no route to says nothing about the other one.
      if (x.failed == errc::connection_refused)
        is_refused = true;
      else if (x.failed != errc::network_unreachable && x.failed != errc::address_not_available
               && x.failed != errc::address_family_not_supported)
        may_run = true;
    }
    auto failure = is_refused && !may_run ? connect_failure::refused : connect_failure::other;
    finish({tcp::socket(io_), {}, std::move(problem), failure});
  }

  void fail_lookup(const std::string& why) {
    finish(
      {tcp::socket(io_), {}, why + " in the DNS lookup of " + host_, connect_failure::unresolved});
  }

  void finish(connect_result result) {
    timer_.cancel();
    error_code ignored;
    for (auto& x : attempts_)
      x.socket.close(ignored);
    std::exchange(done_, nullptr)(std::move(result));
  }

  boost::asio::io_context& io_;
  const std::string host_;
  const std::uint16_t port_;
  const std::chrono::milliseconds timeout_;
  std::function<void(connect_result)> done_;
  boost::asio::steady_timer timer_{io_};
  std::uint64_t waits_ = 0;
  lookup lookup_;
  std::chrono::milliseconds poll_{1};
  std::vector<attempt> attempts_;
  std::size_t started_ = 0;
};

} // namespace

void connect_to_host(boost::asio::io_context& io, const std::string& host, std::uint16_t port,
                     std::chrono::milliseconds timeout, std::function<void(connect_result)> done) {
  boost::asio::post(io, [x = std::make_shared<host_dialer>(io, host, port, timeout,
                                                           std::move(done))] { x->start(); });
}

} // namespace nacre
