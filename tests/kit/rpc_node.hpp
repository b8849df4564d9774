#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "actors/connections/connection_client.hpp"
#include "grpc/sdk/rpc_handler.hpp"
#include "tests/kit/deterministic.hpp"

namespace nacre::test {

/// The handlers of gRPC requests of a node with its actors, without sockets. There is one client.
class rpc_node : public node_fixture {
public:
  /// The type and the body of a response.
  struct response {
    std::string_view type;
    std::string body;
  };

  using headers = std::map<std::string, std::string>;

  /// @param info what the client has reported besides its address
  explicit rpc_node(options opts = {}, connection_info info = {})
    : node_fixture(1, std::move(opts)) {
    env_.api = {context, "10.1.1.1"};
    env_.system = &sys;
    add_core_handlers(handlers);
    add_naming_handlers(handlers);
    add_config_handlers(handlers);
    add_watch_handlers(handlers);
    add_ai_handlers(handlers);
    info.id = "1";
    info.client_ip = info.remote_ip = client_ip;
    client = std::make_shared<connection>(std::move(info), link, now());
    REQUIRE(open_connection(sys, context, client) == connection_table::admission::admitted);
    settle();
  }

  ~rpc_node() {
    end_connection(client, change_reason::connection_closed);
    settle();
  }

  /// May throw `unreadable_request` and `unchecked_login`.
  response call(std::string_view type, const std::string& body, const headers& with = {}) {
    wire::Payload in;
    fill_payload(in, type, body);
    for (auto& [key, value] : with)
      (*in.mutable_metadata()->mutable_headers())[key] = value;
    auto answer = std::make_shared<kept_answer>();
    rpc_call call(env_, client, in, answer);
    try {
      handlers.at(type).handle(call);
    } catch (const refused_call&) { // already answered
    }
    settle();
    REQUIRE(answer->reply);
    return {answer->reply->type, answer->reply->body.str()};
  }

  /// The body of the last request to the client, or empty.
  const std::string& last_push() const { return link->last; }

  /// Forgets the last request to the client. @returns its body
  std::string take_push() { return std::exchange(link->last, {}); }

  static constexpr const char* client_ip = "10.0.0.1";

  rpc_handlers handlers;
  connection_ptr client;

private:
  struct kept_answer final : unary_answer {
    void deliver(rpc_reply x) override { reply = std::move(x); }
    void deliver_failure(call_status) override {}

    std::optional<rpc_reply> reply;
  };

  /// A client that acknowledges nothing.
  struct silent_link final : connection_link {
    bool send(server_request request) override {
      last = request.body.str();
      return true;
    }
    void close(std::string_view) override {}

    std::string last;
  };

  std::shared_ptr<silent_link> link = std::make_shared<silent_link>();
  grpc_environment env_;
};

} // namespace nacre::test
