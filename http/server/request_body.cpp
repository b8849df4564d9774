#include "http/server/request_body.hpp"

#include <algorithm>

#include "http/server/multipart.hpp"
#include "protocol/text/json_outline.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Above the limits that handlers have for their parameters, so that callers get their more
/// specific errors.
constexpr std::size_t parameter_bytes_max = 12 * 1024 * 1024;

bool is_urlencoded(const http_request& x) {
  return starts_with_ignore_case(x.content_type, "application/x-www-form-urlencoded");
}

bool is_multipart(const http_request& x) {
  return starts_with_ignore_case(x.content_type, "multipart/form-data");
}

std::string_view boundary_of(const http_request& x) {
  return header_attribute(x.content_type, "boundary").value_or("");
}

/// The parser limits JSON values too, but handlers would report that only as invalid JSON.
std::string why_too_large(const http_call& c) {
  // Handlers that expect JSON parse the body whatever its type is.
  auto body = c.request.body;
  auto first = body.find_first_not_of(" \t\r\n\xEF\xBB\xBF");
  bool is_json = first != body.npos && (body[first] == '{' || body[first] == '[');
  if (is_json && count_json_values(body) > json_values_max)
    return std::string(too_many_values);
  return c.params.why_too_large(
    std::max(parameter_bytes_max, c.context().options.configs.content_bytes_max));
}

} // namespace

std::optional<reply> read_parameters(http_call& c) {
  constexpr std::string_view too_many = "the request has too many parameters";
  auto& request = c.request;
  if (!request.query.empty() && !c.params.add_urlencoded(request.query))
    return container_error(400, too_many, request.uri);
  bool has_body = !request.body.empty() && !is_read(request.method);
  if (has_body && is_urlencoded(request) && !c.params.add_urlencoded(request.body))
    return container_error(400, too_many, request.uri);
  if (has_body && is_multipart(request)
      && !c.params.add_multipart(request.body, boundary_of(request)))
    return container_error(400, "the multipart form is incomplete or has too many fields",
                           request.uri);
  if (!has_long_body(request) && request.query.size() <= short_body_bytes)
    return std::nullopt;
  auto why = why_too_large(c);
  if (why.empty())
    return std::nullopt;
  c.params = {}; // the audit log must not parse them either
  return container_error(400, why, request.uri);
}

void read_login_parameters(http_call& c) {
  c.params.add_urlencoded(c.request.query);
  if (is_urlencoded(c.request))
    c.params.add_login_of_urlencoded(c.request.body);
  else if (is_multipart(c.request))
    c.params.add_login_of_multipart(c.request.body, boundary_of(c.request));
}

} // namespace nacre
