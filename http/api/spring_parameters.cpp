#include "http/api/spring_parameters.hpp"

#include "config/parse_boolean.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

bool spring_flag(const http_call& c, std::string_view key) {
  auto text = c.optional(key);
  if (text.empty())
    return false;
  auto value = parse_boolean(text);
  if (!value)
    throw refusal{text_error(400, "Invalid boolean value [" + shortened(text, 64) + "]")};
  return *value;
}

std::int32_t spring_int(const http_call& c, std::string_view key) {
  auto text = c.optional(key);
  if (text.empty())
    throw refusal{text_error(400, "Parameter '" + std::string(key) + "' is missing")};
  auto value = parse_spring_int(text);
  if (!value)
    throw refusal{text_error(400, "For input string: \"" + shortened(text, 64) + '"')};
  return *value;
}

std::string_view spring_text(const http_call& c, std::string_view key, std::string_view type) {
  auto value = c.params.find(key);
  if (!value)
    c.refuse(result_code::parameter_missing, "Required request parameter '" + std::string(key)
                                               + "' for method parameter type " + std::string(type)
                                               + " is not present");
  return *value;
}

std::string required_text(const http_call& c, std::string_view key) {
  auto value = c.params.find(key);
  if (!value)
    c.refuse(result_code::parameter_missing,
             "Required parameter '" + std::string(key) + "' is not present");
  return std::string(*value);
}

std::string complaint_v1(std::string_view text) {
  return std::string("caused: ").append(text).append(";");
}

void refuse_value(const http_call& c, std::string_view complaint) {
  c.refuse(result_code::parameter_validate_error,
           c.speaks != dialect::result ? complaint_v1(complaint) : std::string(complaint));
}

} // namespace nacre
