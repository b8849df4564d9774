#include "http/api/admin_call.hpp"

#include "config/parse_boolean.hpp"
#include "http/server/api_call.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

reply report_or_error(const outcome& result) {
  if (result.ok())
    return json_reply(result.text);
  if (result.is_conflict())
    return conflict_reply(result.text);
  if (result.code == ec::review_refused)
    return own_error(403, result.text);
  if (result.code == ec::not_restartable)
    return own_error(409, result.text);
  auto status = result.code == ec::unavailable ? 503 : result.code == ec::illegal_value ? 400 : 404;
  return own_error(status, result.text);
}

void refuse_parameter(std::string_view why) { throw refusal{own_error(400, why)}; }

std::optional<bool> flag_in(std::string_view text, std::string_view key) {
  auto value = parse_boolean(text);
  if (!value && !text.empty())
    refuse_parameter(std::string(key) + " must be true or false");
  return value;
}

std::optional<bool> optional_flag(const http_call& c, std::string_view key) {
  return flag_in(c.optional(key), key);
}

bool read_flag(const http_call& c, std::string_view key) {
  return optional_flag(c, key).value_or(false);
}

service_ref named_service(const http_call& c, std::string_view key) {
  auto text = c.optional(key);
  auto parts = split_grouped_name(text);
  if (parts.name.empty())
    return nullptr;
  if (!text.contains("@@"))
    parts.group = c.optional("groupName", default_group);
  return make_service_ref({c.namespace_id(), parts.group, parts.name});
}

service_ref service_in_path(const http_call& c) {
  auto last_segment = c.row->path.substr(c.row->path.rfind('/'));
  auto path = c.request.uri.substr(0, c.request.uri.rfind(last_segment));
  auto decoded = url_decoded(path.substr(path.rfind('/') + 1));
  if (!decoded)
    throw refusal{report_or_error({ec::illegal_value, "invalid escape in the path"})};
  make_valid_utf8(*decoded);
  std::string_view text = *decoded;
  auto ns = c.namespace_id();
  if (auto first = text.find("@@"); first != text.npos && text.find("@@", first + 2) != text.npos) {
    ns = text.substr(0, first);
    text = text.substr(first + 2);
  }
  auto parts = split_grouped_name(text);
  return make_service_ref({ns, parts.group, parts.name});
}

} // namespace nacre
