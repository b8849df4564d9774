#include "http/server/request_need.hpp"

#include "protocol/text/text.hpp"

namespace nacre {

service_ref protected_service(const http_call& c, const api_call& found) {
  if (found.more.service) {
    if (auto named = found.more.service(c))
      return named;
  } else if (!is_blank(c.params.find("serviceName").value_or(""))) {
    return c.service();
  }
  // The handler reports that the name is missing.
  return make_service_ref({c.namespace_id(), "", ""});
}

} // namespace nacre
