// The syntax check without a publish.
#include "http/api/configs/config_check.hpp"

#include "actors/configs/checked_publish.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/configs/config_call.hpp"
#include "protocol/configs/content_format.hpp"

namespace nacre {

namespace {

/// The version that the request contains, otherwise the stored one.
configs::publish version_to_check(const http_call& c) {
  auto sent = proposed_version(c);
  if (c.params.find_bytes("content"))
    return required_own_publish(c, std::move(sent));
  auto entry = c.context().configs.table.find(sent.key);
  if (!entry || !entry->formal)
    throw refusal{own_error(404, "there is no such configuration")};
  configs::publish stored;
  stored.key = entry->key;
  stored.content = *required_content(c.context(), entry->formal);
  stored.encrypted_key = entry->formal.encrypted_key;
  stored.details = std::move(sent.details);
  return stored;
}

std::optional<reply> check_config(http_call& c) {
  c.audit = audited::nothing;
  json_writer out;
  write_syntax_check(out, c.context(), version_to_check(c));
  return json_reply(out.take());
}

} // namespace

void write_syntax_check(json_writer& out, const node_context& node, const configs::publish& x) {
  using kind = syntax::verdict::kind;
  auto format = format_of(x, node.configs.table.find(x.key).get());
  auto found = format ? syntax::check(format->what, x.content, syntax_time_limit(node))
                      : syntax::verdict{kind::unchecked};
  out.begin_object();
  write_or_null(out, "format", format ? type_of_format(format->what) : "");
  out.field("byType", format && format->is_by_type)
    .field("checked", found.what != kind::unchecked)
    .field("broken", found.what == kind::broken);
  if (found.what == kind::broken)
    out.field("line", found.line).field("column", found.column).field("reason", found.reason);
  else
    out.null_field("line").null_field("column").null_field("reason");
  out.field("refuses", refuses_broken(node, x.key.namespace_id));
  write_or_null(out, "message", format ? syntax_message(x.key.data_id, *format, found) : "");
  out.end_object();
}

std::vector<api_call> config_check_calls() {
  constexpr call_details more{.config = named_config, .only_reads = true};
  return {{http_method::post, "/nacre/admin/configs/check", main_api, check_config, api_style::own,
           needs_config, cost::transfer,
           "Checks the syntax of a content, or of the stored one. Publishes nothing", more}};
}

} // namespace nacre
