#pragma once

#include <string_view>
#include <type_traits>
#include <unordered_map>

#include "actors/access/log_refusal.hpp"
#include "grpc/sdk/rpc_access.hpp"
#include "grpc/sdk/rpc_audit.hpp"
#include "grpc/sdk/rpc_call.hpp"
#include "protocol/request_sizes.hpp"

namespace nacre {

/// The functions that parse the body of a request, and answer the result.
template <auto Parse, auto Answer>
struct rpc_steps {};

/// How requests of one type are checked and answered. A handler can neither be added without
/// saying what its sender needs and what it costs, nor run without these checks.
class rpc_handler {
public:
  /// @param response type of the response
  /// @param defaults JSON fields without braces that a refusal contains too, since SDKs expect them
  template <auto Parse, auto Answer>
  rpc_handler(protection needed, access_action action, call_cost costs, std::string_view response,
              rpc_steps<Parse, Answer>, std::string_view defaults = {})
    : rule_{needed, action},
      costs_(costs),
      response_(response),
      defaults_(defaults),
      run_([](const rpc_handler& self, rpc_call& call) {
        constexpr bool is_usual = std::is_invocable_v<decltype(Parse), const parsed_body&>;
        std::conditional_t<is_usual, parsed_body, exact_body> body(call.body);
        try {
          auto request = Parse(body);
          self.require_data(call);
          if (!call.slot_) // otherwise it was checked before it waited
            self.check(call, body, request);
          if (self.costs_.always_waits && call.may_defer())
            return call.defer(rpc_error::server_error);
          Answer(call, request);
        } catch (const refused_call& refused) {
          // The handler may have moved from its request.
          audit_refusal(call, Parse(body), refused.why);
          throw;
        }
      }) {}

  /// May throw `unreadable_request`, `refused_call` and `unchecked_login`.
  void handle(rpc_call& call) const {
    call.row_ = this;
    call.body.size() <= short_body_bytes ? run_(*this, call) : handle_long(call);
  }

  const access_rule& rule() const { return rule_; }
  call_cost costs() const { return costs_; }

  /// See `rpc_call::defer`.
  void enqueue(const rpc_call& call, int error_code) const;

private:
  /// Parses the body only after all checks that don't need it.
  void handle_long(rpc_call& call) const;

  /// Answers the request and leaves if its sender may not send it.
  template <class Request>
  void check(rpc_call& call, const parsed_body& body, const Request& request) const {
    if (is_protected(call))
      decide(call, login_of(call, body), request);
    else if (is_observed(call))
      observe(call, login_of(call, body), request);
    call.audit = audited_request(call, request);
  }

  template <class Request>
  void decide(rpc_call& call, const credentials& login, const Request& request) const {
    auto who = sender_with(call, login);
    bool is_allowed = who.user && may_send(*who.user, rule_, request);
    if (auto seen = is_observed(call) ? as_seen(login, who) : std::nullopt)
      is_allowed ? note_caller(call, *seen, nullptr) : observe_request(call, *seen, rule_, request);
    if (!is_allowed) {
      if constexpr (std::is_same_v<Request, instance_request>)
        log_refused_registration(call.context(), request.key(), call.client->info.remote_ip, who);
      if constexpr (std::is_same_v<Request, config_request>)
        if (rule_.action == access_action::read)
          log_refused_query(call.context(), request.key(), call.client->info.remote_ip, who);
    }
    if (who.user)
      note_sender(call, *who.user, is_allowed && rule_.action == access_action::read);
    if (!is_allowed)
      refuse(call, who);
  }

  /// Records what `decide` would do.
  template <class Request>
  void observe(const rpc_call& call, const credentials& login, const Request& request) const {
    if (auto seen = as_seen(login, peek_at_login(call.context(), login)))
      observe_request(call, *seen, rule_, request);
  }

  /// Answers the request and leaves if it needs configurations, and this node serves none.
  void require_data(const rpc_call& call) const {
    if (rule_.needed.what == protection::kind::config || rule_.needed.what == protection::kind::ai)
      require_configs(call);
  }
  void require_configs(const rpc_call& call) const;
  bool is_protected(const rpc_call& call) const;
  bool is_observed(const rpc_call& call) const {
    return call.context().access.callers.is_recording()
           && rule_.needed.what != protection::kind::open;
  }
  [[noreturn]] void refuse(const rpc_call& call, const authenticated& who) const;

  access_rule rule_;
  call_cost costs_;
  std::string_view response_;
  std::string_view defaults_;
  void (*run_)(const rpc_handler&, rpc_call&);
};

/// The handlers, by the type of the request.
using rpc_handlers = std::unordered_map<std::string_view, rpc_handler>;

void add_naming_handlers(rpc_handlers& table);
void add_core_handlers(rpc_handlers& table);
void add_config_handlers(rpc_handlers& table);
void add_watch_handlers(rpc_handlers& table);
void add_ai_handlers(rpc_handlers& table);

} // namespace nacre
