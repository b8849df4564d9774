// /nacre/admin/audit: who changed what on this node.
#include "http/server/audit.hpp"
#include "actors/access/audit_search.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Throws a `refusal` if the value is not a number.
std::int64_t number_or(const http_call& c, std::string_view key, std::int64_t otherwise) {
  auto text = c.optional(key);
  auto number = text.empty() ? otherwise : parse_int64(text);
  if (!number || *number < 0)
    throw refusal{report_or_error(
      {ec::illegal_value, "the parameter '" + std::string(key) + "' must be a number"})};
  return *number;
}

std::optional<reply> show_audit(http_call& c) {
  c.audit = audited::refusals; // otherwise, every call would find itself
  audit_search wanted;
  wanted.user = c.optional("user");
  wanted.address = c.optional("address");
  wanted.action = c.optional("action");
  wanted.result = c.optional("result");
  wanted.from_ms = number_or(c, "from", wanted.from_ms);
  wanted.to_ms = number_or(c, "to", wanted.to_ms);
  wanted.limit =
    static_cast<std::size_t>(std::clamp<std::int64_t>(number_or(c, "limit", 100), 1, 1'000));
  auto is_known = [&](audit_result x) { return wanted.result == to_string(x); };
  if (!wanted.result.empty() && !is_known(audit_result::ok) && !is_known(audit_result::refused)
      && !is_known(audit_result::failed))
    return report_or_error({ec::illegal_value, "the result must be ok, refused or failed"});
  auto& log = c.context().audit;
  if (!log)
    return json_reply(search_audit({}, wanted));
  log->flush();
  return json_reply(search_audit(log->files(), wanted, log->files_of_refusals()));
}

} // namespace

std::vector<api_call> audit_calls() {
  return {{http_method::get, "/nacre/admin/audit", main_api, show_audit, api_style::own,
           needs_admin, cost::scan, "Who changed what on this node"}};
}

} // namespace nacre
