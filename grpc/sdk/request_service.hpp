#pragma once

#include <atomic>
#include <string_view>
#include <vector>

#include "grpc/sdk/client_channel.hpp"
#include "grpc/sdk/rpc_handler.hpp"

namespace nacre {

/// The types of requests that clients can send, for `request_times`.
std::vector<std::string_view> rpc_request_types();

/// Passes the unary requests of all connections to their handlers. Requests that arrive before
/// their connection's setup wait for it. Any thread.
class request_service {
public:
  explicit request_service(grpc_environment& env);

  grpc_environment& env() const { return env_; }
  std::size_t message_bytes_max() const {
    return env_.api.context->options.connections.message_bytes_max;
  }

  /// Counts a message towards the budget for unread responses until the result is destroyed.
  /// @param otherwise see `address_budget::take`
  /// @returns null if a limit is reached
  std::shared_ptr<const void> share_for_answer(const client_channel& to, const message_body& body,
                                               bool takes_gzip,
                                               address_budget::waiter* otherwise = nullptr) const;

  /// Call this on the thread of the channel. `in` is only used during the call.
  void handle(const client_channel_ptr& from, const wire::Payload& in,
              const unary_answer_ptr& answer);

private:
  struct waiting_request;
  class password_ticket;

  /// The connection for which the request is handled. Null if there is none.
  const connection_ptr& client_of(const client_channel& from, const std::string& type) const;
  static rpc_reply server_check(client_channel& from);
  static void refuse_unknown(const std::string& type, const unary_answer_ptr& answer);
  void invoke(const rpc_handler& handler, const client_channel_ptr& from, const wire::Payload& in,
              const unary_answer_ptr& answer);
  void hold(const client_channel_ptr& from, const rpc_handler& handler, const wire::Payload& in,
            const unary_answer_ptr& answer);
  void check_password(const unchecked_login& login, const rpc_handler& handler,
                      const client_channel_ptr& from, const wire::Payload& in,
                      const unary_answer_ptr& answer);

  grpc_environment& env_;
  rpc_handlers handlers_;
  std::atomic<int> held_{0};
};

} // namespace nacre
