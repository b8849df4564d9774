#include "http/api/configs/config_call.hpp"

#include <algorithm>
#include <set>

#include "actors/changes/change_series.hpp"
#include "actors/configs/checked_publish.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/configs/review_call.hpp"
#include "http/api/spring_parameters.hpp"
#include "protocol/ai/resource.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/phrases.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

std::string_view either(const http_call& c, std::string_view a, std::string_view b) {
  auto x = c.params.find(a);
  return x ? *x : c.params.find(b).value_or("");
}

bool allows_config(const node_context& node, const std::optional<known_caller>& caller,
                   const config_key& key, access_action action) {
  if (!caller || caller->is_admin) // without a caller, the call needs no login
    return true;
  auto* user = node.access.table.find(caller->identity());
  return is_allowed(user, {needs_config, action, key.namespace_id, key.group, key.data_id});
}

[[noreturn]] void refuse_names(std::string_view complaint) {
  auto refused = param_check_error(complaint);
  refused.more_headers = "Cache-Control: no-cache,no-store\r\n";
  throw refusal{std::move(refused)};
}

} // namespace

config_key named_config(const http_call& c) {
  return {normal_namespace(either(c, "namespaceId", "tenant")),
          std::string(either(c, "group", "groupName")),
          std::string(c.params.find("dataId").value_or(""))};
}

config_key all_in_namespace(const http_call& c) { return {named_config(c).namespace_id, {}, {}}; }

config_key all_in_target(const http_call& c) {
  auto target = c.first_of({"targetNamespaceId", "namespace", "namespaceId", "tenant"}, "");
  return {normal_namespace(target), {}, {}};
}

void check_names_of(const http_call& c, const config_key& x) {
  if (auto complaint = check_config_names(x.namespace_id, x.group, x.data_id, c.context().checks))
    refuse_names(*complaint);
}

void refuse_missing(const http_call& c, std::string_view parameter) {
  c.refuse(result_code::parameter_missing,
           "Required request parameter '" + std::string(parameter) + "' is not present");
}

config_key required_config(const http_call& c) {
  auto require = [&](std::string_view name, std::string_view other = {}) {
    if (!c.params.find(name) && !c.params.find(other))
      refuse_missing(c, name);
  };
  require("dataId");
  require("group", "groupName");
  auto key = named_config(c);
  check_names_of(c, key);
  if (auto complaint = check_config_key(key))
    refuse_value(c, *complaint);
  return key;
}

bool may_access(const http_call& c, const config_key& key, access_action action) {
  return allows_config(c.context(), c.caller, key, action);
}

bool lacks_ai_permission(const http_call& c, const config_key& key, access_action action) {
  return ai::is_resource_group(key.group) && !may_access(c, key, action);
}

bool may_read_all_resources(const http_call& c, const std::string& namespace_id) {
  auto may_read = [&](std::string group) {
    return may_access(c, {namespace_id, std::move(group), {}}, access_action::read);
  };
  return std::ranges::all_of(ai::resource_kinds, [&](auto& x) {
    return may_read(ai::resource_name::group_of(x.kind))
           && may_read(ai::resource_name::versions_group_of(x.kind));
  });
}

void require_ai_permission(const http_call& c, const config_key& key) {
  if (lacks_ai_permission(c, key, access_action::write))
    c.refuse(result_code::access_denied,
             std::string(phrases::no_permission) + " The group " + key.group
               + " also needs a permission for ai/NAME",
             403);
}

std::function<bool(const config_key&)> read_permission(const http_call& c) {
  return [node = c.env.context, caller = c.caller](const config_key& key) {
    return allows_config(*node, caller, key, access_action::read);
  };
}

std::vector<config_entry_ptr> entries_with_ids(const http_call& c, std::string_view ids,
                                               access_action action) {
  std::set<std::uint64_t> wanted;
  for (auto id : split(ids, ',')) {
    if (is_blank(id))
      continue;
    auto number = parse_int64(trim(id));
    if (!number)
      c.refuse_number(id);
    wanted.insert(static_cast<std::uint64_t>(*number));
  }
  auto found = c.context().configs.table.select([&](auto& x) { return wanted.contains(x.id); });
  sort_by_creation(found);
  if (action == access_action::write)
    for (auto& entry : found)
      require_ai_permission(c, entry->key);
  std::erase_if(found, [&](auto& entry) { return !may_access(c, entry->key, action); });
  return found;
}

std::vector<config_entry_ptr> entries_of_namespace(const http_call& c, std::string_view ids,
                                                   access_action action) {
  auto found = entries_with_ids(c, ids, action);
  if (auto named = either(c, "namespaceId", "tenant"); !named.empty())
    std::erase_if(found, [wanted = normal_namespace(named)](auto& entry) {
      return entry->key.namespace_id != wanted;
    });
  return found;
}

// A poll keeps the client's tag. No tag of a version is as long as this.
http_config_reader::http_config_reader(const http_call& c)
  : ip(c.source_ip()),
    who{.ip = ip, .tag = c.request.client_tag.substr(0, 64), .wanted_tag = c.optional("tag")} {}

// --- answers ---

void write_or_null(json_writer& out, std::string_view name, std::string_view text) {
  if (text.empty())
    out.null_field(name);
  else
    out.field(name, text);
}

void write_key(json_writer& out, const config_key& key, bool is_v3) {
  bool is_hidden = !is_v3 && key.namespace_id == default_namespace;
  out.field("dataId", key.data_id)
    .field(is_v3 ? "groupName" : "group", key.group)
    .field(is_v3 ? "namespaceId" : "tenant", is_hidden ? "" : key.namespace_id);
}

void write_config(json_writer& out, const http_call& c, const config_entry& entry,
                  const config_version& version) {
  out.field("id", std::to_string(entry.id));
  write_key(out, entry.key, c.row->is_v3());
  out.field("appName", version.detail("appName"))
    .field("type", version.type())
    .field("md5", version.md5);
}

std::string content_of(const http_call& c, const config_version& version) {
  auto text = *required_content(c.context(), version);
  make_valid_utf8(text); // earlier releases stored other encodings too
  return text;
}

reply message_reply(int code, std::string_view message, std::string_view data_json) {
  json_writer out;
  out.begin_object().field("code", code);
  write_or_null(out, "message", message);
  out.key("data").raw(data_json).end_object();
  return json_reply(out.take());
}

reply message_reply(dialect how, const outcome& result, std::string_view message,
                    std::string_view json) {
  if (!result.ok())
    return done_reply(how, result);
  return how == dialect::result ? result_reply(json) : message_reply(200, message, json);
}

// --- changes ---

void send_change(const http_call& c, configs::change x, ticket_ptr answer) {
  c.change(replicated::change_config{std::move(x)}, std::move(answer));
}

change_renderer with_warning(std::shared_ptr<const std::string> text, change_renderer render) {
  return [text = std::move(text), render = std::move(render)](const outcome& result) {
    auto answer = render(result);
    if (result.ok() && !text->empty())
      answer.more_headers.append("Nacre-Warning: ").append(*text).append("\r\n");
    return answer;
  };
}

reply change_number_reply(const outcome& result) {
  if (!result.ok())
    return review_error(result);
  return json_reply("{\"change\":" + (result.text.empty() ? "null" : result.text) + '}');
}

void send_publish(const http_call& c, replicated::command x, change_renderer render) {
  // Nacos' calls must not refuse a parameter that Nacos ignores.
  bool is_own = c.row->style == api_style::own;
  bool is_forced = is_own ? read_flag(c, "force") : equals_ignore_case(c.optional("force"), "true");
  auto warning = std::make_shared<std::string>();
  auto change = c.proposal_of(std::move(x), c.later(with_warning(warning, std::move(render))));
  change.names_versions = is_own;
  send_checked(c.env,
               {std::move(change), c.request.remote_ip, is_forced, std::move(warning), !is_own});
}

void send_removal(const http_call& c, configs::remove x, ticket_ptr answer) {
  auto expected = c.request.cas_md5;
  if (expected.empty())
    return send_change(c, std::move(x), std::move(answer));
  auto md5 = md5_of_version(c.context().configs.table.find(x.key).get(), x.gray);
  if (!md5.empty() && md5 != expected)
    return complete(answer, {ec::config_conflict, phrases::config_changed});
  // Only this kind of log entry has a condition for removals, and only for formal versions.
  if (!x.gray.empty())
    return send_change(c, std::move(x), std::move(answer));
  replicated::change_release removal;
  removal.reads.push_back({x.key, std::move(md5)});
  removal.configs.emplace_back(std::move(x));
  c.change(std::move(removal), std::move(answer));
}

std::string author_of(const http_call& c) {
  if (c.caller)
    return c.caller->name;
  return shortened(either(c, "src_user", "srcUser"), author_bytes_max);
}

void take_message(const http_call& c, config_details& details) {
  details.erase(message_detail);
  if (auto text = trim(c.params.find_bytes("message").value_or("")); !text.empty())
    details[message_detail] = text;
}

std::string_view expected_md5_of(const http_call& c) {
  return c.optional("casMd5", c.request.cas_md5);
}

configs::publish_fields proposed_version(const http_call& c) {
  auto bytes = [&](std::string_view name) {
    return std::string(c.params.find_bytes(name).value_or(""));
  };
  configs::publish_fields x{.key = named_config(c),
                            .content = bytes("content"),
                            .expected_md5 = std::string(expected_md5_of(c)),
                            .encrypted_key = bytes("encryptedDataKey")};
  for (const auto* name : detail_names)
    if (auto value = c.params.find_bytes(name))
      x.details[name] = *value;
  return x;
}

config_key required_own_config(const http_call& c) {
  auto key = named_config(c);
  auto wrong = check_config_names(key.namespace_id, key.group, key.data_id, {.enabled = false});
  if (auto complaint = wrong ? wrong : check_config_key(key))
    refuse_parameter(*complaint);
  return key;
}

configs::publish proposed_publish(const http_call& c, configs::publish_fields x) {
  // Ignoring these would give a version for some clients to all of them.
  if (!c.first_of({"grayName", "grayRuleExp", "grayMatchRuleExp"}, "").empty())
    refuse_parameter("this call selects clients with the parameter betaIps or tag, and not by "
                     "grayName or their labels");
  if (!c.request.beta_ips.empty() && c.request.beta_ips != c.optional("betaIps"))
    refuse_parameter("this call needs betaIps as a parameter, not as a header");
  x.beta_ips = c.optional("betaIps");
  x.tag = c.optional("tag");
  return required_own_publish(c, std::move(x));
}

configs::remove removal_of_caller(const http_call& c, config_key key, std::string_view gray) {
  return configs::make_removal(std::move(key), gray, author_of(c), c.source_ip());
}

std::expected<configs::publish, configs::rejected_publish>
publish_of_caller(const http_call& c, configs::publish_fields x) {
  x.user = author_of(c);
  x.ip = c.source_ip();
  return make_publish(std::move(x), c.context().checks);
}

configs::publish required_publish(const http_call& c, configs::publish_fields x) {
  auto made = publish_of_caller(c, std::move(x));
  if (!made) {
    if (made.error().why == configs::rejected_publish::reason::name)
      refuse_names(made.error().detail);
    refuse_value(c, made.error().detail);
  }
  return *std::move(made);
}

configs::publish required_own_publish(const http_call& c, configs::publish_fields x) {
  auto made = publish_of_caller(c, std::move(x));
  if (!made)
    throw refusal{own_error(400, made.error().detail)};
  return *std::move(made);
}

void refuse_unreviewed(const http_call& c, const std::vector<configs::change>& changes) {
  auto by = c.asked_by();
  for (auto& x : changes)
    if (auto why = refusal_of(c.context(), x, by))
      throw refusal{done_reply(c.speaks, {ec::review_refused, std::move(*why)})};
}

void send_changes(http_call& c, std::vector<configs::change> changes,
                  std::function<void(const std::vector<outcome>&)> at_end, bool stops_at_conflict,
                  std::vector<std::string> if_versions) {
  refuse_unreviewed(c, changes);
  std::vector<replicated::command> commands;
  commands.reserve(changes.size());
  for (auto& x : changes)
    commands.emplace_back(replicated::change_config{std::move(x)});
  send_series(c.env.context, c.asked_by(), std::move(commands), std::move(at_end),
              stops_at_conflict, std::move(if_versions));
}

} // namespace nacre
