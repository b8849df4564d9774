#pragma once

#include <string_view>

#include "actors/tables/service_view.hpp"
#include "http/server/http_call.hpp"

/// Finds the services and instances that requests name.
namespace nacre {

/// Splits `group@@name`. Refuses other texts.
grouped_parts checked_grouped_name(const http_call& c, std::string_view text);

/// The service of v2 calls whose `serviceName` contains the group.
service_ref service_with_group(const http_call& c);

/// The view of a service, or null if lists don't contain it.
service_view_ptr find_listed(const http_call& c, const service_key_view& key);

/// Refuses the request (404/20004) if the instance doesn't exist.
instance find_or_refuse_instance(const http_call& c, const service_key_view& key,
                                 std::string_view ip, std::uint16_t port, std::string_view cluster);

/// Whether the service of the request has so many instances or subscribers that reading all of them
/// takes long. For `call_details::slow`.
bool names_large_service(const http_call& c);

} // namespace nacre
