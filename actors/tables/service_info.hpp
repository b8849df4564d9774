#pragma once

#include "actors/tables/service_view.hpp"
#include "protocol/nacos/message_body.hpp"

namespace nacre {

/// `"serviceInfo":{…}`, the list of a service in gRPC messages. If `view` is null, the list is
/// empty. Thread-safe.
/// @param id receives the id of the list, unless it is null
message_body list_for_grpc(const service_view* view, const service_key_view& key,
                           const instance_selection& wanted, std::int64_t cache_millis,
                           wall_time least_ref_time, list_id* id = nullptr);

} // namespace nacre
