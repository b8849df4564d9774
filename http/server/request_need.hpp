#pragma once

#include "http/server/api_call.hpp"

namespace nacre {

/// The service that the request needs a permission for.
service_ref protected_service(const http_call& c, const api_call& found);

/// Calls `use` with the permission that the request needs for its row, and returns the result.
/// Throws a `refusal` if the request has an invalid name.
template <class Use>
auto with_need(const http_call& c, const api_call& found, Use use) {
  using enum protection::kind;
  auto named = [&](std::string_view namespace_id, std::string_view group, std::string_view name) {
    return use(access_request{found.needs, found.action(), namespace_id, group, name});
  };
  if (found.needs.what == config) {
    auto key = found.more.config(c);
    return named(key.namespace_id, key.group, key.data_id);
  }
  if (found.needs.what == ai) {
    auto x = found.more.ai(c);
    return named(x.namespace_id, {}, x.name);
  }
  if (found.needs.what != naming)
    return named({}, {}, {});
  if (!found.more.service && !c.v1_service.name.empty()) // frequent, so avoid the look-up below
    return named(c.namespace_id(), c.v1_service.group, c.v1_service.name);
  auto service = protected_service(c, found);
  return named(service->namespace_id, service->group, service->name);
}

} // namespace nacre
