// /nacre/admin/import: namespaces, configurations and users from an SQL file, or from `nacre
// import`.
#include "config/visible_text.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/configs/config_transfer.hpp"
#include "http/api/configs/import_call.hpp"
#include "http/server/observe_caller.hpp"
#include "import/read_sql.hpp"
#include "protocol/phrases.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// `nacre import` reads larger and slower files itself, and sends them in parts.
constexpr std::size_t uploaded_rows_bytes_max = 64 * 1024 * 1024;
constexpr std::chrono::seconds sql_reading_timeout{10};

/// Without a caller, the call needs no login. Consoles look for the start of the error.
void require_admin_for_sql(const http_call& c) {
  if (!uploaded_file(c))
    return;
  observe_need(c, {needs_admin, access_action::write});
  if (c.caller && !c.caller->is_admin)
    throw refusal{container_error(403,
                                  std::string(phrases::no_permission)
                                    + " Only an administrator can upload an SQL file"
                                    + std::string(use_the_command),
                                  c.request.uri)};
}

sql_limits limits_of_upload(const node_context& node) {
  auto check_time = [&node, deadline = node.clock.steady() + sql_reading_timeout] {
    if (node.stopping)
      throw refusal{own_error(503, "the node is stopping")};
    if (node.clock.steady() >= deadline)
      refuse_parameter("the file can't be read within "
                       + std::to_string(sql_reading_timeout.count()) + " seconds"
                       + use_the_command);
  };
  return {uploaded_rows_bytes_max, check_time, use_the_command};
}

import_set read_import(const http_call& c) {
  try {
    auto file = uploaded_file(c);
    if (!file)
      return read_import_request(c.request.body);
    auto set = read_sql(*file, limits_of_upload(c.context()));
    if (!set)
      throw import_error(std::string(no_nacos_table));
    return std::move(*set);
  } catch (const import_error& failed) {
    refuse_parameter("the file can't be imported: " + with_visible_characters(failed.what()));
  }
}

std::optional<reply> import_call(http_call& c) {
  require_admin_for_sql(c);
  auto terms = terms_of(c);
  return answer_import(c, read_import(c), [&](import_set set) {
    return plan_import(c.context(), std::move(set), terms);
  });
}

} // namespace

std::vector<api_call> import_calls() {
  constexpr call_details more{.config = all_in_namespace, .is_confirmed = true};
  // `plan_import` checks the permission for each step.
  return {{http_method::post, "/nacre/admin/import", main_api, import_call, api_style::own,
           needs_login(reveals::permitted), cost::transfer,
           "Imports namespaces, configurations and users", more}};
}

} // namespace nacre
