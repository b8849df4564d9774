#include "http/api/configs/import_call.hpp"

#include "actors/changes/change_series.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/configs/config_transfer.hpp"
#include "http/api/configs/record_import.hpp"
#include "http/server/check_access.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::size_t import_plan_bytes_max = 96 * 1024 * 1024;

transfer_memory reserve_plan(const http_call& c, const import_set& set) {
  auto bytes = bytes_of_plan(set);
  if (bytes > import_plan_bytes_max)
    refuse_parameter("the import has too many items or too long names for one request"
                     + std::string(uploaded_file(c) ? use_the_command : ". Split it"));
  for (auto& [key, x] : set.configs)
    bytes += x.content.size();
  return reserve_transfer(c, 0, bytes);
}

std::string_view name_of(import_step::action x) {
  constexpr std::string_view names[] = {"add",    "replace", "keep",  "skip",
                                        "refuse", "fail",    "remove"};
  return names[static_cast<std::size_t>(x)];
}

/// The plan of an import, or its result.
struct import_report {
  std::vector<import_step> steps;
  std::vector<std::string> notes;
  /// Whether other machines can read what is imported without a login.
  bool is_open = false;
  std::string digest{};

  /// Changes with each action, and with each version that would be replaced.
  std::string digest_of_steps() const {
    std::string text;
    for (auto& x : steps)
      text.append(name_of(x.what)).append(x.changes.empty() ? "" : x.replaced_version).append(" ");
    return hex_md5(text);
  }

  std::string json() const {
    json_writer out;
    out.begin_object().field("digest", digest).field("open", is_open).key("steps").begin_array();
    for (auto& x : steps) {
      auto reason = x.reason;
      make_valid_utf8(reason);
      out.begin_object()
        .field("kind", x.kind)
        .field("name", x.name)
        .field("of", x.of)
        .field("action", name_of(x.what))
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

void carry_out(http_call& c, import_report report, transfer_memory memory) {
  std::vector<replicated::command> changes;
  std::vector<std::size_t> step_of_change;
  std::vector<std::string> versions;
  bool has_condition = !c.if_version().empty();
  for (std::size_t i = 0; i < report.steps.size(); ++i)
    for (auto& x : std::exchange(report.steps[i].changes, {})) {
      changes.push_back(std::move(x));
      step_of_change.push_back(i);
      versions.push_back(has_condition ? report.steps[i].replaced_version : "");
    }
  auto origin = take_over_audit(c);
  auto at_end = [answer = c.later(report_or_error), node = c.env.context,
                 origin = std::move(origin), report = std::move(report),
                 places = std::move(step_of_change),
                 memory = std::move(memory)](const std::vector<outcome>& results) mutable {
    for (std::size_t i = 0; i < results.size(); ++i)
      if (auto& x = report.steps[places[i]];
          !results[i].ok() && x.what != import_step::action::fail) {
        x.what = import_step::action::fail;
        x.reason = results[i].text;
      }
    record_import(*node, origin, report.steps);
    *memory = {}; // before the caller can send its next part
    complete(answer, {ec::none, report.json()});
  };
  send_series(c.env.context, c.asked_by(), std::move(changes), std::move(at_end), false,
              std::move(versions));
}

} // namespace

import_terms terms_of(http_call& c) {
  auto& access = c.context().access.table;
  // Users need an administrator even if this call needs no login.
  if (auto* user = c.caller ? nullptr : sender_of(c, login_of(c, *c.row), login_result::none).user;
      user && user->is_admin)
    c.caller = {user->name, true, user == &local_administrator(), user->outside_identity};
  bool is_admin = c.caller && c.caller->is_admin;
  return {
    .overwrites = strict_flag(c, "overwrite"),
    .is_forced = strict_flag(c, "force"),
    .may_add_namespaces = is_admin || !access.is_enabled(),
    .may_add_users = is_admin,
    .may_write = [&c](const config_key& key) { return may_access(c, key, access_action::write); },
    .may_read = read_permission(c),
    .user = c.caller ? c.caller->name : "",
    .ip = c.source_ip(),
    .by = c.asked_by()};
}

std::optional<reply>
answer_import(http_call& c, import_set set,
              const std::function<std::vector<import_step>(import_set)>& plan) {
  bool is_preview = strict_flag(c, "preview");
  auto memory = reserve_plan(c, set);
  auto& access = c.context().options.access;
  import_report report{{}, std::exchange(set.notes, {}), !access.enabled && !access.is_unset};
  report.steps = plan(std::move(set));
  report.digest = report.digest_of_steps();
  if (is_preview) {
    c.audit = audited::refusals;
    return json_reply(report.json());
  }
  if (auto seen = c.first_of({"ifVersion", "digest"}, ""); !seen.empty() && seen != report.digest)
    return conflict_reply("somebody has changed the data since the preview");
  carry_out(c, std::move(report), std::move(memory));
  return std::nullopt;
}

} // namespace nacre
