#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/link.hpp"
#include "net/http2/http2_session.hpp"

namespace nacre::sdk {

/// What a client tells the server about itself.
struct session_options {
  /// `host:port` of the server, for messages to people.
  std::string server;
  call_origin origin = {};
  /// Name and version of the client, such as `Nacos-Go-Client:v2.3.5`.
  std::string client_version = {};
  std::string namespace_id = {};
  std::string app_name = {};
  std::string local_ip = {};
};

/// Receives what happens in a session. These functions may call those of the session, but must not
/// destroy it.
class session_events {
public:
  virtual ~session_events() = default;

  /// The server accepts requests now. @param takes_batches see `server_info`
  virtual void on_open(bool takes_batches) = 0;

  /// The server has sent a list or the notice of a change, which was acknowledged.
  virtual void on_push(const std::string& type, const std::string& body) = 0;

  /// The server asks the client to use another one. @param recommended `ip:port`, or empty
  virtual void on_move(const std::string& recommended) = 0;

  /// The session is over, and all requests were answered. Close its connection.
  virtual void on_over(const error& why) = 0;

  /// There is something new to send, except during `receive`.
  virtual void on_output() = 0;
};

/// Nacos' gRPC protocol on one connection, as a client. Turns received bytes into events, and
/// requests into bytes. Knows neither sockets, threads nor the clock. One thread.
class grpc_session : private session_owner {
public:
  using headers = std::vector<std::pair<std::string, std::string>>;
  using done = std::function<void(answer)>;

  /// Starts to introduce the client. @param events must outlive this object
  grpc_session(session_options options, session_events& events, steady_time now);

  /// Drops all requests without an answer.
  ~grpc_session() override;

  void receive(std::string_view bytes, steady_time now);

  /// Appends about as many bytes to send. Call it until it appends none.
  void collect(std::string& out, std::size_t bytes_max);

  /// Sends a request. Must not be called when the session is over. `done` is called once, and never
  /// inside this function.
  /// @param more headers, such as the login
  /// @param deadline is postponed while large answers arrive
  void send(const request& x, const headers& more, steady_time deadline, done done);

  /// Ends requests and waits that take too long. Call it at the time of `next_check`.
  void check(steady_time now);
  steady_time next_check() const;

  /// The connection was closed.
  void end(const error& why);

  bool is_over() const { return is_over_; }

private:
  class call;
  class unary_call;
  class push_stream;
  using deadlines = std::multimap<steady_time, unary_call*>;

  enum class phase : std::uint8_t { checking, waiting_for_setup, trying_batches, open };

  void on_output() override { events_.on_output(); }

  // The steps of the introduction, in this order.
  void check_server();
  void set_up(const answer& checked);
  void on_set_up();
  void try_batches();
  void finish_introduction(bool takes_batches);

  void on_answer(unary_call& from, const call_status& status);
  /// Returns nothing if the bytes are no answer.
  std::optional<answer> read_answer(std::string_view bytes) const;
  void on_stream_message(std::string_view bytes);
  void acknowledge(std::string_view request, const std::string& request_id);
  void on_stream_end(const call_status& status);
  /// Call it for each message. The third unreadable one in a row ends the session.
  void note_readable(bool is_readable);
  /// How much has arrived of the answers that are incomplete.
  std::size_t incomplete_bytes() const;
  /// Ends the session if its connection can't be used any more.
  void check_connection();
  void fail(error_code code, const std::string& why);

  const session_options options_;
  session_events& events_;
  steady_time now_;
  port_counters counters_;
  http2_common common_;
  phase phase_ = phase::checking;
  /// The end of the current phase. In the phase `waiting_for_setup`, it continues without an
  /// acknowledgement if the server sends none.
  steady_time phase_end_ = steady_time::max();
  /// The server acknowledges the setup, as Nacos does since 2.3.0.
  bool acknowledges_setup_ = false;
  bool has_received_ = false;
  int unreadable_ = 0;
  bool is_over_ = false;
  error end_;
  deadlines deadlines_;
  /// Until then, an answer counts as arriving.
  steady_time arriving_until_ = steady_time::min();
  std::shared_ptr<push_stream> stream_;
  /// The last member, because its calls use the others.
  http2_session http2_;
};

} // namespace nacre::sdk
