#include "io/grpc_link.hpp"

#include <optional>
#include <utility>
#include <vector>

#include "io/access_key.hpp"
#include "session/grpc_session.hpp"

namespace nacre::sdk {

namespace {

constexpr std::size_t write_bytes = 256 * 1024;

/// A connection and its session. Belongs to a link, and outlives it until no function of the
/// connection is running any more.
class connection final : private tcp_stream::events, private session_events {
public:
  connection(const io_context& io, const server_list& servers, login& login, std::string server,
             link_events& events)
    : io_(io), login_(login), server_(std::move(server)), events_(&events) {
    auto target = servers.grpc_of(server_);
    if (!target) {
      io_.loop.soon(alive_.guard(
        [this] { lose({error_code::invalid_argument, server_ + " is not a valid address"}); }));
      return;
    }
    origin_ = {server_address{{}, target->host, target->port, {}}.text(), user_agent,
               target->uses_tls};
    tcp_stream::events& self = *this;
    stream_ = std::make_unique<tcp_stream>(io_, *target, self);
    login_.require(server_, alive_.guard([this](const error&) { on_login(); }));
  }

  void send(request x, milliseconds patience, std::function<void(answer)> done) {
    send(std::make_shared<pending>(pending{std::move(x), now() + patience, std::move(done)}));
  }

  /// Ends the connection without an event or an answer, because its link was destroyed.
  void close() {
    events_ = nullptr;
    if (stream_)
      stream_->close();
  }

private:
  static constexpr const char* user_agent = "nacre-client/" NACRE_CLIENT_VERSION;
  static constexpr const char* client_version = "Nacre-CPP-Client:v" NACRE_CLIENT_VERSION;

  struct pending {
    request what;
    steady_time deadline;
    std::function<void(answer)> done;
    /// The server has refused it, so the client has logged in again.
    bool is_repeated = false;
  };
  using pending_ptr = std::shared_ptr<pending>;

  static steady_time now() { return std::chrono::steady_clock::now(); }

  // --- requests ---

  void send(const pending_ptr& x) {
    if (!session_ || session_->is_over()) {
      waiting_.push_back(x);
      return io_.loop.soon(alive_.guard([this] { answer_waiting(lost_); }));
    }
    auto token = login_.token();
    session_->send(x->what, headers_of(x->what), x->deadline,
                   [this, x, token](answer got) { on_answer(x, token, std::move(got)); });
    update_timer();
  }

  /// The name of the application, and the login.
  grpc_session::headers headers_of(const request& x) const {
    auto& options = io_.options;
    grpc_session::headers headers;
    if (!options.access_key.empty())
      headers =
        signed_headers(x, options.access_key, options.secret_key, std::chrono::system_clock::now());
    if (!login_.token().empty())
      headers.emplace_back("accessToken", login_.token());
    if (!options.app_name.empty())
      headers.emplace_back("app", options.app_name);
    return headers;
  }

  void on_answer(const pending_ptr& x, const std::string& used_token, answer got) {
    if (!events_)
      return;
    if (is_mixed_cluster(got.problem))
      io_.loop.soon(alive_.guard([this, why = got.problem] { on_disconnected(why); }));
    bool is_refused = got.problem.code == error_code::access_denied && !x->is_repeated;
    bool has_new_token = login_.token() != used_token;
    if (got.problem.code == error_code::access_denied && login_.refusal())
      got.problem = login_.refusal(); // explains more than "user not found"
    if (!is_refused || !(has_new_token || login_.may_renew()))
      return x->done(std::move(got));
    x->is_repeated = true;
    if (has_new_token)
      return send(x);
    waiting_.push_back(x);
    login_.renew(server_, alive_.guard([this, x, got](const error& problem) {
      if (std::erase(waiting_, x) == 0 || !events_)
        return;
      if (problem)
        x->done(got);
      else
        send(x);
    }));
  }

  /// Answers the requests that are not in the session.
  void answer_waiting(const error& why) {
    while (events_ && !waiting_.empty()) {
      auto next = std::move(waiting_.back());
      waiting_.pop_back();
      next->done({why, 0, {}, {}});
    }
  }

  // --- start and end ---

  void on_connected() override {
    auto& options = io_.options;
    session_options introduction{
      server_, origin_, client_version, options.namespace_id, options.app_name, stream_->own_ip()};
    session_events& self = *this;
    session_ = std::make_unique<grpc_session>(std::move(introduction), self, now());
    flush();
  }

  void on_login() {
    // The server may need no login. Otherwise, it refuses requests, and the client logs in again.
    is_logged_in_ = true;
    report_open();
  }

  void on_open(bool takes_batches) override {
    takes_batches_ = takes_batches;
    report_open();
  }

  void report_open() {
    if (!events_ || is_closed_ || !is_logged_in_ || !takes_batches_
        || std::exchange(is_open_, true))
      return;
    events_->on_open({server_, stream_->own_ip(), *takes_batches_});
  }

  void lose(const error& why) {
    if (std::exchange(is_closed_, true))
      return;
    lost_ = {error_code::unavailable, why.message};
    if (stream_)
      stream_->close();
    answer_waiting(lost_);
    if (events_)
      events_->on_closed(why);
  }

  void on_over(const error& why) override { lose(why); }

  void on_disconnected(const error& why) override {
    if (session_)
      session_->end(why);
    else
      lose(why);
  }

  // --- data ---

  void on_push(const std::string& type, const std::string& body) override {
    if (events_ && is_open_)
      events_->on_push(type, body);
  }

  void on_move(const std::string& recommended) override {
    if (events_ && is_open_)
      events_->on_move(recommended);
  }

  void on_data(std::string_view bytes) override {
    session_->receive(bytes, now());
    flush();
  }

  void on_output() override {
    if (!std::exchange(is_flush_due_, true))
      io_.loop.soon(alive_.guard([this] { flush(); }));
  }

  void flush() {
    is_flush_due_ = false;
    for (std::string out; events_; out.clear()) {
      session_->collect(out, write_bytes);
      if (out.empty())
        break;
      stream_->send(out);
    }
    update_timer();
  }

  /// Calls the session when one of its waits ends.
  void update_timer() {
    auto next = session_->next_check();
    if (!events_ || next >= next_check_)
      return;
    next_check_ = next;
    timer_ = io_.loop.at(next, [this] {
      next_check_ = steady_time::max();
      session_->check(now());
      flush();
    });
  }

  const io_context io_;
  login& login_;
  const std::string server_;
  /// Null once the link was destroyed.
  link_events* events_;
  bool is_closed_ = false;
  call_origin origin_;
  bool is_logged_in_ = false;
  std::optional<bool> takes_batches_;
  /// The link was notified.
  bool is_open_ = false;
  bool is_flush_due_ = false;
  error lost_;
  /// Requests that wait for a login, or for their answer after the end of the session.
  std::vector<pending_ptr> waiting_;
  std::unique_ptr<tcp_stream> stream_;
  /// Exists once the stream is connected.
  std::unique_ptr<grpc_session> session_;
  steady_time next_check_ = steady_time::max();
  poll_loop::timer timer_;
  alive alive_;
};

class grpc_link final : public link {
public:
  grpc_link(poll_loop& loop, std::shared_ptr<connection> connection)
    : loop_(loop), connection_(std::move(connection)) {}

  ~grpc_link() override {
    connection_->close();
    loop_.soon([connection = connection_] {}); // one of its functions may be running
  }

  void send(request x, milliseconds patience, std::function<void(answer)> done) override {
    connection_->send(std::move(x), patience, std::move(done));
  }

private:
  poll_loop& loop_;
  const std::shared_ptr<connection> connection_;
};

} // namespace

bool is_mixed_cluster(const error& x) {
  return x.message.find("running with 1.X mode") != std::string::npos;
}

std::unique_ptr<link> open_grpc_link(const io_context& io, const server_list& servers, login& login,
                                     const std::string& server, link_events& events) {
  return std::make_unique<grpc_link>(
    io.loop, std::make_shared<connection>(io, servers, login, server, events));
}

} // namespace nacre::sdk
