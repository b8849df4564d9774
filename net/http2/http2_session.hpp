#pragma once

#include <cstdint>
#include <memory>
#include <new>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <nghttp2/nghttp2.h>

#include "net/http2/frame_allowance.hpp"
#include "net/http2/http2_call.hpp"
#include "net/http2/http2_limits.hpp"

namespace nacre {

/// Accepts the calls of one connection, on its thread.
class call_handler {
public:
  virtual ~call_handler() = default;

  /// Returns a number that identifies the path, or a negative one if there is no such method.
  virtual int route_of(std::string_view path) const = 0;

  /// Creates the object that handles a new call.
  virtual http2_call_ptr take_call(int route) = 0;

  /// Whether the peer is a registered client or another node, which may use more memory.
  virtual bool is_known() const = 0;

  /// Sets the memory that is reserved for the connection's open calls and incomplete messages.
  /// @returns false if an increase is refused
  virtual bool hold(std::size_t /*bytes*/) { return true; }
};

/// Sends the bytes of a session to the peer.
class session_owner {
public:
  virtual ~session_owner() = default;

  /// Called when there is something new to send, except during `receive` and `collect`.
  virtual void on_output() = 0;
};

/// What a client writes into the headers of its calls, besides their path.
struct call_origin {
  /// The address of the server, as `host:port`.
  std::string authority;
  /// The name and version of the client.
  std::string user_agent;
  bool uses_tls = false;
};

/// gRPC over HTTP/2 on one connection: turns received bytes into calls and answers into bytes, with
/// nghttp2. Knows neither sockets, TLS nor the clock. One thread. Calls must not destroy it.
class http2_session {
public:
  /// Serves a connection that this node accepted. @param handler must outlive the session
  http2_session(http2_common& common, call_handler& handler, session_owner& owner, steady_time now);

  /// Uses a connection that this node opened.
  http2_session(http2_common& common, session_owner& owner, steady_time now);

  ~http2_session();
  http2_session(const http2_session&) = delete;
  http2_session& operator=(const http2_session&) = delete;

  /// Processes received bytes. `taken` returns how many. @returns false if nothing more should be
  /// read
  bool receive(std::string_view bytes, steady_time now);

  std::size_t taken() const { return taken_; }

  /// Whether `receive` stopped because too many answers wait to be sent, before its first
  /// decompression, or after a long one. Call `receive` again with the remaining bytes after
  /// yielding to other connections.
  bool has_paused() const { return has_paused_; }

  /// Whether the client has announced compressed messages. A few of its bytes can then cause much
  /// work.
  bool peer_compresses() const { return peer_compresses_; }

  /// Appends bytes to send, about `bytes_max` at most.
  void collect(std::string& out, std::size_t bytes_max);

  /// Whether `collect` would return anything.
  bool wants_to_send() const;

  /// Whether the connection can be closed.
  bool is_over() const;

  /// Starts a call on a connection that this node opened.
  void open(const http2_call_ptr& call, std::string_view path, const call_origin& from);

  /// Ends the calls whose deadline has passed, and answers a ping that has waited long enough.
  /// @param data_waits the node has not processed all data yet, so no message is late
  void check_deadlines(steady_time now, bool data_waits = false);

  /// Sends a ping.
  void ping();

  /// Asks the client to start no more calls. Calls that it sent before it received this are still
  /// accepted, because not all clients repeat them on another connection.
  void go_away();

  /// Accepts no more calls.
  void go_away_now();

  /// Ends all calls, because the connection was closed.
  void end(const call_status& why);

  /// Whether the peer has started to speak HTTP/2.
  bool has_begun() const { return begun_; }

  /// Number of open calls.
  std::size_t calls() const { return calls_; }

  /// Why the session ended, if it was the peer's fault.
  std::string_view fault() const { return fault_; }

  /// When the last call ended, or when the session started.
  steady_time last_call() const { return last_call_; }

  /// Number of message bytes that wait to be sent.
  std::size_t unsent() const { return unsent_; }

  /// Whether a message of this size would probably have to wait, because the peer reads too slowly.
  bool is_behind(std::size_t bytes) const { return unsent_ + bytes > unsent_free_bytes; }

  /// Up to this size, waiting answers don't count towards an answer budget.
  static constexpr std::size_t unsent_free_bytes = 64 * 1024;

private:
  friend class http2_call;
  friend struct http2_session_events;
  struct callbacks;

  /// The headers of a call, while they arrive.
  struct incoming_head {
    std::size_t bytes = 0;
    int route = -1;
    milliseconds timeout{-1};
    unsigned http_status = 0;
    bool is_post = false;
    bool is_grpc = false;
    bool packs = false;
    bool takes_gzip = false;
    bool has_unknown_encoding = false;
    bool has_status = false;
    /// The requested path if there is no such method. Otherwise empty.
    std::string unknown_path;
    call_status status;
  };

  /// Checks the result of a function that queues something in nghttp2. Its only fatal error is a
  /// lack of memory, which is handled like any other. @throws std::bad_alloc
  static void require_memory(int result) {
    if (result == NGHTTP2_ERR_NOMEM)
      throw std::bad_alloc();
  }
  void begin(std::span<const nghttp2_settings_entry> settings);
  /// Ends all calls: after a fatal error, nghttp2 only allows the session to be deleted.
  /// @param is_http1 the client seems to have sent a request of HTTP/1
  void on_fatal_error(ssize_t error, bool is_http1);
  /// Called after something was queued in nghttp2.
  void note_output() {
    if (!busy_)
      owner_.on_output();
  }
  /// Charges the peer for a frame. @returns false if it has sent too many
  bool spend(std::int64_t price);
  void on_ping(const nghttp2_ping& ping);
  void answer_ping(const std::uint8_t* payload);
  void answer_probe();
  void answer_probe_if_due();

  // These two return false if the connection has to end.
  bool on_frame_begin(std::uint8_t type);
  bool on_frame(const nghttp2_frame& frame);
  void on_head_begin();
  /// @returns whether to pause
  bool on_header(std::string_view name, std::string_view value);
  void on_request_header(std::string_view name, std::string_view value);
  void on_response_header(std::string_view name, std::string_view value);
  void on_request(std::int32_t stream, bool has_ended);
  void on_response(std::int32_t stream);
  /// Passes data to the call of its stream. @returns whether to pause
  bool on_data(std::int32_t stream, std::string_view bytes);
  void take_data(http2_call& call, std::string_view bytes);
  void on_half_close(std::int32_t stream);
  void on_stream_close(std::int32_t stream, std::uint32_t error);
  void on_frame_sent(const nghttp2_frame& frame);

  http2_call* call_of(std::int32_t stream) const;
  void attach(const http2_call_ptr& call, std::int32_t stream);
  void end_call(http2_call& call, const call_status& status);
  void fail_call(http2_call& call, const call_status& status);
  /// How many message bytes the peer currently accepts on a stream.
  std::size_t window_of(std::int32_t stream) const;
  void drop_queue(http2_call& call);
  /// Answers a stream without a call.
  void refuse(std::int32_t stream, const call_status& status, const char* http_status = "200");
  /// Records how many bytes are kept of an incomplete message.
  /// @returns false if that exceeds a limit, and then changes nothing
  bool hold_partial(http2_call& call, std::size_t bytes);
  /// Has the handler count the memory of this many calls and bytes of incomplete messages.
  /// @returns false if it refuses
  bool hold(std::size_t calls, std::size_t partial);
  void await_message(http2_call& call);

  void send_headers(http2_call& call);
  void send(http2_call& call, outgoing_message message);
  void finish(http2_call& call);
  void cancel(http2_call& call);
  /// Ends the call and resets its stream.
  void cut_off(http2_call& call, const call_status& status);
  void wake(http2_call& call);
  void submit_trailers(const http2_call& call);
  /// Prepares the next part of a call's messages. @returns its size, or an error code of nghttp2
  ssize_t next_data(http2_call& call, std::size_t bytes_max, std::uint32_t& flags);
  void copy_data(http2_call& call, std::string_view frame_head, std::size_t bytes);

  /// The answer to this ping shows that the peer has received everything before it.
  static constexpr std::uint8_t leaving_ping[8] = {'l', 'e', 'a', 'v', 'i', 'n', 'g', 0};

  http2_common& common_;
  session_owner& owner_;
  call_handler* const handler_ = nullptr;
  nghttp2_session* session_ = nullptr;
  std::string* out_ = nullptr;
  std::size_t out_max_ = 0;
  /// Calls with more to send than the last `collect` returned.
  std::vector<std::weak_ptr<http2_call>> paused_;
  /// Frames that report to the client why the connection ends, after an error that keeps nghttp2
  /// from doing so.
  std::string final_bytes_;
  std::string_view fault_;
  std::unique_ptr<incoming_head> incoming_;
  http2_call* first_call_ = nullptr;
  std::size_t calls_ = 0;
  std::size_t unsent_ = 0;
  std::size_t partial_ = 0;
  /// Bytes that are reserved through `call_handler::hold`.
  std::size_t held_ = 0;
  /// Number of bytes that the last `receive` processed, and of those that it decompressed.
  std::size_t taken_ = 0;
  std::size_t unpacked_ = 0;
  std::size_t unsent_before_ = 0;
  /// The last stream that the client opened.
  std::int32_t last_stream_ = 0;
  steady_time now_;
  steady_time last_call_;
  /// The payload of a ping whose answer waits for the next message. Null if there is none.
  const std::uint8_t* probe_ = nullptr;
  steady_time probe_arrived_;
  /// Message bytes since the last answer to such a ping.
  std::size_t sent_since_probe_ = 0;
  frame_allowance allowance_;
  bool begun_ = false;
  bool has_deadlines_ = false;
  bool flooded_ = false;
  /// nghttp2 must not be used any more, except to delete the session.
  bool failed_ = false;
  bool has_paused_ = false;
  bool peer_compresses_ = false;
  bool sends_keepalives_ = false;
  /// The client was asked to start no more calls.
  bool leaving_ = false;
  /// Whether `receive` or `collect` is running.
  bool busy_ = false;
};

} // namespace nacre
