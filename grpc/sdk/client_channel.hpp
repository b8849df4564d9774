#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "actors/connections/connection_client.hpp"
#include "grpc/payload.hpp"
#include "net/http2_connection.hpp"
#include "protocol/nacos/naming_request.hpp"

namespace nacre {

class connection_stream;
class request_service;

/// The TCP connection of a client, with its unary calls and streams. From the first
/// ConnectionSetupRequest to the end of the last stream, it represents one `connection` of the
/// registry. Actors may call `send` and `close`; everything else runs on its I/O thread.
class client_channel final : public connection_user,
                             public connection_link,
                             public posted,
                             public std::enable_shared_from_this<client_channel> {
public:
  client_channel(request_service& service, const http2_connection_ptr& connection);

  /// The id in the response to ServerCheckRequest. Changes when the `connection` has ended.
  const std::string& id();

  const std::string& ip() const { return ip_; }
  std::uint16_t port() const { return port_; }

  /// Null before the first setup and after the last stream has ended.
  const connection_ptr& live() const { return live_; }

  /// The `connection` that has ended because its client was asked to move to another node. Until
  /// the client is there, it still sends requests here. Null if there is none.
  const connection_ptr& moved() const { return moved_; }

  /// Whether a setup is likely to follow: the client asked for its id or opened a stream.
  bool is_expected() const { return expected_; }

  request_service& service() const { return service_; }

  /// Delivers what other threads send to its calls.
  const std::shared_ptr<http2_inbox>& inbox() const { return inbox_; }

  /// Calls `resume` after the setup, or after `patience` without one.
  void when_set_up(milliseconds patience, std::function<void()> resume);

  // --- called by its streams ---

  void on_stream_message(const std::shared_ptr<connection_stream>& stream,
                         const wire::Payload& message);

  /// A stream has ended. After the last one, the `connection` ends as well.
  void on_stream_end(const connection_stream* stream);

  void on_stream_sent(const outgoing_message& message);

  // --- connection_user ---

  int route_of(std::string_view path) const override;
  http2_call_ptr take_call(int route) override;
  bool is_known() const override { return live_ != nullptr; }
  bool hold(std::size_t bytes) override;
  void on_data_waits() override;
  void on_go_away() override;
  void on_closed(connect_failure failure, const call_status& why) override;

  // --- connection_link, any thread ---

  bool send(server_request request) override;
  void close(std::string_view why) override;

  // --- posted ---

  void on_posted() override;

private:
  struct bound_stream {
    std::shared_ptr<connection_stream> stream;
    bool naming = false;
  };

  struct waiting_request {
    server_request request;
    /// The part of the budget for unread responses that the request uses.
    std::shared_ptr<const void> share;
  };

  void on_setup(const std::shared_ptr<connection_stream>& stream, const wire::Payload& message);
  void acknowledge_setup(connection_stream& stream, const setup_request& setup);
  connection_ptr open_connection_of(const setup_request& setup, const wire::Payload& message);
  void end_streams(const std::string& why);
  /// Sends a request that is already counted in `outgoing_`.
  void ask(connection_stream& stream, outgoing_message message);
  /// The first stream of the naming module, otherwise the first of all.
  connection_stream& stream_for_pushes() const;
  void resume_waiting();
  /// Null if the budget has no room. The actor then gets `link_drained` once it has. Needs `lock_`.
  std::shared_ptr<const void> share_for_push(const message_body& body);

  request_service& service_;
  const std::weak_ptr<http2_connection> connection_;
  const std::shared_ptr<http2_inbox> inbox_;
  boost::asio::io_context& io_;
  const std::string ip_;
  const std::uint16_t port_;
  std::string id_;
  connection_ptr live_;
  connection_ptr moved_;
  /// For open calls and incomplete messages.
  address_budget::share held_;
  /// Streams that were set up, oldest first.
  std::vector<bound_stream> streams_;
  std::map<std::uint64_t, std::function<void()>> waiting_;
  std::uint64_t last_waiter_ = 0;
  /// Requests to the client without a response so far. Responses beyond this number are dropped, so
  /// that a client can't flood the actor with them.
  std::size_t unanswered_ = 0;
  bool expected_ = false;

  std::mutex lock_;
  // Everything below needs `lock_`.
  /// Requests that actors have sent and no stream has taken yet.
  std::vector<waiting_request> pushes_;
  /// Requests that are not written to the socket yet, including `pushes_`.
  std::size_t outgoing_ = 0;
  std::size_t outgoing_bytes_ = 0;
  std::string closing_why_;
  /// `live_`, for other threads.
  std::weak_ptr<connection> receiver_;
  /// Null before the first long push.
  std::unique_ptr<address_budget::waiter> waiter_;
  bool has_streams_ = false;
  /// All streams accept gzip.
  bool takes_gzip_ = false;
  bool closing_ = false;
  /// `send` has refused a request, so the actor must be notified when there is room again.
  bool refused_ = false;
};

using client_channel_ptr = std::shared_ptr<client_channel>;

} // namespace nacre
