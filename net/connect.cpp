#include "net/connect.hpp"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "net/resolve.hpp"

namespace nacre {

namespace {

using boost::asio::ip::tcp;
using boost::system::error_code;
using std::chrono::steady_clock;

/// RFC 8305 §5
constexpr std::chrono::milliseconds next_address_after{250};

/// Its pending operations keep it alive.
class host_dialer : public std::enable_shared_from_this<host_dialer> {
public:
  host_dialer(boost::asio::io_context& io, std::string host, std::uint16_t port,
              std::chrono::milliseconds timeout, std::function<void(connect_result)> done)
    : io_(io), host_(std::move(host)), port_(port), timeout_(timeout), done_(std::move(done)) {}

  void start() {
    resolve(timer_, host_, [this, self = shared_from_this()](const resolved_host& found) {
      for (const auto& x : with_both_families_first(found.addresses))
        attempts_.push_back({x, tcp::socket(io_)});
      if (!attempts_.empty())
        return try_next();
      auto problem = found.problem + " in the DNS lookup of " + host_;
      finish({tcp::socket(io_), {}, std::move(problem), connect_failure::unresolved});
    });
  }

private:
  struct attempt {
    boost::asio::ip::address address;
    tcp::socket socket;
    error_code failed = {};
  };

  /// A firewall may drop a whole family (RFC 8305 §4).
  static std::vector<boost::asio::ip::address>
  with_both_families_first(std::vector<boost::asio::ip::address> all) {
    auto other =
      std::ranges::find_if(all, [&](auto& x) { return x.is_v4() != all.front().is_v4(); });
    if (other != all.end())
      std::rotate(all.begin() + 1, other, other + 1);
    return all;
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
    bool is_last = started_ == attempts_.size();
    timer_.expires_after(is_last ? timeout_ : next_address_after);
    timer_.async_wait([self = shared_from_this(), started = started_, is_last](error_code) {
      if (self->done_ && started == self->started_) // otherwise, a failure has started the next one
        is_last ? self->give_up() : self->try_next();
    });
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
      // A missing local route doesn't show whether the server is running.
      if (x.failed == errc::connection_refused)
        is_refused = true;
      else if (x.failed != errc::network_unreachable && x.failed != errc::address_not_available
               && x.failed != errc::address_family_not_supported)
        may_run = true;
    }
    auto failure = is_refused && !may_run ? connect_failure::refused : connect_failure::other;
    finish({tcp::socket(io_), {}, std::move(problem), failure});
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
  std::vector<attempt> attempts_;
  std::size_t started_ = 0;
};

} // namespace

void connect_to_host(boost::asio::io_context& io, const std::string& host, std::uint16_t port,
                     std::chrono::milliseconds timeout, std::function<void(connect_result)> done) {
  std::make_shared<host_dialer>(io, host, port, timeout, std::move(done))->start();
}

} // namespace nacre
