#include "io/http_connections.hpp"

#include <algorithm>
#include <utility>

namespace nacre::sdk {

using namespace std::chrono_literals;

namespace {

constexpr std::size_t busy_max = 8;
/// Servers close idle connections after 20 s or later.
constexpr auto idle_max = 10s;
/// The largest configuration of Nacos has 10 MiB.
constexpr std::size_t response_bytes_max = 11 * 1024 * 1024;

} // namespace

/// Has at most one request under way.
class http_connections::connection final : private tcp_stream::events {
public:
  connection(http_connections& owner, const stream_target& target)
    : owner_(owner), stream_(owner.io_, target, *this) {}

  bool is_idle() const { return request_ == 0; }
  std::uint64_t request() const { return request_; }

  /// Whether it has already been used for another request, so the server may have closed it.
  bool is_used() const { return is_used_; }
  bool has_received() const { return has_received_; }

  void send(std::uint64_t request, std::string bytes) {
    request_ = request;
    has_received_ = false;
    reader_.emplace(response_bytes_max);
    idle_.cancel();
    unsent_ = std::move(bytes);
    if (is_connected_)
      stream_.send(std::exchange(unsent_, {}));
  }

  /// The next request may use this connection.
  void rest() {
    request_ = 0;
    is_used_ = true;
    idle_ = owner_.io_.loop.at(std::chrono::steady_clock::now() + idle_max,
                               [this] { owner_.drop(*this); });
  }

  void close() { stream_.close(); }

private:
  using state = http_response_reader::state;

  void on_connected() override {
    is_connected_ = true;
    owner_.own_ip_ = stream_.own_ip();
    stream_.send(std::exchange(unsent_, {}));
  }

  void on_data(std::string_view bytes) override {
    has_received_ = true;
    if (is_idle())
      return owner_.drop(*this);
    auto result = reader_->add(bytes);
    if (result == state::complete)
      owner_.on_response(*this, reader_->take());
    else if (result == state::invalid)
      owner_.on_response(
        *this, error{error_code::server_error, "the server sent an invalid HTTP response"});
  }

  void on_disconnected(const error& why) override {
    if (is_idle())
      owner_.drop(*this);
    else if (reader_->finish() == state::complete)
      owner_.on_response(*this, reader_->take());
    else
      owner_.on_response(*this, why);
  }

public:
  /// Whether another request may follow the last response.
  bool stays_open() const { return reader_->keeps_connection(); }

private:
  http_connections& owner_;
  std::uint64_t request_ = 0;
  bool is_connected_ = false;
  bool is_used_ = false;
  bool has_received_ = false;
  std::string unsent_;
  std::optional<http_response_reader> reader_;
  poll_loop::timer idle_;
  tcp_stream stream_;
};

http_connections::http_connections(const io_context& io) : io_(io) {}

http_connections::~http_connections() = default;

std::uint64_t http_connections::send(const http_request& x, time deadline, bool waits, done done) {
  auto id = ++last_id_;
  auto& added = exchanges_.emplace_back(exchange{id, x, waits, std::move(done)});
  added.deadline = io_.loop.at(deadline, [this, id] {
    auto found = find(id);
    auto server = found->request.target.host + ':' + std::to_string(found->request.target.port);
    auto late = error{error_code::timeout, server + " did not answer in time"};
    auto answer = std::move(found->done);
    cancel(id);
    answer(late);
  });
  send_waiting();
  return id;
}

http_connections::exchanges::iterator http_connections::find(std::uint64_t id) {
  return std::find_if(exchanges_.begin(), exchanges_.end(), [&](auto& x) { return x.id == id; });
}

void http_connections::cancel(std::uint64_t request) {
  auto found = find(request);
  if (found == exchanges_.end())
    return;
  if (found->used)
    drop(*found->used); // the response may still arrive
  exchanges_.erase(found);
  send_waiting();
}

void http_connections::send_waiting() {
  auto busy =
    std::count_if(exchanges_.begin(), exchanges_.end(), [](auto& x) { return x.used && !x.waits; });
  for (auto& x : exchanges_)
    if (!x.used && (x.waits || static_cast<std::size_t>(busy) < busy_max)) {
      busy += !x.waits;
      start(x);
    }
}

void http_connections::start(exchange& x) {
  auto idle = std::find_if(connections_.begin(), connections_.end(),
                           [](auto& each) { return each->is_idle(); });
  // After a connection has ended, others may have ended too.
  if (idle == connections_.end() || x.is_repeated)
    idle = connections_.insert(connections_.end(),
                               std::make_unique<connection>(*this, x.request.target));
  x.used = idle->get();
  x.used->send(x.id, bytes_of(x.request, true));
}

void http_connections::on_response(connection& from, result<http_response> got) {
  auto id = from.request();
  bool was_closed_before =
    got.error().code == error_code::unavailable && from.is_used() && !from.has_received();
  if (got && from.stays_open())
    from.rest();
  else
    drop(from);
  auto found = find(id);
  if (was_closed_before && !found->is_repeated) {
    found->is_repeated = true;
    found->used = nullptr;
    return send_waiting();
  }
  finish(id, std::move(got));
}

void http_connections::finish(std::uint64_t id, result<http_response> got) {
  auto found = find(id);
  if (got)
    got->is_repeated = found->is_repeated;
  auto done = std::move(found->done);
  exchanges_.erase(found);
  send_waiting();
  done(got);
}

void http_connections::drop(connection& x) {
  auto found = std::find_if(connections_.begin(), connections_.end(),
                            [&](auto& each) { return each.get() == &x; });
  x.close();
  // It may be the caller.
  io_.loop.soon([kept = std::shared_ptr<connection>(std::move(*found))] {});
  connections_.erase(found);
}

} // namespace nacre::sdk
