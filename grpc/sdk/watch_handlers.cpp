// Fuzzy watches of services and of configurations (Nacos `NamingFuzzyWatchRequestHandler`,
// `ConfigFuzzyWatchRequestHandler`).
#include "actors/cluster/readiness.hpp"
#include "grpc/sdk/rpc_handler.hpp"
#include "protocol/nacos/naming_response.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::string_view watch_response(watch_kind kind) {
  return kind == watch_kind::configs ? "ConfigFuzzyWatchResponse" : "NamingFuzzyWatchResponse";
}

template <watch_kind Kind>
void change_watch(const rpc_call& call, fuzzy_watch_request& request) {
  bool starts = request.watch_type == "WATCH";
  if (!starts && request.watch_type != "CANCEL_WATCH")
    call.refuse(400, "Unsupported watch type " + shortened(request.watch_type, 128));
  if (starts && Kind == watch_kind::configs && may_be_outdated(call.context()))
    return call.reply(failure(watch_response(Kind), rpc_error::server_error, existence_unknown));
  auto answer = call.later([](const outcome& done) -> rpc_reply {
    if (done.ok())
      return {watch_response(Kind), success_body()};
    auto code = done.code == ec::watch_patterns_limit  ? rpc_error::watch_patterns_limit
                : done.code == ec::watch_matches_limit ? rpc_error::watch_matches_limit
                : done.code == ec::illegal_value       ? rpc_error::invalid_parameter
                                                       : rpc_error::server_error;
    return failure(watch_response(Kind), code, done.text);
  });
  auto owner = call.client->actor.get();
  if (starts)
    caf::anon_send(owner, start_watch{std::move(request.pattern), request.initializing,
                                      std::move(request.received_keys), std::move(answer), Kind});
  else
    caf::anon_send(owner, cancel_watch{{Kind, std::move(request.pattern)}, std::move(answer)});
}

} // namespace

void add_watch_handlers(rpc_handlers& table) {
  constexpr auto services = watch_kind::services;
  constexpr auto configurations = watch_kind::configs;
  table.try_emplace("NamingFuzzyWatchRequest", needs_naming, access_action::read, cost::watch,
                    watch_response(services),
                    rpc_steps<parse_fuzzy_watch_request, change_watch<services>>{});
  table.try_emplace("ConfigFuzzyWatchRequest", needs_config, access_action::read, cost::watch,
                    watch_response(configurations),
                    rpc_steps<parse_fuzzy_watch_request, change_watch<configurations>>{});
}

} // namespace nacre
