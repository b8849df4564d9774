#include "net/http2_connection.hpp"

#include <utility>

#include <boost/asio/post.hpp>

#include "logging/logs.hpp"
#include "net/plain_address.hpp"

namespace nacre {

namespace net = boost::asio;

namespace {

/// How much data is processed before its responses are sent, to limit their memory.
constexpr std::size_t slice_bytes = 16 * 1024;

/// Maximum size of one write.
constexpr std::size_t write_bytes = 64 * 1024;

/// Maximum number of consecutive writes, so that other connections don't wait.
constexpr int turns_max = 4;

/// A connection that is not registered is closed if its client reads nothing for this long.
constexpr milliseconds stall_timeout{10'000};

/// How long a peer may take to read the last data before the connection is closed.
constexpr milliseconds ending_timeout{2'000};

/// Maximum amount of data that the socket has not accepted. Only TLS itself can reach it.
constexpr std::size_t backlog_bytes_max = 2 * 1024 * 1024;

/// The first byte of a TLS connection.
constexpr char tls_handshake = 22;

/// The first byte of a server's HTTP/2: its SETTINGS frame starts with the length in three bytes.
constexpr char http2_settings = 0;

/// The response if only one side uses TLS. It is not HTTP/2, so that gRPC clients wait before they
/// try again. A client that expects TLS reports that it can't read this.
constexpr std::string_view tls_on_one_side =
  "HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain\r\nConnection: close\r\n\r\n"
  "Only one side of this connection uses TLS.";

} // namespace

// --- start and end ---

http2_connection::http2_connection(http2_worker& worker, stream_socket socket,
                                   connection_place place, greeting welcome)
  : worker_(worker),
    socket_(std::move(socket)),
    place_(std::move(place)),
    welcome_(std::move(welcome)),
    began_(worker.now()),
    last_read_(began_),
    stalled_since_(began_),
    handshake_deadline_(began_ + worker.common.limits.handshake_timeout),
    end_deadline_(began_),
    port_(place_->port()),
    phase_(phase::greeting) {}

http2_connection::http2_connection(http2_worker& worker)
  : worker_(worker),
    began_(worker.now()),
    last_read_(began_),
    stalled_since_(began_),
    handshake_deadline_(steady_time::max()),
    end_deadline_(began_),
    phase_(phase::connecting) {}

http2_connection::~http2_connection() = default;

void http2_connection::start_session(std::shared_ptr<connection_user> user) {
  user_ = std::move(user);
  auto& common = worker_.common;
  session_ = place_ ? std::make_unique<http2_session>(common, *user_, *this, began_)
                    : std::make_unique<http2_session>(common, *this, began_);
  worker_.add(shared_from_this());
}

void http2_connection::begin(std::shared_ptr<connection_user> user) {
  ++worker_.common.counters.accepted;
  start_session(std::move(user));
  watch_socket();
}

bool http2_connection::watch_socket() {
  if (socket_.watch(worker_.sockets, shared_from_this()))
    return true;
  close({status_code::unavailable, "the system can't watch another socket"});
  return false;
}

void http2_connection::connect(const std::string& host, std::uint16_t port, const tls_context& tls,
                               milliseconds timeout, std::shared_ptr<connection_user> user) {
  port_ = port;
  start_session(std::move(user));
  connect_to_host(worker_.io, host, port, timeout,
                  [weak = weak_from_this(), host, tls](connect_result x) {
                    if (auto self = weak.lock(); self && self->phase_ == phase::connecting)
                      self->on_connected(std::move(x), host, tls);
                  });
}

void http2_connection::on_connected(connect_result x, const std::string& host,
                                    const tls_context& tls) {
  boost::system::error_code failed;
  if (x.problem.empty())
    socket_ = stream_socket(x.socket.release(failed));
  if (failed || !x.problem.empty()) {
    call_status why{status_code::unavailable, host + ':' + std::to_string(port_) + ": "
                                                + (failed ? failed.message() : x.problem)};
    phase_ = phase::closed;
    session_->end(why);
    std::exchange(user_, nullptr)->on_closed(x.failure, why);
    return;
  }
  handshake_deadline_ =
    worker_.now() + std::chrono::ceil<milliseconds>(x.deadline - std::chrono::steady_clock::now());
  user_->on_connected();
  phase_ = phase::open;
  socket_.prepare();
  if (!watch_socket())
    return;
  last_read_ = worker_.now();
  if (tls) {
    tls_ = std::make_unique<tls_stream>(tls.get(), host);
    std::string hello;
    tls_->start(hello);
    write(hello);
  }
  flush();
}

void http2_connection::close(const call_status& why) {
  if (phase_ == phase::closed)
    return;
  phase_ = phase::closed;
  auto self = shared_from_this(); // the socket may hold the last reference
  socket_.shutdown_send();
  socket_.close();
  std::string().swap(backlog_);
  session_->end(why);
  if (auto user = std::exchange(user_, nullptr)) {
    user->on_closed(connect_failure::other, why);
    // The user may have called this function. Release it later.
    net::post(worker_.io, [user] {});
  }
}

void http2_connection::go_away() {
  if (phase_ != phase::greeting && phase_ != phase::open)
    return;
  session_->go_away();
  auto user = user_;
  user->on_go_away();
}

void http2_connection::end_softly() {
  if (phase_ == phase::ending || phase_ == phase::closed || !backlog_.empty())
    return;
  phase_ = phase::ending;
  end_deadline_ = worker_.now() + ending_timeout;
  if (tls_) {
    std::string farewell;
    tls_->close(farewell);
    write(farewell);
  }
  socket_.shutdown_send();
}

bool http2_connection::is_dispensable() const {
  return phase_ != phase::closed && user_ && place_ && !user_->is_known();
}

steady_time http2_connection::idle_since() const { return session_->last_call(); }

// --- receiving ---

std::size_t http2_connection::on_ready(readiness what, std::span<char> space) {
  socket_.note(what);
  if (what.writable && !backlog_.empty())
    write_backlog();
  if (phase_ == phase::greeting && welcome_.tls && socket_.may_read()
      && (resumes_later_ || socket_.peek() == tls_handshake))
    await_handshake();
  return resumes_later_ ? 0 : read(space);
}

void http2_connection::await_handshake() {
  if (socket_.is_ending())
    close({status_code::unavailable, "the peer closed the connection"});
  else if (!std::exchange(resumes_later_, true))
    worker_.queue_handshake(shared_from_this());
}

std::size_t http2_connection::read(std::span<char> space) {
  if (phase_ == phase::closed || !socket_.may_read())
    return 0;
  boost::system::error_code failed;
  auto size = socket_.read(space, failed);
  if (would_block(failed))
    return 0;
  if (failed || size == 0)
    close({status_code::unavailable, failed ? failed.message() : "the peer closed the connection"});
  return size;
}

void http2_connection::on_read(std::string_view bytes) {
  if (phase_ == phase::closed)
    return;
  last_read_ = worker_.now();
  pinged_.reset();
  if (phase_ != phase::ending && !take(bytes))
    take_no_more();
  end_turn();
}

void http2_connection::take_no_more() {
  log_fault(session_->fault());
  flush();
  if (phase_ != phase::closed)
    end_softly();
}

void http2_connection::end_turn() {
  if (phase_ == phase::closed)
    return;
  on_output();
  worker_.space.shrink();
  if (socket_.may_read() && !resumes_later_)
    resume_later();
}

bool http2_connection::take(std::string_view bytes) {
  if (phase_ == phase::greeting && !take_first(bytes)) {
    ++worker_.common.counters.broken;
    log_fault(welcome_.plain ? "it uses TLS on a port without TLS" : "it does not use TLS");
    write(tls_on_one_side);
    return false;
  }
  if (!tls_ && !place_ && !has_received_ && bytes.front() != http2_settings) {
    close({status_code::unauthenticated, "it does not speak HTTP/2, or requires TLS"});
    return false;
  }
  if (!tls_)
    return take_plain(bytes);
  auto& plain = worker_.space.plain;
  auto& cipher = worker_.space.cipher;
  plain.clear();
  cipher.clear();
  bool continues = tls_->receive(bytes, plain, cipher);
  write(cipher);
  if (!plain.empty())
    continues = take_plain(plain) && continues;
  if (!continues && !place_ && tls_->has_failed())
    close({status_code::unauthenticated, "TLS: " + tls_->problem()});
  ends_after_rest_ = !continues && resumes_later_;
  return continues || ends_after_rest_;
}

bool http2_connection::take_first(std::string_view bytes) {
  phase_ = phase::open;
  bool speaks_tls = bytes.front() == tls_handshake;
  if (speaks_tls && welcome_.tls)
    tls_ = std::make_unique<tls_stream>(welcome_.tls.get());
  welcome_.tls = nullptr;
  return tls_ || (welcome_.plain && !speaks_tls);
}

bool http2_connection::take_plain(std::string_view bytes) {
  has_received_ = true;
  if (session_->peer_compresses() && !has_turn_) {
    rest_ = bytes;
    resume_later();
    return true;
  }
  bool continues = true;
  do {
    continues = session_->receive(bytes.substr(0, slice_bytes), last_read_);
    bytes.remove_prefix(session_->taken());
    if (session_->is_behind(0))
      flush();
    if (continues && session_->has_paused() && phase_ != phase::closed) {
      rest_ = bytes;
      resume_later();
      return true;
    }
  } while (!bytes.empty() && continues && phase_ != phase::closed);
  return continues;
}

void http2_connection::resume_later() {
  resumes_later_ = true;
  if (session_->peer_compresses())
    return worker_.queue_long_turn(shared_from_this());
  net::post(worker_.io, [self = shared_from_this()] { self->resume(); });
}

void http2_connection::take_turn() {
  has_turn_ = true;
  resume();
  has_turn_ = false;
}

void http2_connection::resume() {
  resumes_later_ = false;
  auto rest = std::exchange(rest_, {});
  if (phase_ == phase::open && (!rest.empty() || session_->has_paused())) {
    if (!take_plain(rest) || (ends_after_rest_ && !resumes_later_))
      take_no_more();
    else
      flush(); // the next read may find the end, and close the connection
  }
  auto space = worker_.sockets.space();
  if (auto size =
        resumes_later_ ? 0 : read(space)) // otherwise, older data has to be processed first
    on_read({space.data(), size});
  else
    end_turn();
}

void http2_connection::log_fault(std::string_view fault) {
  if (!fault.empty() && place_ && worker_.common.faults.admit(address(), fault, last_read_))
    logs::api.warn("grpc-connection-aborted from {}: {}", address(), fault);
}

void http2_connection::close_for(std::atomic<std::uint64_t>& counter, const char* fault) {
  ++counter;
  log_fault(fault);
  close({status_code::unavailable, fault});
}

// --- sending ---

void http2_connection::on_output() {
  if (phase_ != phase::closed && !std::exchange(marked_, true))
    worker_.mark(shared_from_this());
}

void http2_connection::flush() {
  marked_ = false;
  // On accepted connections, let the client send first. Otherwise an HTTP/1.1 client would get an
  // HTTP/2 preface before its error.
  bool may_speak = has_received_ || !place_;
  if (phase_ != phase::open || !may_speak || !backlog_.empty() || (tls_ && !tls_->is_open()))
    return;
  auto& out = worker_.space.out;
  int turn = 0;
  for (; turn < turns_max && backlog_.empty() && phase_ != phase::closed; ++turn) {
    out.clear();
    session_->collect(out, write_bytes);
    if (out.empty())
      break;
    if (!tls_) {
      write(out);
      continue;
    }
    auto& cipher = worker_.space.cipher;
    cipher.clear();
    tls_->send(out, cipher);
    write(cipher);
  }
  if (phase_ == phase::closed || !backlog_.empty())
    return;
  if (turn == turns_max)
    on_output(); // yields to other connections and continues later
  else if (session_->is_over())
    end_softly();
}

void http2_connection::write(std::string_view bytes) {
  if (bytes.empty() || phase_ == phase::closed)
    return;
  boost::system::error_code failed;
  std::size_t written = 0;
  if (backlog_.empty())
    written = socket_.write(bytes, failed);
  written_ += written;
  if (failed && !would_block(failed))
    return close({status_code::unavailable, failed.message()});
  bytes.remove_prefix(written);
  if (bytes.empty())
    return;
  backlog_ += bytes;
  if (backlog_.size() > backlog_bytes_max)
    return close({status_code::unavailable, "it stopped reading"});
}

void http2_connection::write_backlog() {
  boost::system::error_code failed;
  auto written = socket_.write(backlog_, failed);
  if (failed && !would_block(failed))
    return close({status_code::unavailable, failed.message()});
  written_ += written;
  backlog_.erase(0, written);
  if (!backlog_.empty())
    return;
  std::string().swap(backlog_);
  flush();
}

// --- timeouts ---

void http2_connection::on_tick(steady_time now) {
  if (phase_ == phase::closed)
    return;
  if (phase_ == phase::ending && now >= end_deadline_)
    return close({status_code::unavailable, "the connection is closing"});
  if (resumes_later_)
    user_->on_data_waits();
  session_->check_deadlines(now, resumes_later_);
  bool continues = watch_handshake(now) && watch_silence(now) && watch_stall(now);
  if (continues && (session_->wants_to_send() || session_->is_over()))
    flush();
}

bool http2_connection::watch_handshake(steady_time now) {
  if (session_->has_begun() || now < handshake_deadline_)
    return true;
  close_for(worker_.common.counters.late, "it did not start HTTP/2 in time");
  return false;
}

bool http2_connection::watch_silence(steady_time now) {
  auto& limits = worker_.common.limits;
  if (pinged_ && now - *pinged_ > limits.keepalive_timeout) {
    close({status_code::unavailable, "it does not answer pings"});
    return false;
  }
  if (!pinged_ && phase_ == phase::open && now - last_read_ > limits.keepalive_time) {
    pinged_ = now;
    session_->ping();
  }
  bool is_idle = is_dispensable() && now - session_->last_call() > limits.stranger_idle;
  if (is_idle && phase_ != phase::ending) {
    ++worker_.common.counters.idle;
    session_->go_away_now();
    flush();
    close({status_code::unavailable, "idle for too long"});
    return false;
  }
  return true;
}

bool http2_connection::watch_stall(steady_time now) {
  bool waits = session_->unsent() > 0 || !backlog_.empty();
  if (!waits || written_ != written_before_ || !is_dispensable()) {
    stalled_since_ = now;
    written_before_ = written_;
    return true;
  }
  if (now - stalled_since_ < stall_timeout)
    return true;
  close_for(worker_.common.counters.stalled, "it stopped reading");
  return false;
}

} // namespace nacre
