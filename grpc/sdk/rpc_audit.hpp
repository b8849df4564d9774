#pragma once

#include <concepts>
#include <string_view>

#include "grpc/sdk/rpc_access.hpp"
#include "protocol/nacos/ai_request.hpp"
#include "protocol/nacos/config_request.hpp"
#include "protocol/nacos/naming_request.hpp"

/// The audit log of gRPC requests. It contains changes; other requests are not recorded.
namespace nacre {

/// Describes a request whose result will be recorded. Changes of ephemeral instances are too
/// frequent for that.
audited_call audited_request(const rpc_call& call, const instance_request& x);
/// Records a refused request.
void audit_refusal(const rpc_call& call, const instance_request& x, std::string_view why);

audited_call audited_request(const rpc_call& call, const config_request& x);
void audit_refusal(const rpc_call& call, const config_request& x, std::string_view why);

audited_call audited_request(const rpc_call& call, const mcp_release_request& x);
audited_call audited_request(const rpc_call& call, const agent_release_request& x);

/// Records a refused change whose body was not parsed.
void audit_unread_refusal(const rpc_call& call, const access_rule& rule, std::string_view why);

/// Does not record requests of other types, because they change nothing.
template <class Request>
  requires(!std::derived_from<Request, config_request>)
audited_call audited_request(const rpc_call&, const Request&) {
  return {};
}
template <class Request>
  requires(!std::derived_from<Request, config_request>)
void audit_refusal(const rpc_call&, const Request&, std::string_view) {}

} // namespace nacre
