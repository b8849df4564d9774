#pragma once

#include <atomic>
#include <memory>
#include <optional>
#include <string>

#include "actors/tables/address_budget.hpp"
#include "config/options.hpp"
#include "http/server/request_reader.hpp"
#include "http/server/router.hpp"
#include "net/connection_places.hpp"
#include "net/inbox.hpp"
#include "net/tls/tls_socket.hpp"

namespace nacre {

class http_server;
class http_session;

/// The state of a connection.
enum class session_stage : std::uint8_t {
  /// The client has not sent a complete request yet, or will get no more responses.
  silent,
  /// The session is waiting for the next request.
  idle,
  /// As `idle`, but the connection closes after the next response.
  leaving,
  /// A request is being answered.
  busy,
  closed,
};

/// A response that waits to be sent with others.
struct pending_reply {
  std::shared_ptr<http_session> session;
  reply answer;
};

/// One connection. Handles one request at a time: further ones wait in the kernel and in a small
/// buffer. A session without a request has no buffer, so that idle connections need little memory.
/// Used on the I/O thread of its socket, except for the functions of `reply_sink`.
class http_session final : public reply_sink,
                           public socket_user,
                           public std::enable_shared_from_this<http_session> {
public:
  http_session(tls_socket socket, connection_place place, http_server& server, io_thread& thread,
               std::shared_ptr<inbox<pending_reply>> answers);
  ~http_session() override;

  void run();

  // Can be called from any thread:
  void post(reply&& answer) override;
  void run_there(std::function<void()> task) override;
  bool client_has_left() const override { return client_has_left_; }

  /// Sends the response to the current request.
  void deliver(reply&& answer);

  /// Closes the connection after its current request, or immediately if there is none.
  /// @param awaits_request also keep it if its first request, or the rest of one, may be on its way
  void stop(bool awaits_request);

  session_stage stage() const;

  /// When the session started to wait for a request, or for the rest of one.
  steady_time waits_since() const { return waits_since_; }

  /// Whether the client has sent data that the session is about to process.
  bool has_unread_data() const { return goes_on_later_ || socket_.has_unread_data(); }

  /// Closes the connection after the response to the current or next request, which announces this.
  void leave() { leaving_ = true; }

  /// Answers whatever arrives with the remedy for callers on other machines. Before `run`.
  void refuse_as_remote() { is_remote_ = true; }

  /// Closes the connection immediately.
  void end() { do_close(); }

  /// Sends `response` without waiting for a request, and closes the connection.
  void turn_away(std::string_view response);

  /// Closes the connection if the client was too slow.
  void check_deadline(steady_time now);

private:
  struct unsent;

  std::size_t on_ready(readiness what, std::span<char> space) override;
  void on_read(std::string_view bytes) override;
  void begin_request();
  bool may_read() const { return !answering_ && socket_.is_open() && socket_.may_read(); }
  /// @returns the number of bytes
  std::size_t read(std::span<char> space);
  /// Handles more data after the other connections of this thread have had their turn.
  void resume_later();
  void resume();
  void take(std::string_view bytes);
  /// Handles the request once it is complete. Keeps the bytes after it.
  void parse(std::string_view bytes);
  void handle();
  /// Reserves memory for a long incomplete request, or refuses it if the limit is reached.
  void hold_or_refuse();
  /// Frees the memory of a request that was handled or refused.
  void drop_request();
  void refuse(reply answer);
  /// Closes the connection after an error in TLS, about which the client was informed.
  void end_tls();
  /// Ignores data of a refused client. Closing the socket instead could lose the response.
  void discard(std::size_t bytes);
  /// Sends more of a response that the client reads slowly.
  void send_rest();
  /// Continues a `streamed_body`. The client has the whole time limit for each part.
  void send_part(std::string part);
  void on_sent();
  /// Closes the connection for sending, and reads on until the client closes it too.
  void finish();
  void do_close();
  void set_deadline(milliseconds from_now);

  http_server& server_;
  io_thread& thread_;
  const std::shared_ptr<inbox<pending_reply>> answers_;
  tls_socket socket_;
  const connection_place place_;
  gauge& counted_;
  const shared_text remote_ip_;
  std::optional<request_reader> request_;
  /// Data after the current request, or a part of the next one that can't be parsed yet.
  std::string unread_;
  std::unique_ptr<unsent> unsent_;
  /// The memory reserved for a long incomplete request.
  std::unique_ptr<address_budget::share> held_;
  /// When the client is too slow. Nothing while the node works on the response.
  std::optional<steady_time> deadline_;
  steady_time waits_since_{};
  /// When the current request was complete.
  std::chrono::steady_clock::time_point began_{};
  std::size_t discarded_ = 0;
  /// The origin of the web page that may read the response, from the options. Usually empty.
  std::string_view page_origin_;
  std::atomic<bool> client_has_left_{false};
  /// The client has sent a complete request on this connection.
  bool has_asked_ = false;
  /// A part of the next request has been received.
  bool has_part_ = false;
  bool keep_alive_ = false;
  bool answering_ = false;
  bool refused_ = false;
  bool is_remote_ = false;
  /// `resume` will be called. Until then, nothing is read, so that `unread_` stays small.
  bool goes_on_later_ = false;
  /// The connection closes after the response to the current or next request.
  bool leaving_ = false;
};

} // namespace nacre
