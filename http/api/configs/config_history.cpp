// The history of configurations (Nacos `HistoryController`).
#include <set>

#include "actors/configs/checked_publish.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/configs/config_call.hpp"
#include "http/api/pages.hpp"
#include "http/api/spring_parameters.hpp"
#include "http/server/http_date.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::int32_t history_page_max = 500;

/// As Nacos shows it: the old version of an update or a removal, and the new one of a creation.
const config_version& shown_version(const config_event& x) {
  return x.what == config_event::kind::created ? x.after : x.before;
}

/// `I`, `U` or `D`, padded like the column of Nacos' database.
std::string operation_of(const config_event& x, bool padded) {
  std::string text(1, "IUD"[static_cast<int>(x.what)]);
  text.resize(padded ? 10 : 1, ' ');
  return text;
}

/// The details of a version, as JSON text.
std::string more_text(const config_version& x) {
  constexpr std::pair<std::string_view, std::string_view> names[] = {
    {"config_tags", "config_tags"},
    {"desc", "c_desc"},
    {"use", "c_use"},
    {"effect", "effect"},
    {"schema", "c_schema"},
    {rule_detail, "grayRule"},
    {priority_detail, "grayPriority"}};
  json_writer out;
  out.begin_object().field("type", x.type());
  for (auto& [name, shown] : names)
    if (auto text = x.detail(name); !text.empty())
      out.field(shown, text);
  if (!x.user.empty())
    out.field("src_user", x.user);
  return out.end_object().take();
}

/// The fields of a change without its contents.
void write_event(json_writer& out, const http_call& c, const config_event& x) {
  auto& version = shown_version(x);
  bool is_v3 = c.row->is_v3();
  out.field("id", std::to_string(x.number));
  write_key(out, x.key, is_v3);
  out.field("appName", version.detail("appName")).field("srcIp", x.ip);
  write_or_null(out, "srcUser", x.user);
  if (auto approver = x.after.detail(approver_detail); !approver.empty())
    out.field("approvedBy", approver);
  out.field("opType", operation_of(x, true))
    .field("publishType", x.gray.empty() ? "formal" : "gray")
    .field("grayName", x.gray)
    .field("extInfo", more_text(version));
  write_or_null(out, "message", x.after.detail(message_detail));
  if (auto how = x.after.detail(rollout_end_detail); !how.empty())
    out.field("rolloutId", x.before.number).field("rolloutEnd", how);
  if (is_v3)
    out.field("createTime", x.at_ms).field("modifyTime", x.at_ms);
  else
    out.field("lastId", -1)
      .field("createdTime", iso_time(x.at_ms))
      .field("lastModifiedTime", iso_time(x.at_ms));
}

std::optional<reply> list_history(http_call& c) {
  auto key = required_config(c);
  // Not c.number, because v1 refuses invalid numbers here.
  page_number page{std::max(c.form_int_or("pageNo", 1), 1),
                   std::clamp(c.form_int_or("pageSize", 100), 1, history_page_max)};
  auto size = static_cast<std::size_t>(page.size);
  auto offset = (static_cast<std::size_t>(page.number) - 1) * size;
  auto found = visible_history(c.context()).history(key, offset, size);
  json_writer out;
  out.begin_object()
    .field("totalCount", found.total)
    .field("pageNumber", page.number)
    .field("pagesAvailable", (found.total + size - 1) / size)
    .key("pageItems")
    .begin_array();
  for (auto& x : found.events) {
    out.begin_object();
    write_event(out, c, x);
    out.end_object();
  }
  out.end_array().end_object();
  return c.value(out);
}

/// The change with this id. Refuses the request if it belongs to another configuration.
std::optional<config_event> find_event(http_call& c, std::string_view parameter) {
  auto key = required_config(c);
  auto text = required_text(c, parameter);
  auto number = parse_int64(trim(text));
  if (!number || *number < 0)
    c.refuse_number(text);
  auto x = visible_history(c.context()).event(static_cast<std::uint64_t>(*number));
  if (x && x->key != key)
    c.refuse(result_code::access_denied, "Please check dataId, group or namespaceId.", 403);
  return x;
}

/// Nacos answers without data if there is no such change, and v3 with an error.
reply no_event(const http_call& c) {
  if (c.row->is_v3())
    c.refuse(result_code::parameter_validate_error, "there is no such change");
  return c.value(c.speaks == dialect::result ? "null" : "");
}

reply event_reply(http_call& c, const std::optional<config_event>& x) {
  if (!x)
    return no_event(c);
  auto& version = shown_version(*x);
  json_writer out;
  out.begin_object();
  write_event(out, c, *x);
  out.field("md5", version.md5)
    .field("content", content_of(c, version))
    .field("encryptedDataKey", version.encrypted_key)
    .end_object();
  return c.value(out);
}

std::optional<reply> get_event(http_call& c) { return event_reply(c, find_event(c, "nid")); }

/// The last change of the formal version, because scripts publish the answer to all clients. In
/// spite of the name of the path, Nacos expects the id of the configuration, not that of a change.
std::optional<reply> get_previous(http_call& c) {
  auto key = required_config(c);
  auto entry = c.context().configs.table.find(key);
  if (!entry || std::to_string(entry->id) != trim(required_text(c, "id")))
    return no_event(c);
  visible_history all(c.context());
  // Usually, it is the newest one.
  for (std::size_t offset = 0, size = 1;; offset += std::exchange(size, history_page_max)) {
    auto page = all.history(key, offset, size);
    for (auto& x : page.events)
      if (x.gray.empty())
        return event_reply(c, x);
    if (offset + size >= page.total)
      return no_event(c);
  }
}

/// In v1, one path serves both calls.
std::optional<reply> get_history_v1(http_call& c) {
  return c.params.find("nid") ? get_event(c) : list_history(c);
}

/// The old and the new version side by side.
std::optional<reply> compare_versions(http_call& c) {
  auto x = find_event(c, "nid");
  if (!x)
    return no_event(c);
  json_writer out;
  out.begin_object().field("id", x->number).field("lastId", -1);
  write_key(out, x->key, false); // in Nacos, v3 has the names of v1 here
  out.field("appName", shown_version(*x).detail("appName"))
    .field("opType", operation_of(*x, false))
    .field("publishType", x->gray.empty() ? "formal" : "gray")
    .field("grayName", x->gray)
    .field("srcIp", x->ip)
    .field("srcUser", x->user)
    .field("createdTime", iso_time(x->at_ms))
    .field("lastModifiedTime", iso_time(x->at_ms));
  auto write = [&](const std::string& start, const std::string& more,
                   const config_version& version) {
    out.field(start + "Content", version ? content_of(c, version) : "")
      .field(start + "Md5", version.md5)
      .field(start + "EncryptedDataKey", version.encrypted_key)
      .field(more, version ? more_text(version) : "");
    if (c.wants_version())
      out.field(start + "AppName", version.detail("appName"));
  };
  write_or_null(out, "message", x->after.detail(message_detail));
  write("original", "originalExtInfo", x->before);
  write("updated", "updateExtInfo", x->after);
  out.end_object();
  return c.value(out);
}

/// The change that a rollback or a restore names.
config_event required_change(http_call& c) {
  auto x = find_event(c, "nid");
  if (!x)
    throw refusal{own_error(404, "there is no such change")};
  if (x->gray == rollout_name)
    refuse_parameter(no_rollback_of_rollouts);
  return std::move(*x);
}

change_renderer restored_reply(const http_call& c) {
  if (!c.if_version().empty())
    return change_number_reply;
  return [](const outcome& result) {
    return result.ok() ? json_reply("true") : report_or_error(result);
  };
}

/// The publish of the version from before or after the change `x`.
configs::publish publish_of(const http_call& c, const config_event& x,
                            const config_version& version) {
  auto content = read_content(c.context(), version);
  if (!content)
    throw refusal{own_error(503, "the content is no longer in the history")};
  configs::publish_fields again{.key = x.key,
                                .content = *content,
                                .expected_md5 = std::string(c.request.cas_md5),
                                .encrypted_key = version.encrypted_key,
                                .details = x.gray.empty() ? with_all_details(version.details)
                                                          : version.details,
                                .is_stored = true};
  for (const auto* name : detail_names) // those that the change has added to a gray version
    if (x.after.details.contains(name))
      again.details.try_emplace(name);
  take_message(c, again.details);
  if (auto rule = version.detail(rule_detail); !rule.empty()) {
    again.labelled = labelled_clients{x.gray, std::string(rule), priority_of(version)};
  } else if (x.gray == beta_name) {
    auto entry = c.context().configs.table.find(x.key);
    auto* beta = entry ? entry->gray(beta_name) : nullptr;
    // With the same content and details, the change was about the clients.
    bool has_other_details =
      c.request.beta_ips.empty() && std::ranges::any_of(detail_names, [&](auto* name) {
        return x.before.detail(name) != x.after.detail(name);
      });
    bool keeps_clients = beta && (x.before.md5 != x.after.md5 || has_other_details);
    again.beta_ips = c.optional("betaIps", keeps_clients ? beta->clients : c.request.beta_ips);
    if (again.beta_ips.empty())
      refuse_parameter("the history lacks the clients of beta versions: add a header betaIps");
  } else if (!x.gray.empty()) {
    again.tag = x.gray.substr(tag_prefix.size());
  }
  return required_own_publish(c, std::move(again));
}

std::optional<reply> publish_again(http_call& c, const config_event& x,
                                   const config_version& version) {
  auto change = publish_of(c, x, version);
  auto rollout = effect_on_rollout(change, c.context().configs.table.find(x.key).get(), true);
  auto warning = std::make_shared<std::string>(std::move(rollout.warning));
  rollout.mark(change);
  return c.change(replicated::change_config{std::move(change)},
                  c.later(with_warning(std::move(warning), restored_reply(c))));
}

/// Restores the content from before a change.
std::optional<reply> roll_back(http_call& c) {
  auto x = required_change(c);
  if (x.before)
    return publish_again(c, x, x.before);
  send_removal(c, removal_of_caller(c, x.key, x.gray), c.later(restored_reply(c)));
  return std::nullopt;
}

/// Restores the content and the details that a change stored.
std::optional<reply> restore(http_call& c) {
  auto x = required_change(c);
  if (!x.after)
    return report_or_error({ec::illegal_value, "change " + std::to_string(x.number) + " removed "
                                                 + x.key.data_id
                                                 + ", so there is nothing to restore from it. "
                                                   "Restore an earlier change"});
  return publish_again(c, x, x.after);
}

/// Takes back all events of one command. They have consecutive numbers, and the same time.
std::optional<reply> undo_change(http_call& c) {
  if (c.if_version().empty())
    refuse_parameter("this needs ifVersion: the header Nacre-Version of the change");
  auto last = find_event(c, "change");
  if (!last)
    return own_error(404, "there is no such change");
  replicated::change_release back;
  std::set<std::string> versions;
  visible_history all(c.context());
  for (auto x = last;
       x && x->key == last->key && x->at_ms == last->at_ms && versions.insert(x->gray).second;
       x = all.event(x->number - 1))
    if (x->gray == rollout_name)
      continue;
    else if (x->before)
      back.configs.emplace_back(publish_of(c, *x, x->before));
    else // first, because removing the formal version removes the gray ones too
      back.configs.emplace(back.configs.begin(), removal_of_caller(c, x->key, x->gray));
  if (back.configs.empty())
    refuse_parameter(no_rollback_of_rollouts);
  if (auto entry = c.context().configs.table.find(last->key);
      entry && entry->grays.size() >= configs::grays_max && !last->gray.empty()
      && !entry->gray(last->gray))
    return conflict_reply("the configuration has no room for another gray version");
  return c.change(std::move(back), c.later(change_number_reply));
}

/// The configurations of a namespace, without contents.
std::optional<reply> list_names(http_call& c) {
  json_writer out;
  out.begin_array();
  for (auto& entry : c.context().configs.table.all(named_config(c).namespace_id)) {
    if (!entry->formal || lacks_ai_permission(c, entry->key, access_action::read))
      continue;
    out.begin_object();
    write_config(out, c, *entry, entry->formal);
    out.field(c.row->is_v3() ? "modifyTime" : "lastModified", entry->formal.modified_ms)
      .end_object();
  }
  out.end_array();
  return c.value(out);
}

} // namespace

std::vector<api_call> config_history_calls() {
  using enum http_method;
  using enum api_style;
  constexpr auto one = uncached(named_config);
  constexpr auto all = uncached(all_in_namespace);
  constexpr call_details change{.config = named_config, .is_confirmed = true};
  constexpr auto list = "Lists changes of a configuration";
  constexpr auto show = "Shows a change of a configuration";
  constexpr auto compare = "Shows the versions before and after a change";
  constexpr auto last = "Shows the last change of a configuration";
  constexpr auto names = "Lists the configurations of a namespace without their contents";
  return {
    {get, "/v1/cs/history", main_api, get_history_v1, v1, needs_config, cost::scan,
     "Lists changes of a configuration, or shows the one with the id `nid`", one},
    {get, "/v2/cs/history/list", main_api, list_history, result, needs_config, cost::scan, list,
     one},
    {get, "/v3/admin/cs/history/list", admin_api, list_history, result, needs_config, cost::scan,
     list, one},
    {get, "/v3/console/cs/history/list", console_api, list_history, result, needs_config,
     cost::scan, list, one},

    {get, "/v2/cs/history", main_api, get_event, result, needs_config, cost::scan, show, one},
    {get, "/v3/admin/cs/history", admin_api, get_event, result, needs_config, cost::scan, show,
     one},
    {get, "/v3/console/cs/history", console_api, get_event, result, needs_config, cost::scan, show,
     one},

    {get, "/v2/cs/history/detail", main_api, compare_versions, result, needs_config, cost::scan,
     compare, one},
    {get, "/v3/admin/cs/history/detail", admin_api, compare_versions, result, needs_config,
     cost::scan, compare, one},
    {get, "/v3/console/cs/history/diff", console_api, compare_versions, result, needs_config,
     cost::scan, compare, one},

    {get, "/v1/cs/history/previous", main_api, get_previous, v1, needs_config, cost::scan, last,
     one},
    {get, "/v2/cs/history/previous", main_api, get_previous, result, needs_config, cost::scan, last,
     one},
    {get, "/v3/admin/cs/history/previous", admin_api, get_previous, result, needs_config,
     cost::scan, last, one},
    {get, "/v3/console/cs/history/previous", console_api, get_previous, result, needs_config,
     cost::scan, last, one},

    {get, "/v1/cs/history/configs", main_api, list_names, v1, needs_config, cost::scan, names, all},
    {get, "/v2/cs/history/configs", main_api, list_names, result, needs_config, cost::scan, names,
     all},
    {get, "/v3/admin/cs/history/configs", admin_api, list_names, result, needs_config, cost::scan,
     names, all},
    {get, "/v3/console/cs/history/configs", console_api, list_names, result, needs_config,
     cost::scan, names, all},

    {post, "/nacre/admin/configs/restore", main_api, restore, own, needs_config, cost::batch,
     "Restores the content and the details that a change stored", change},
    {post, "/nacre/admin/configs/rollback", main_api, roll_back, own, needs_config, cost::batch,
     "Restores the content and the details from before a change", change},
    {post, "/nacre/admin/configs/undo", main_api, undo_change, own, needs_config, cost::batch,
     "Takes back all that one change did, unless there has been another one", change},
  };
}

} // namespace nacre
