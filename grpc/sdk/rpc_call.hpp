#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <string>

#include "actors/access/audited_call.hpp"
#include "actors/connections/connection_client.hpp"
#include "grpc/payload.hpp"
#include "grpc/sdk/grpc_environment.hpp"
#include "net/http2/call_status.hpp"
#include "protocol/model/naming_rules.hpp"

namespace nacre {

/// Sends the response of a unary call. Only the first response counts. Any thread.
class unary_answer {
public:
  virtual ~unary_answer() = default;

  /// The type of the request, for statistics. Empty if there is no such type.
  std::string_view request_type;
  /// The user who sent the request, for the access log. Empty if that is off.
  std::string user;
  /// The call is over, for example because the client has cancelled it.
  std::atomic<bool> has_ended{false};

  void send(rpc_reply reply) {
    if (!sent_.exchange(true))
      deliver(std::move(reply));
  }

  /// Ends the call with a gRPC error instead of a response.
  void fail(status_code code, std::string text) {
    if (!sent_.exchange(true))
      deliver_failure({code, std::move(text)});
  }

private:
  virtual void deliver(rpc_reply reply) = 0;
  virtual void deliver_failure(call_status status) = 0;

  std::atomic<bool> sent_{false};
};

using unary_answer_ptr = std::shared_ptr<unary_answer>;

/// Thrown by `rpc_call::refuse` to leave the handler.
struct refused_call {
  std::string why;
};

class rpc_handler;

/// A request of a registered connection, as its handler sees it.
class rpc_call {
public:
  rpc_call(grpc_environment& environment, connection_ptr from, const wire::Payload& payload,
           unary_answer_ptr answer)
    : env(environment),
      client(std::move(from)),
      type(type_of(payload)),
      body(body_of(payload)),
      headers(payload.metadata().headers()),
      payload_(payload),
      answer_(std::move(answer)) {}

  node_context& context() const { return *env.api.context; }

  void reply(std::string_view type, message_body body_json) const {
    answer_->send({type, std::move(body_json)});
  }
  void reply(rpc_reply x) const { answer_->send(std::move(x)); }

  /// Answers with an error and leaves the handler. @param why for the audit log
  [[noreturn]] void refuse(rpc_reply error, std::string_view why) const;
  /// Answers with an `ErrorResponse`, whose two codes are `code`, and leaves the handler.
  [[noreturn]] void refuse(int code, std::string_view text) const {
    refuse(error_response(code, code, text), text);
  }

  /// Returns a ticket for an actor. `render` makes the response from its outcome.
  ticket_ptr later(std::function<rpc_reply(const outcome&)> render) const;

  /// Whether the row has a queue, and the request has not waited in it.
  bool may_defer() const;
  /// Has the request handled again in that queue. The handler must then return.
  /// @param error_code of the response if the queue is full
  void defer(int error_code) const;

  /// The header `key` of the payload, or empty.
  std::string_view header(const std::string& key) const;

  grpc_environment& env;
  const connection_ptr client;
  const std::string& type;
  const std::string& body;
  const google::protobuf::Map<std::string, std::string>& headers;
  /// Name of the user who sent the request. Empty if it needs no login.
  std::string user;
  /// Empty unless the user comes from LDAP or OIDC.
  std::string outside_identity;

  /// The text with which `access_table::find` finds the user.
  const std::string& identity() const { return outside_identity.empty() ? user : outside_identity; }

  void set_user(std::string name) {
    user = std::move(name);
    if (env.api.requests)
      answer_->user = user;
  }

  /// Records the result of the request in the audit log.
  audited_call audit;

private:
  friend class rpc_handler;

  const wire::Payload& payload_;
  unary_answer_ptr answer_;
  const rpc_handler* row_ = nullptr;
  /// Set while the request is handled on the thread of a queue. Tickets keep a copy.
  const work_slot* slot_ = nullptr;
};

} // namespace nacre
