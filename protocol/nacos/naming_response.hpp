#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "protocol/model/service_key.hpp"
#include "protocol/nacos/message_body.hpp"

/// Writes the JSON bodies of gRPC responses (Nacos `Response`) and of requests to clients. An empty
/// `message` is left out, because some SDKs can't read null. Pure, any thread.
namespace nacre {

/// `{"resultCode":…,"errorCode":…,"message":…,"success":false}`
/// @param more further JSON fields without braces, such as `"count":0`
std::string failure_body(int result_code, int error_code, std::string_view message,
                         std::string_view more = {});

/// The body of a successful response. @param more as for `failure_body`
message_body success_body(message_body more = {});

/// A request to a client, whose response contains the same id. @param more as for `failure_body`
message_body request_body(std::uint64_t id, std::string_view module, message_body more = {});

/// Returns `"key":"text"`, with escapes.
std::string json_field(std::string_view key, std::string_view text);

/// The instances of a service in a response or push (Nacos `ServiceInfo`). Unlike over HTTP, the
/// name doesn't include the group. `hosts` is a JSON array, or null if there are no instances.
struct service_info {
  service_key_view key;
  std::string_view clusters;
  std::int64_t cache_millis = 0;
  shared_part_ptr hosts;
  std::int64_t ref_time_ms = 0;
  bool reaches_protection = false;
  /// False if the list may lack instances that exist.
  bool is_valid = true;
};
/// Returns `"serviceInfo":{…}`. Shares a long `hosts` instead of copying it.
message_body service_info_field(const service_info& x);

} // namespace nacre
