#include "actors/tables/service_info.hpp"

#include <algorithm>

#include "protocol/nacos/naming_response.hpp"

namespace nacre {

message_body list_for_grpc(const service_view* view, const service_key_view& key,
                           const instance_selection& wanted, std::int64_t cache_millis,
                           wall_time least_ref_time, list_id* id) {
  service_info x{key, wanted.clusters, cache_millis, nullptr, to_ms(least_ref_time), false};
  if (!view)
    return service_info_field(x);
  auto array = view->rendered(wanted, cache_millis)->array;
  if (id)
    *id = view->id_of(*array);
  x.hosts = shared_part_ptr(array, &array->json);
  x.ref_time_ms = to_ms(std::max(view->ref_time, least_ref_time));
  x.reaches_protection = array->reaches_protection;
  return service_info_field(x);
}

} // namespace nacre
