#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "net/http2/call_status.hpp"
#include "net/http2/message_reader.hpp"
#include "protocol/nacos/message_body.hpp"
#include "protocol/time.hpp"

namespace nacre {

class http2_session;

/// The first bytes of a message, stored without an allocation.
class message_head {
public:
  static constexpr std::size_t bytes_max = 96;

  /// Exceeding `bytes_max` is a programming error.
  void append(std::string_view bytes);

  std::string_view view() const { return {bytes_.data(), size_}; }

private:
  std::array<char, bytes_max> bytes_;
  std::uint8_t size_ = 0;
};

/// A message to send, in pieces.
struct outgoing_message {
  message_head head;
  /// The size that the sender counts for this message. Compression changes the size of the body.
  std::uint32_t counted_bytes = 0;
  message_body body;
  /// A counter or memory of the sender. Released once the connection has taken the message.
  std::shared_ptr<const void> held = {};

  std::size_t size() const { return head.view().size() + body.size(); }
};

/// One gRPC call, as a server or as a client. Used only on the thread of its connection. It may
/// outlive the connection, and is over then.
class http2_call : public std::enable_shared_from_this<http2_call> {
public:
  explicit http2_call(std::size_t message_bytes_max);
  virtual ~http2_call();
  http2_call(const http2_call&) = delete;
  http2_call& operator=(const http2_call&) = delete;

  bool is_over() const { return session_ == nullptr; }

  /// Null if the call is over.
  http2_session* session() const { return session_; }

  /// Whether the client accepts gzip, and so gets the compressed form of shared parts.
  bool takes_gzip() const { return takes_gzip_; }

  // The following functions do nothing once the call is over.

  /// Sends the headers of a response before its first message. Some clients wait for them before
  /// they send anything.
  void send_headers();

  void send(outgoing_message message);

  /// Sends no more messages after those that wait. A server ends the call with this status. A
  /// client only closes its half of the stream.
  void finish(call_status status = {});

  /// Sends a message and finishes.
  void reply(outgoing_message message);

  /// Ends the call immediately, without a status. Drops messages that wait to be sent.
  void cancel();

  /// Like `cancel`, but sends the status if possible. That is impossible in the middle of a
  /// message, or while the peer doesn't read.
  void fail(const call_status& status);

  /// Number of message bytes that wait to be sent.
  std::size_t unsent() const { return unsent_; }

  /// Number of bytes that have arrived of an incomplete message.
  std::size_t incomplete_bytes() const { return held_; }

  /// Whether the peer doesn't read enough to receive the end of the call now.
  bool is_held_up() const;

protected:
  /// The call has started.
  virtual void on_begin() {}

  /// Whether the call is useless until its first message arrives.
  virtual bool is_unary() const { return false; }

  /// The peer has sent a message. The view is valid only until this function returns.
  virtual void on_message(std::string_view message) = 0;

  /// The peer sends no more messages.
  virtual void on_half_close() = 0;

  /// The connection has taken a message to send.
  virtual void on_sent(const outgoing_message&) {}

  /// The call is over. No other function is called afterwards.
  virtual void on_end(const call_status& status) = 0;

private:
  friend class http2_session;

  struct queued;

  http2_session* session_ = nullptr;
  /// Keeps the call alive until it is over.
  std::shared_ptr<http2_call> self_;
  http2_call* previous_ = nullptr;
  http2_call* next_ = nullptr;
  message_reader reader_;
  std::unique_ptr<queued> first_;
  queued* last_ = nullptr;
  /// How many bytes of the first message were sent.
  std::size_t offset_ = 0;
  std::size_t unsent_ = 0;
  /// Bytes kept of an incomplete message, as counted by the session.
  std::size_t held_ = 0;
  std::optional<steady_time> deadline_;
  /// When the message that the call waits for must be complete.
  steady_time message_due_ = steady_time::max();
  call_status status_;
  std::int32_t stream_ = 0;
  bool headers_sent_ = false;
  bool finishing_ = false;
  /// nghttp2 waits until it is notified of new data.
  bool waits_for_data_ = false;
  bool takes_gzip_ = false;
  /// The client uses gzip itself.
  bool sends_gzip_ = false;
  /// The peer has sent a status.
  bool has_status_ = false;
  /// The call has failed. Further data of the peer is ignored.
  bool ignores_input_ = false;
};

using http2_call_ptr = std::shared_ptr<http2_call>;

} // namespace nacre
