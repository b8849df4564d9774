#include "outbound/nacos/grpc_connection.hpp"

#include <array>
#include <optional>

#include <boost/asio/post.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <session/grpc_session.hpp>
#include <session/silence_watch.hpp>

#include "config/version.hpp"
#include "net/connect.hpp"
#include "net/tls/trusting_context.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

namespace net = boost::asio;
using boost::system::error_code;
using tcp = net::ip::tcp;
using std::chrono::steady_clock;

constexpr std::chrono::seconds connect_patience{5};
constexpr std::chrono::seconds answer_patience{10};
constexpr std::size_t write_bytes = 256 * 1024;

/// Lives on the thread of `io` as long as the connection is open. Pending operations keep it alive.
class connection final : public std::enable_shared_from_this<connection>,
                         private sdk::session_events {
  tcp::socket& socket() { return stream_.next_layer(); }

  /// Returns the handler of an operation. It calls `next` with the result, or closes the connection
  /// if the operation has failed.
  template <class Next>
  auto then(Next next) {
    return [self = shared_from_this(), next](error_code failed, const auto&... result) {
      if (self->is_closed_)
        return;
      if (failed)
        self->close(failed.message());
      else
        next(result...);
    };
  }

  template <class Operation>
  void on_stream(Operation operation) {
    to_.uses_tls ? operation(stream_) : operation(socket());
  }

public:
  connection(net::io_context& io, const server_url& to, const tls_settings& tls,
             std::function<std::string()> token, std::shared_ptr<nacos_listener> listener)
    : to_(to),
      token_(std::move(token)),
      listener_(std::move(listener)),
      tls_(trusting_context(to.host, tls, false)),
      stream_(io, tls_),
      timer_(io) {}

  void start(net::io_context& io) {
    // nghttp2 needs this protocol, and Nacos' TLS port offers it.
    static constexpr unsigned char h2[] = {2, 'h', '2'};
    SSL_set_alpn_protos(stream_.native_handle(), h2, sizeof h2);
    connect_to_host(io, to_.host, to_.grpc_port(), connect_patience,
                    [self = shared_from_this()](auto x) { self->on_connected(std::move(x)); });
  }

  void send(std::string type, std::string body, std::function<void(nacos_answer)> done) {
    if (!session_ || session_->is_over())
      return done({"the connection to " + to_.host + " is closed", 0, {}});
    sdk::grpc_session::headers headers;
    if (auto token = token_(); !token.empty())
      headers.emplace_back("accessToken", std::move(token));
    session_->send({std::move(type), std::move(body)}, headers,
                   steady_clock::now() + answer_patience,
                   [this, done = std::move(done)](sdk::answer x) {
                     if (x.problem.code != nacre::error_code::timeout)
                       health_.hear(steady_clock::now());
                     done({x.problem.message, x.server_code, std::move(x.body)});
                   });
    flush();
  }

  /// Closes the connection without notifying the listener.
  void abandon() {
    listener_ = nullptr;
    close("closed by this node");
  }

private:
  void on_connected(connect_result x) {
    if (is_closed_ || !x.problem.empty())
      return close(x.problem);
    socket() = std::move(x.socket);
    limit(x.deadline);
    error_code ignored;
    socket().set_option(tcp::no_delay(true), ignored);
    if (!to_.uses_tls)
      return start_session();
    error_code is_name; // SNI has no addresses
    if (net::ip::make_address(to_.host, is_name); is_name)
      SSL_set_tlsext_host_name(stream_.native_handle(), to_.host.c_str());
    stream_.async_handshake(net::ssl::stream_base::client, then([this] { start_session(); }));
  }

  void start_session() {
    sdk::session_options options;
    options.server = join_host_port(to_.host, to_.port);
    options.origin = {join_host_port(to_.host, to_.grpc_port()), "nacre/" NACRE_VERSION,
                      to_.uses_tls};
    options.client_version = "Nacre-Bridge:v" NACRE_VERSION;
    options.app_name = "nacre-bridge";
    options.local_ip = socket().local_endpoint().address().to_string();
    sdk::session_events& self = *this;
    session_.emplace(std::move(options), self, steady_clock::now());
    flush();
    read();
  }

  void read() {
    on_stream([this](auto& from) {
      from.async_read_some(net::buffer(in_), then([this](std::size_t count) {
                             session_->receive({in_.data(), count}, steady_clock::now());
                             flush();
                             if (!is_closed_)
                               read();
                           }));
    });
  }

  /// Writes what the session has to send. Further output follows when that is done.
  void flush() {
    if (is_closed_ || is_writing_ || !session_)
      return;
    out_.clear();
    session_->collect(out_, write_bytes);
    if (is_closed_)
      return;
    limit_session();
    if (out_.empty())
      return;
    is_writing_ = true;
    on_stream([this](auto& to) {
      net::async_write(to, net::buffer(out_), then([this](std::size_t) {
                         is_writing_ = false;
                         flush();
                       }));
    });
  }

  // --- time ---

  void limit(steady_clock::time_point deadline) {
    timer_.expires_at(deadline);
    timer_.async_wait([self = shared_from_this()](error_code cancelled) {
      if (!cancelled && !self->session_)
        self->close("no TLS handshake in time");
    });
  }

  /// Wakes the session when one of its waits ends.
  void limit_session() {
    auto next = is_open_ ? std::min(session_->next_check(), health_.due()) : session_->next_check();
    if (next == wakes_at_)
      return;
    wakes_at_ = next;
    timer_.expires_at(next);
    timer_.async_wait([self = shared_from_this()](error_code cancelled) {
      if (cancelled || self->is_closed_)
        return;
      self->wakes_at_ = {};
      self->session_->check(steady_clock::now());
      if (self->is_open_ && steady_clock::now() >= self->health_.due())
        self->check_health();
      self->flush();
    });
  }

  void check_health() {
    if (is_closed_ || !health_.begin_check())
      return;
    using watch = sdk::silence_watch;
    session_->send(watch::check(), {}, steady_clock::now() + watch::patience,
                   [this](const sdk::answer& x) {
                     auto verdict = health_.end_check(x, steady_clock::now());
                     if (verdict == watch::verdict::lost)
                       close("it no longer answers");
                     else if (verdict == watch::verdict::check_again)
                       check_health();
                   });
  }

  // --- events of the session ---

  void on_open(bool takes_batches) override {
    if (!takes_batches)
      return close("Nacos is too old: a bridge needs 2.1.1 or later");
    is_open_ = true;
    health_.hear(steady_clock::now());
    if (listener_)
      listener_->on_open();
  }
  void on_push(const std::string& type, const std::string& body) override {
    if (listener_)
      listener_->on_push(type, body);
  }
  void on_move(const std::string&) override {} // the operator chooses the servers
  void on_over(const nacre::error& why) override { close(why.message); }
  void on_output() override {
    net::post(stream_.get_executor(), [self = shared_from_this()] { self->flush(); });
  }

  void close(const std::string& why) {
    if (std::exchange(is_closed_, true))
      return;
    if (session_)
      session_->end({nacre::error_code::unavailable, why}); // answers all requests
    error_code ignored;
    timer_.cancel();
    socket().close(ignored);
    if (auto listener = std::exchange(listener_, nullptr))
      listener->on_closed(join_host_port(to_.host, to_.grpc_port()) + ": " + why);
  }

  const server_url to_;
  const std::function<std::string()> token_;
  std::shared_ptr<nacos_listener> listener_;
  net::ssl::context tls_;
  net::ssl::stream<tcp::socket> stream_;
  net::steady_timer timer_;
  std::optional<sdk::grpc_session> session_;
  steady_clock::time_point wakes_at_{};
  std::array<char, 64 * 1024> in_;
  std::string out_;
  sdk::silence_watch health_;
  bool is_open_ = false;
  bool is_writing_ = false;
  bool is_closed_ = false;
};

/// The connection as its user sees it, on any thread.
class handle final : public nacos_connection {
public:
  handle(net::io_context& io, std::shared_ptr<connection> x) : io_(io), connection_(std::move(x)) {}
  ~handle() override {
    net::post(io_, [x = connection_] { x->abandon(); });
  }

  void send(std::string type, std::string body, std::function<void(nacos_answer)> done) override {
    net::post(io_, [x = connection_, type = std::move(type), body = std::move(body),
                    done = std::move(done)]() mutable {
      x->send(std::move(type), std::move(body), std::move(done));
    });
  }

private:
  net::io_context& io_;
  const std::shared_ptr<connection> connection_;
};

} // namespace

std::shared_ptr<nacos_connection> open_grpc_connection(net::io_context& io, const server_url& to,
                                                       const tls_settings& tls,
                                                       std::function<std::string()> token,
                                                       std::shared_ptr<nacos_listener> listener) {
  try {
    auto x = std::make_shared<connection>(io, to, tls, std::move(token), listener);
    net::post(io, [x, &io] { x->start(io); });
    return std::make_shared<handle>(io, std::move(x));
  } catch (const std::exception& x) { // a file for TLS can't be used
    net::post(io, [listener, why = std::string(x.what())] { listener->on_closed(why); });
    return nullptr;
  }
}

} // namespace nacre
