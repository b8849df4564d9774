#include "http/server/audit.hpp"

#include <optional>
#include <utility>

#include "actors/access/audit_text.hpp"
#include "protocol/request_sizes.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::size_t text_bytes_max = 256;

std::string valid_text(std::string_view x) {
  auto text = shortened(x, text_bytes_max);
  make_valid_utf8(text);
  return text;
}

/// Users sometimes type their password into the field for their name.
bool may_be_password(const http_call& c, const std::string& username) {
  return !c.caller && !c.context().access.table.now().view.find(username);
}

std::string text_of(const http_call& c) {
  auto& request = c.request;
  bool is_short_json = request.body.starts_with('{') && request.body.size() <= short_body_bytes;
  std::optional<json_document> body;
  if (is_short_json)
    body.emplace(request.body);
  auto find = [&](std::string_view name) -> std::optional<std::string> {
    auto value = c.params.joined(name);
    if (!value && body)
      value = body->root()[name].scalar_text();
    if (value && name == "username" && may_be_password(c, *value))
      return std::nullopt;
    return value;
  };
  auto client = c.source_ip();
  audited_caller who{.user = c.caller ? std::string_view(c.caller->name) : std::string_view(),
                     .address = request.remote_ip};
  if (client != who.address)
    who.forwarded_for = client;
  return audit_text(
    who, valid_text(std::string(request.method_name) + ' ' + std::string(request.uri)), find);
}

/// Other texts than those for missing permissions can contain any parameter.
std::string reason_in(const reply& answer) {
  if (answer.status != 403)
    return std::to_string(answer.status).append(" ").append(reason_phrase(answer.status));
  json_document body(answer.body);
  return valid_text(body.root()["message"].string().value_or(answer.body));
}

} // namespace

audited audited_before_handler(const http_request& x, const protection& needed) {
  return is_read(x.method) && needed.what != protection::kind::admin ? audited::nothing
                                                                     : audited::refusals;
}

audited_call audited_request(const http_call& c) {
  parameters::watch not_by_handler(c.params, nullptr);
  auto& log = c.context().audit;
  return log && c.audit != audited::nothing ? audited_call(log, c.audit, text_of(c))
                                            : audited_call();
}

void finish_audit(const audited_call& call, const reply& answer) {
  if (answer.status < 400)
    return call.finish(audit_result::ok, {});
  call.finish(answer.status < 500 ? audit_result::refused : audit_result::failed,
              reason_in(answer));
}

void audit(const http_call& c, const reply& answer) {
  if (answer.status >= 400 || c.audit == audited::everything)
    finish_audit(audited_request(c), answer);
}

} // namespace nacre
