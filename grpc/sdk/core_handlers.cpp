#include "grpc/sdk/rpc_handler.hpp"
#include "protocol/nacos/naming_response.hpp"

namespace nacre {

namespace {

constexpr std::string_view health_response = "HealthCheckResponse";

void check_health(const rpc_call& call, const empty_request&) {
  note_optional_token(call);
  call.reply(health_response, success_body());
}

} // namespace

void add_core_handlers(rpc_handlers& table) {
  table.try_emplace("HealthCheckRequest", open_to_all, access_action::read, cost::small,
                    health_response, rpc_steps<parse_empty_request, check_health>{});
}

} // namespace nacre
