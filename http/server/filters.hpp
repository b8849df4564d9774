#pragma once

#include <optional>
#include <string_view>

#include "http/server/api_call.hpp"
#include "http/server/http_call.hpp"

/// The filters that a request passes before its handler. Each returns an answer if it refuses the
/// request.
namespace nacre {

/// Refuses calls of `/v1/ns` while the node's status doesn't allow them (Nacos
/// `TrafficReviseFilter`).
std::optional<reply> revise_traffic(const http_call& c);

/// Refuses a call if the node lacks the data that its row needs. Nacos checks this only for
/// `/v1/ns`.
std::optional<reply> refuse_unready(const http_call& c);

/// Call this before an answer says that a configuration doesn't exist. @throws refusal
void require_current_data(const http_call& c);

/// Sets `c.v1_service` from `serviceName` and `groupName` (Nacos `ServiceNameFilter`).
std::optional<reply> read_service_name(http_call& c);

/// Checks names and numbers (Nacos `ParamCheckerFilter`).
std::optional<reply> check_parameters(const http_call& c, const api_call& found);

} // namespace nacre
