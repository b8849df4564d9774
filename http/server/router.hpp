#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "http/server/api_table.hpp"
#include "http/server/check_access.hpp"
#include "http/server/internal_read.hpp"

namespace nacre {

class live_reads;

/// Answers requests: finds the call, runs the filters of its API family in Nacos' order and calls
/// the handler. Uses no socket. Any thread may call it, because handlers only read shared tables
/// and send messages.
class router {
public:
  /// @param more adds the calls of a test build
  explicit router(api_environment environment, void (*more)(api_table&) = nullptr);

  /// Answers requests to the console port, which has fewer paths. They are below a context path of
  /// its own, and below `/nacos`.
  static router for_console(api_environment environment);

  /// The API whose switch protects all calls on this port.
  access_scope port() const { return port_; }

  node_context& context() const { return *env_.context; }
  connection_part& connections() const { return env_.context->connections; }

  /// Null in tests without a server.
  request_times* times() const { return env_.times.get(); }

  /// Null if requests are not logged.
  access_log* requests() const { return env_.requests.get(); }

  /// Limits the memory of responses that clients have not read yet.
  address_budget& answers() const { return env_.context->memory.answers; }

  /// Limits the memory of requests that are incomplete or wait.
  address_budget& bodies() const { return env_.context->memory.bodies; }

  /// @returns the answer, or nothing if `sink` gets it later
  std::optional<reply> handle(const http_request& request, std::shared_ptr<reply_sink> sink) const;

  /// Sends a request of the node itself.
  void read(internal_request x, internal_read::receiver done) const;

  /// The row for such a request. Null if there is none. @param path without the context path
  const api_call* row_of_read(std::string_view path) const;

  /// Pages that follow what this port serves.
  live_reads& live() const { return *live_; }

private:
  class waiting_request;

  router(api_environment environment, api_table calls, std::vector<std::string> context_paths,
         access_scope port);

  /// A request can be interrupted and handled again later. This says which steps are done.
  struct detours {
    /// The password that the request contains has been checked.
    login_result login = login_result::none;
    /// A linearizable read has waited for earlier changes.
    bool confirmed = false;
  };

  /// @param slot null unless this is the thread of a queue
  std::optional<reply> handle(const http_request& request, std::shared_ptr<reply_sink> sink,
                              detours made, const work_slot* slot) const;
  /// Handles a request that has waited, and passes the answer to `sink`.
  void resume(const http_request& request, const std::shared_ptr<reply_sink>& sink, detours made,
              const work_slot* slot = nullptr) const;
  std::optional<reply> answer(http_call& c, detours made) const;
  /// The first context path that `path` is below.
  std::optional<std::string_view> context_of(std::string_view path) const;
  // In these three, `path` is without the context path.
  /// Reads a long body only after all checks that don't need it.
  std::optional<reply> answer_long(http_call& c, std::string_view path, detours made) const;
  std::optional<reply> filter_and_call(http_call& c, std::string_view path, detours made) const;
  /// Sets `c.row`. @returns the error if there is none
  std::optional<reply> find_row(http_call& c, std::string_view path) const;
  /// Refuses the request if its sender may not send it. Otherwise passes it to `call`.
  std::optional<reply> check_and_call(http_call& c, const api_call& found, detours made) const;
  /// Handles the request again once its password has been checked.
  std::optional<reply> check_password(const http_call& c, const credentials& login,
                                      detours made) const;
  /// Handles the request again once queries include every change that any node has acknowledged.
  /// @param audits_failure only once the sender and the parameters have been checked
  std::optional<reply> confirm(http_call& c, detours made, bool audits_failure) const;
  /// Calls the handler. Linearizable reads, and calls with a queue, are handled later.
  std::optional<reply> call(http_call& c, const api_call& found, detours made) const;
  /// Handles the request again on the thread of this queue.
  std::optional<reply> enqueue(const http_call& c, detours made, queue_kind queue) const;

  api_environment env_;
  access_scope port_;
  api_table calls_;
  std::vector<std::string> context_paths_;
  std::shared_ptr<live_reads> live_;
};

} // namespace nacre
