#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/link.hpp"
#include "nacos1/http_instances.hpp"
#include "nacos1/http_listeners.hpp"
#include "nacos1/http_lists.hpp"
#include "nacos1/http_server.hpp"

namespace nacre {
class json_value;
} // namespace nacre

namespace nacre::sdk {

/// Does with one server of Nacos 1 what a gRPC connection does, so that its user needs to know
/// nothing about HTTP. Must not be destroyed in its events and answers.
class http_session : private http_server {
public:
  using done = std::function<void(answer)>;

  /// @param address of the server
  http_session(http_server& server, std::string address, link_events& events);

  /// Checks whether the server has the HTTP API, and reports the result.
  void start();

  /// See `link::send`.
  void send(const request& x, milliseconds patience, done done);

  /// Ends the session, unless it has ended before. Answers all requests and reports the reason.
  void end(const error& why);

  /// Ends the session without an event or an answer.
  void close();

  /// The calls that deregister what this session has registered. Other nodes would keep it until
  /// its heartbeats are missing.
  std::vector<http_call> farewell() const { return instances_.farewell(); }

  /// A datagram has arrived at `http_server::push_port`.
  /// @returns the one to send back, or an empty text
  std::string receive_datagram(std::string_view x);

private:
  // --- the server, whose responses show whether it still works ---

  steady_time now() const override { return server_.now(); }
  double random() override { return server_.random(); }
  std::shared_ptr<void> at(steady_time when, std::function<void()> work) override;
  std::uint64_t call(http_call x, steady_time deadline, http_server::done done) override;
  void cancel(std::uint64_t call) override { server_.cancel(call); }
  std::string own_ip() const override { return server_.own_ip(); }
  void doubt();
  std::uint16_t push_port() override { return server_.push_port(); }

  // --- requests ---

  void handle(const request& x, steady_time deadline, const done& done);
  void change_instances(const json_value& body, steady_time deadline, const done& done);
  void change_persistent(const json_value& body, steady_time deadline, const done& done);
  void list_services(const json_value& body, steady_time deadline, const done& done);
  void query_config(const json_value& body, steady_time deadline, const done& done);
  void publish_config(const json_value& body, steady_time deadline, const done& done);
  void remove_config(const json_value& body, steady_time deadline, const done& done);
  void listen(const json_value& body, steady_time deadline, const done& done);
  void check_health(steady_time deadline, const done& done);

  /// Sends a call whose response only shows whether it was accepted.
  void change(http_call x, const char* type, steady_time deadline, const done& done);
  /// Finds out whether the server compares versions before it publishes.
  void check_cas(steady_time deadline, const std::function<void(const error&)>& use);
  void answer_request(std::uint64_t id, answer x);
  void push(const char* type, const std::string& body);

  http_server& server_;
  const std::string address_;
  /// Null after `close`.
  link_events* events_;
  bool is_open_ = false;
  bool is_over_ = false;
  error end_;
  steady_time heard_;
  bool is_doubted_ = false;
  /// Those that wait for the result of `doubt`.
  std::vector<std::pair<std::uint64_t, answer>> held_answers_;
  std::map<std::uint64_t, done> waiting_;
  std::uint64_t last_request_ = 0;
  /// Answers must not be given inside `send`.
  bool is_sending_ = false;
  std::vector<std::pair<std::uint64_t, answer>> early_answers_;
  std::shared_ptr<void> answer_later_;
  /// The version of Nacos, read before the first compare-and-set.
  std::optional<std::string> version_;
  http_instances instances_;
  http_lists lists_;
  /// By namespace.
  std::map<std::string, http_listeners> listeners_;
};

} // namespace nacre::sdk
