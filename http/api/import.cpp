// /nacre/admin/import: namespaces, configurations and users from an SQL file, or from `nacre
// import`.
#include "actors/changes/change_series.hpp"
#include "actors/import/import_plan.hpp"
#include "config/visible_text.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/config_transfer.hpp"
#include "http/server/check_access.hpp"
#include "import/read_sql.hpp"
#include "logging/logs.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// The rows of an uploaded file. `nacre import` reads larger ones itself.
constexpr std::size_t uploaded_rows_bytes_max = 64 * 1024 * 1024;

import_set read_import(const http_call& c) {
  try {
    auto file = uploaded_file(c);
    if (!file)
      return read_import_request(c.request.body);
    auto set = read_sql(*file, uploaded_rows_bytes_max);
    if (!set)
      throw import_error(std::string(no_nacos_table));
    return std::move(*set);
  } catch (const import_error& failed) {
    refuse_parameter("the file can't be imported: " + with_visible_characters(failed.what()));
  }
}

import_terms terms_of(http_call& c) {
  auto& access = c.context().access.table;
  // Users need an administrator even if this call needs no login.
  if (auto* user = c.caller ? nullptr : sender_of(c, login_of(c, *c.row), login_result::none).user;
      user && user->is_admin)
    c.caller = {user->name, true, user == &local_administrator(), user->outside_identity};
  bool is_admin = c.caller && c.caller->is_admin;
  return {
    .overwrites = strict_flag(c, "overwrite"),
    .may_add_namespaces = is_admin || !access.is_enabled(),
    .may_add_users = is_admin,
    .may_write = [&c](const config_key& key) { return may_access(c, key, access_action::write); },
    .user = c.caller ? c.caller->name : "",
    .ip = c.source_ip(),
    .by = c.asked_by()};
}

std::string_view name_of(import_step::action x) {
  constexpr std::string_view names[] = {"add", "replace", "keep", "skip", "refuse"};
  return names[static_cast<std::size_t>(x)];
}

/// The plan of an import, or its result.
struct import_report {
  std::vector<import_step> steps;
  std::vector<std::string> notes;
  /// The errors of steps that were tried, by their index.
  std::map<std::size_t, std::string> failures{};

  /// Changes with each action, and with each version that would be replaced.
  std::string digest() const {
    std::string text;
    for (auto& x : steps)
      text.append(name_of(x.what))
        .append(x.what == import_step::action::replace ? x.replaced_md5 : "")
        .append(" ");
    return hex_md5(text);
  }

  std::string json() const {
    json_writer out;
    out.begin_object().field("digest", digest()).key("steps").begin_array();
    for (std::size_t i = 0; i < steps.size(); ++i) {
      auto& x = steps[i];
      auto failure = failures.find(i);
      bool has_failed = failure != failures.end();
      auto reason = has_failed ? failure->second : x.reason;
      make_valid_utf8(reason);
      out.begin_object()
        .field("kind", x.kind)
        .field("name", x.name)
        .field("of", x.of)
        .field("action", has_failed ? "fail" : name_of(x.what))
        .field("reason", reason)
        .end_object();
    }
    out.end_array().key("notes").begin_array();
    for (auto text : notes) {
      make_valid_utf8(text);
      out.string(text);
    }
    return out.end_array().end_object().take();
  }
};

/// The audit log only has the call, and the history has the configurations.
void log_new_rights(const import_step& x, const std::string& by) {
  if (x.kind == "user" || x.kind == "role" || x.kind == "permission")
    logs::auth.info("access-imported {} {}{}{}, by {}", x.kind, with_visible_characters(x.name),
                    x.of.empty() ? "" : " of ", with_visible_characters(x.of), by);
}

void carry_out(http_call& c, import_report report, transfer_memory memory) {
  std::vector<replicated::command> changes;
  std::vector<std::size_t> step_of_change;
  for (std::size_t i = 0; i < report.steps.size(); ++i)
    for (auto& x : std::exchange(report.steps[i].changes, {})) {
      changes.push_back(std::move(x));
      step_of_change.push_back(i);
    }
  auto at_end = [answer = c.later(report_or_error), by = c.asked_by(), report = std::move(report),
                 places = std::move(step_of_change),
                 memory = std::move(memory)](const std::vector<outcome>& results) mutable {
    for (std::size_t i = 0; i < results.size(); ++i)
      if (!results[i].ok())
        report.failures.try_emplace(places[i], results[i].text);
    for (std::size_t i = 0; i < report.steps.size(); ++i)
      if (report.steps[i].what == import_step::action::add && !report.failures.contains(i))
        log_new_rights(report.steps[i], by);
    *memory = {}; // before the caller can send its next part
    complete(answer, {ec::none, report.json()});
  };
  send_series(c.env.context, c.asked_by(), std::move(changes), std::move(at_end));
}

std::optional<reply> import_call(http_call& c) {
  bool is_preview = strict_flag(c, "preview");
  auto terms = terms_of(c);
  auto set = read_import(c);
  std::size_t bytes = 0;
  for (auto& [key, x] : set.configs)
    bytes += x.content.size();
  auto memory = reserve_transfer(
    c, set.configs.size() + set.users.size() + set.permissions.size() + set.namespaces.size(),
    bytes);
  import_report report{{}, std::exchange(set.notes, {})};
  report.steps = plan_import(c.context(), std::move(set), terms);
  if (is_preview) {
    c.audit = audited::refusals;
    return json_reply(report.json());
  }
  if (auto seen = c.optional("digest"); !seen.empty() && seen != report.digest())
    return own_error(409, "somebody has changed the data since the preview");
  carry_out(c, std::move(report), std::move(memory));
  return std::nullopt;
}

} // namespace

std::vector<api_call> import_calls() {
  constexpr call_details more{.config = all_in_namespace,
                              .parameters = "preview, overwrite, digest"};
  // `plan_import` checks the permission for each step.
  return {{http_method::post, "/nacre/admin/import", main_api, import_call, api_style::own,
           needs_login(reveals::permitted), cost::transfer,
           "Imports namespaces, configurations and users", more}};
}

} // namespace nacre
