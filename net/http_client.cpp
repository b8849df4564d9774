#include "net/http_client.hpp"

#include <limits>
#include <memory>
#include <optional>
#include <stdexcept>

#include <boost/asio/post.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http.hpp>

#include "config/version.hpp"
#include "config/visible_text.hpp"
#include "net/connect.hpp"
#include "net/tls/system_authorities.hpp"
#include "net/tls/trusting_context.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

struct http_channel {
  http_channel(boost::asio::io_context& io, const http_address& to) : socket(io) {
    // Only if it is needed, because a context costs more than a short request.
    if (to.tls.enabled) {
      tls_context.emplace(trusting_context(to.host, to.tls, to.knows_server));
      tls.emplace(socket, *tls_context);
    }
  }

  boost::asio::ip::tcp::socket socket;
  std::optional<boost::asio::ssl::context> tls_context;
  std::optional<boost::asio::ssl::stream<boost::asio::ip::tcp::socket&>> tls;
  boost::beast::flat_buffer in;
};

namespace {

namespace net = boost::asio;
namespace http = boost::beast::http;
using tcp = net::ip::tcp;
using boost::system::error_code;

constexpr std::chrono::milliseconds notice_interval{200};
constexpr std::size_t read_bytes = std::size_t{64} * 1024;

http::request<http::string_body> request_of(const http_address& to, const http_query& query,
                                            bool keeps) {
  std::string fields;
  for (auto& [key, value] : query.fields)
    fields += (fields.empty() ? "" : "&") + key + '=' + url_encoded(value);
  auto method = http::string_to_verb(query.method);
  http::request<http::string_body> result(method, query.target, 11);
  if (!query.json.empty()) {
    result.set(http::field::content_type, "application/json");
    result.body() = query.json;
  }
  if (query.json.empty() && (method == http::verb::post || method == http::verb::put)) {
    result.set(http::field::content_type, "application/x-www-form-urlencoded");
    result.body() = std::move(fields);
  } else if (!fields.empty()) {
    result.target(query.target + '?' + fields);
  }
  if (!query.authorization.empty())
    result.set(http::field::authorization, query.authorization);
  for (auto& [name, value] : query.headers)
    result.set(name, value);
  result.set(http::field::host, join_host_port(to.host, to.port));
  result.set(http::field::user_agent, "nacre/" NACRE_VERSION);
  if (!to.proxy.host.empty() && !to.tls.enabled) {
    result.target("http://" + join_host_port(to.host, to.port) + std::string(result.target()));
    if (!to.proxy.authorization.empty())
      result.set(http::field::proxy_authorization, to.proxy.authorization);
  }
  result.keep_alive(keeps);
  result.prepare_payload();
  return result;
}

/// Asks a proxy for a tunnel to the server (RFC 9110 §9.3.6).
std::string tunnel_request(const http_address& to) {
  auto server = join_host_port(to.host, to.port);
  auto& login = to.proxy.authorization;
  return "CONNECT " + server + " HTTP/1.1\r\nHost: " + server + "\r\n"
         + (login.empty() ? "" : "Proxy-Authorization: " + login + "\r\n") + "\r\n";
}

/// One request. Its pending operations keep it alive.
class exchange : public std::enable_shared_from_this<exchange> {
public:
  /// @param channel the connection to use, which may not be open yet
  /// @param keeps whether it stays open for another request
  exchange(net::io_context& io, const http_address& to, const http_query& query,
           std::chrono::milliseconds timeout, http_done done, std::shared_ptr<http_channel> channel,
           bool keeps = false)
    : io_(io),
      host_(to.host),
      peer_host_(to.proxy.host.empty() ? to.host : to.proxy.host),
      peer_port_(to.proxy.host.empty() ? to.port : to.proxy.port),
      tunnel_request_(to.proxy.host.empty() ? "" : tunnel_request(to)),
      trusts_system_(to.tls.trust.empty() && !to.knows_server),
      timeout_(timeout),
      text_bytes_max_(query.text_bytes_max),
      done_(std::move(done)),
      keeps_(keeps),
      channel_(std::move(channel)),
      deadline_(io),
      request_(request_of(to, query, keeps_)) {}

  /// @param file a new file for the body of a response with status 200. If it is empty, the body
  /// is kept in memory
  void start(const std::filesystem::path& file = {}) {
    file_ = file;
    // Files have no limit. It is not `boost::none`, which would refuse every body.
    head_.body_limit(file.empty() ? text_bytes_max_ : std::numeric_limits<std::uint64_t>::max());
    if (!socket_.is_open())
      return connect_to_host(io_, peer_host_, peer_port_, timeout_,
                             [self = shared_from_this()](auto x) { self->use(std::move(x)); });
    extend_deadline();
    send();
  }

  bool is_sent() const { return is_sent_; }

private:
  /// Returns the handler of an operation. It calls `next` with the result, unless the operation or
  /// the whole request has failed.
  template <class Next>
  auto then(Next next) {
    return [self = shared_from_this(), next](error_code failed, const auto&... result) {
      if (failed)
        self->finish(failed.message());
      else if (self->done_)
        next(result...);
    };
  }

  /// Calls `operation` with the stream that carries HTTP.
  template <class Operation>
  void on_stream(Operation operation) {
    tls_ ? operation(*tls_) : operation(socket_);
  }

  void extend_deadline() { set_deadline(std::chrono::steady_clock::now() + timeout_); }

  void set_deadline(std::chrono::steady_clock::time_point at) {
    deadline_.expires_at(at);
    deadline_.async_wait([self = shared_from_this()](error_code cancelled) {
      if (!cancelled && self->deadline_.expiry() <= std::chrono::steady_clock::now())
        self->finish("no answer within " + std::to_string(self->timeout_.count()) + " ms");
    });
  }

  void use(connect_result x) {
    if (!x.problem.empty())
      return finish(x.problem);
    socket_ = std::move(x.socket);
    set_deadline(x.deadline);
    if (!tls_)
      return send();
    tunnel_request_.empty() ? shake_hands() : open_tunnel();
  }

  void open_tunnel() {
    auto check = [this](auto&) {
      auto status = tunnel_answer_.get().result_int();
      status / 100 == 2 ? shake_hands()
                        : finish("the proxy answers with status " + std::to_string(status));
    };
    tunnel_answer_.skip(true);
    net::async_write(socket_, net::buffer(tunnel_request_), then([this, check](auto&) {
                       http::async_read_header(socket_, in_, tunnel_answer_, then(check));
                     }));
  }

  void shake_hands() {
    error_code is_name; // SNI has no addresses
    if (net::ip::make_address(host_, is_name); is_name)
      SSL_set_tlsext_host_name(tls_->native_handle(), host_.c_str());
    tls_->async_handshake(
      net::ssl::stream_base::client, [this, next = then([this] { send(); })](error_code failed) {
        if (failed && trusts_system_ && SSL_get_verify_result(tls_->native_handle()) != X509_V_OK)
          finish(failed.message() + hint_if_no_authorities());
        else
          next(failed);
      });
  }

  void send() {
    on_stream(
      [this](auto& to) { http::async_write(to, request_, then([this](auto&) { read_head(); })); });
  }

  void read_head() {
    is_sent_ = true;
    on_stream([this](auto& from) {
      http::async_read_header(from, in_, head_, then([this](auto&) { read_body(); }));
    });
  }

  void read_body() {
    status_ = head_.get().result_int();
    file_.empty() || status_ != 200 ? read_text() : open_file();
  }

  void read_text() {
    text_.emplace(std::move(head_));
    text_->body_limit(text_bytes_max_);
    if (keeps_)
      in_.reserve(read_bytes); // the size of the buffer limits each read
    read_more_text();
  }

  void read_more_text() {
    if (text_->is_done())
      return finish({});
    if (keeps_)
      extend_deadline();
    on_stream([this](auto& from) {
      http::async_read_some(from, in_, *text_, then([this](auto&) { read_more_text(); }));
    });
  }

  void open_file() {
    copy_.emplace(std::move(head_));
    in_.reserve(read_bytes);
    error_code failed;
    copy_->get().body().open(file_.c_str(), boost::beast::file_mode::write_new, failed);
    failed ? finish(file_.string() + ": " + failed.message()) : read_file();
  }

  void read_file() {
    if (copy_->is_done())
      return finish({});
    extend_deadline();
    on_stream([this](auto& from) {
      http::async_read_some(from, in_, *copy_, then([this](auto&) { read_file(); }));
    });
  }

  /// @param problem empty if the response is complete
  void finish(const std::string& problem) {
    auto done = std::exchange(done_, nullptr);
    if (!done)
      return;
    error_code ignored;
    deadline_.cancel();
    http_answer answer{status_, {}};
    if (text_) {
      answer.body = std::move(text_->get().body());
      answer.encoding = std::string(text_->get()[http::field::content_encoding]);
      answer.warning = std::string(text_->get()["Nacre-Warning"]);
    }
    if (keeps_ && problem.empty() && text_ && text_->keep_alive())
      answer.channel = channel_;
    else
      socket_.close(ignored);
    done(problem, std::move(answer));
  }

  net::io_context& io_;
  const std::string host_;
  /// The server, or the proxy.
  const std::string peer_host_;
  const std::uint16_t peer_port_;
  const std::string tunnel_request_;
  bool trusts_system_;
  const std::chrono::milliseconds timeout_;
  const std::uint64_t text_bytes_max_;
  http_done done_;
  const bool keeps_;
  const std::shared_ptr<http_channel> channel_;
  tcp::socket& socket_ = channel_->socket;
  std::optional<net::ssl::stream<tcp::socket&>>& tls_ = channel_->tls;
  boost::beast::flat_buffer& in_ = channel_->in;
  net::steady_timer deadline_;
  const http::request<http::string_body> request_;
  http::response_parser<http::empty_body> tunnel_answer_;
  http::response_parser<http::empty_body> head_;
  bool is_sent_ = false;
  unsigned status_ = 0;
  /// One of these reads the body.
  std::optional<http::response_parser<http::string_body>> text_;
  std::optional<http::response_parser<http::file_body>> copy_;
  std::filesystem::path file_;
};

/// Waits for the response. @param file as for `exchange::start`
http_answer wait_for_answer(const http_address& to, const http_query& query,
                            const http_patience& patience, const std::filesystem::path& file = {}) {
  net::io_context io(1);
  std::string failed;
  http_answer result;
  auto done = [&](const std::string& problem, http_answer answer) {
    failed = problem;
    result = std::move(answer);
    io.stop();
  };
  auto request = std::make_shared<exchange>(io, to, query, patience.timeout, done,
                                            std::make_shared<http_channel>(io, to));
  request->start(file);
  while (io.run_for(notice_interval), !io.stopped())
    if (patience.on_wait)
      patience.on_wait();
  if (!failed.empty() && request->is_sent())
    throw unanswered_request(failed);
  if (!failed.empty())
    throw std::runtime_error(failed);
  return result;
}

/// Never throws: a file for TLS may be unusable, and a token from a server too long for a header.
void start_exchange(net::io_context& io, const http_address& to, const http_query& query,
                    std::chrono::milliseconds timeout, http_done done,
                    std::shared_ptr<http_channel> channel, bool keeps) {
  std::shared_ptr<exchange> request;
  try {
    if (!channel)
      channel = std::make_shared<http_channel>(io, to);
    request = std::make_shared<exchange>(io, to, query, timeout, done, std::move(channel), keeps);
  } catch (const std::exception& failure) {
    return net::post(
      io, [done = std::move(done), problem = std::string(failure.what())] { done(problem, {}); });
  }
  request->start();
}

} // namespace

void http_start(net::io_context& io, const http_address& to, const http_query& query,
                std::chrono::milliseconds timeout, http_done done) {
  start_exchange(io, to, query, timeout, std::move(done), nullptr, false);
}

void http_start_kept(net::io_context& io, const http_address& to, const http_query& query,
                     std::chrono::milliseconds timeout, std::shared_ptr<http_channel> channel,
                     http_done done) {
  start_exchange(io, to, query, timeout, std::move(done), std::move(channel), true);
}

http_answer http_send(const http_address& to, const http_query& query,
                      const http_patience& patience) {
  return wait_for_answer(to, query, patience);
}

void http_download(const http_address& from, const http_query& query,
                   const std::filesystem::path& file, const http_patience& patience) {
  auto response = wait_for_answer(from, query, patience, file);
  auto status = response.status;
  auto& body = response.body;
  if (status == 200)
    return;
  json_answer answer(body);
  auto text = with_plain_spaces(answer.root()["message"].string().value_or(body).substr(0, 200));
  throw std::runtime_error("status " + std::to_string(status) + ' ' + std::string(trimmed(text)));
}

} // namespace nacre
