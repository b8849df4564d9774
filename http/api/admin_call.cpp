#include "http/api/admin_call.hpp"

namespace nacre {

reply report_or_error(const outcome& result) {
  if (result.ok())
    return json_reply(result.text);
  if (result.code == ec::review_refused)
    return own_error(403, result.text);
  auto status = result.code == ec::unavailable ? 503 : result.code == ec::illegal_value ? 400 : 404;
  return own_error(status, result.text);
}

void refuse_parameter(std::string_view why) { throw refusal{own_error(400, why)}; }

service_ref named_service(const http_call& c, std::string_view key) {
  auto text = c.optional(key);
  auto parts = split_grouped_name(text);
  if (parts.name.empty())
    return nullptr;
  if (text.find("@@") == std::string_view::npos)
    parts.group = c.optional("groupName", default_group);
  return make_service_ref({c.namespace_id(), parts.group, parts.name});
}

} // namespace nacre
