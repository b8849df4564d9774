// Configurations: read, publish, delete and search, with their gray versions (Nacos
// `ConfigController`).
#include <algorithm>
#include <limits>

#include "actors/base/joined_tickets.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/configs/config_query.hpp"
#include "http/api/configs/config_search.hpp"
#include "http/api/configs/config_transfer.hpp"
#include "http/api/pages.hpp"
#include "http/api/spring_parameters.hpp"
#include "http/server/filters.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/text/text.hpp"
#include "protocol/wire/record_version.hpp"

namespace nacre {

namespace {

// --- reading ---

void write_details(json_writer& out, const http_call& c, const config_entry& entry,
                   const config_version& version) {
  out.field("createTime", entry.created_ms).field("modifyTime", version.modified_ms);
  write_or_null(out, "createUser", version.user);
  write_or_null(out, "createIp", version.ip);
  write_or_null(out, "desc", version.detail("desc"));
  write_or_null(out, "configTags", version.detail("config_tags"));
  if (!c.row->is_v3())
    for (auto name : {"use", "effect", "schema"})
      write_or_null(out, name, version.detail(name));
  if (!c.wants_version())
    return;
  auto gray =
    std::ranges::find(entry.grays, version.number, [](auto& x) { return x.version.number; });
  out.field("version", version_of(entry, gray == entry.grays.end() ? "" : gray->name));
}

void write_content(json_writer& out, const http_call& c, const config_version& version) {
  out.field("content", content_of(c, version)).field("encryptedDataKey", version.encrypted_key);
}

/// The formal version with all its fields. If there is none, v1 answers with an empty body.
std::optional<reply> show_config(http_call& c) {
  auto entry = c.context().configs.table.find(required_config(c));
  if (!entry || !entry->formal) {
    require_current_data(c);
    if (c.row->is_v3())
      c.refuse(result_code::resource_not_found, "Config not exist, please publish Config first.",
               404);
    return json_reply({});
  }
  json_writer out;
  out.begin_object();
  write_config(out, c, *entry, entry->formal);
  write_details(out, c, *entry, entry->formal);
  write_content(out, c, entry->formal);
  out.end_object();
  return c.value(out);
}

std::optional<reply> show_details(http_call& c) {
  auto entry = c.context().configs.table.find(required_config(c));
  if (!entry || !entry->formal)
    return c.value("null");
  json_writer out;
  out.begin_object().field("type", entry->formal.type());
  write_details(out, c, *entry, entry->formal);
  out.end_object();
  return c.value(out);
}

/// The rule of a gray version, as JSON text (Nacos `ConfigGrayPersistInfo`).
std::string gray_rule_text(const gray_version& x) {
  constexpr auto highest = std::numeric_limits<std::int32_t>::max();
  json_writer out;
  out.begin_object().field("version", has_several_conditions(x.rule()) ? "1.1.0" : "1.0.0");
  if (x.name == beta_name)
    out.field("type", "beta").field("expr", x.clients).field("priority", highest);
  else if (x.name == rollout_name)
    out.field("type", "rollout").field("expr", x.clients).field("priority", -highest - 1);
  else if (x.rule().empty())
    out.field("type", "tag").field("expr", x.tag()).field("priority", highest - 1);
  else
    out.field("type", "tagv2").field("expr", x.rule()).field("priority", priority_of(x.version));
  return out.end_object().take();
}

std::optional<reply> show_beta(http_call& c) {
  constexpr std::string_view message = "query beta ok";
  bool is_v3 = c.row->is_v3();
  auto entry = c.context().configs.table.find(required_config(c));
  auto* beta = entry ? entry->gray(beta_name) : nullptr;
  if (!beta && is_v3)
    c.refuse(result_code::resource_not_found, "there is no beta version", 404);
  if (!beta)
    return message_reply(c.speaks, {}, message, "null");
  json_writer out;
  out.begin_object();
  write_config(out, c, *entry, beta->version);
  if (is_v3)
    write_details(out, c, *entry, beta->version);
  write_content(out, c, beta->version);
  if (is_v3)
    out.field("grayName", beta->name).field("grayRule", gray_rule_text(*beta));
  else
    out.field("betaIps", beta->clients);
  out.end_object();
  return message_reply(c.speaks, {}, message, out.view());
}

/// The name of any gray version. An empty one would stand for the whole configuration.
std::string required_gray_name(const http_call& c) {
  auto name = c.optional("grayName");
  if (name.empty())
    refuse_missing(c, "grayName");
  return std::string(name);
}

std::optional<reply> show_gray(http_call& c) {
  auto entry = c.context().configs.table.find(required_config(c));
  auto name = required_gray_name(c);
  auto* gray = entry ? entry->gray(name) : nullptr;
  if (!gray)
    c.refuse(result_code::resource_not_found, "there is no such gray version", 404);
  json_writer out;
  out.begin_object();
  write_config(out, c, *entry, gray->version);
  write_details(out, c, *entry, gray->version);
  write_content(out, c, gray->version);
  out.field("grayName", gray->name).field("grayRule", gray_rule_text(*gray)).end_object();
  return c.value(out);
}

/// A page is built in memory.
constexpr std::uint64_t page_content_bytes_max = 32 * 1024 * 1024;

std::size_t rows_up_to(page_number page) {
  return static_cast<std::size_t>(page.number) * static_cast<std::size_t>(page.size);
}

/// One page with contents. As in Nacos, v2 answers without an envelope too.
std::optional<reply> search_contents(http_call& c) {
  auto page = required_page(c);
  auto found = find_configs(c, rows_up_to(page));
  std::uint64_t bytes = 0;
  for (auto& entry : page_of(found.first, page.number, page.size))
    bytes += entry->formal.bytes;
  if (bytes > page_content_bytes_max)
    refuse_value(c, "the contents on this page have more than "
                      + std::to_string(page_content_bytes_max) + " bytes, use a smaller pageSize");
  c.speaks = dialect::text;
  return page_reply(c, page, found.first, found.count, [&](json_writer& out, auto& entry) {
    out.begin_object();
    write_config(out, c, *entry, entry->formal);
    write_content(out, c, entry->formal);
    out.end_object();
  });
}

std::optional<reply> list_configs(http_call& c) {
  page_number page{std::max(c.number("pageNo", 1), 1),
                   std::clamp(c.number("pageSize", 100), 1, page_size_max)};
  auto found = find_configs(c, rows_up_to(page));
  return page_reply(c, page, found.first, found.count, [&](json_writer& out, auto& entry) {
    out.begin_object();
    write_config(out, c, *entry, entry->formal);
    out.field("createTime", entry->created_ms).field("modifyTime", entry->formal.modified_ms);
    write_or_null(out, "desc", entry->formal.detail("desc"));
    write_or_null(out, "configTags", entry->formal.detail("config_tags"));
    out.end_object();
  });
}

// --- changes ---

change_renderer true_or_error(const http_call& c) {
  return [how = c.speaks](const outcome& result) {
    if (how != dialect::result && result.code == ec::config_conflict) {
      auto refused = json_reply("false");
      refused.status = 500;
      return refused;
    }
    if (how != dialect::result && result.code == ec::illegal_value)
      return text_error(400, complaint_v1(result.text));
    return done_reply(how, result, "true");
  };
}

ticket_ptr later_true(const http_call& c) { return c.later(true_or_error(c)); }

/// The fields of a publish, except for those that select the clients.
configs::publish_fields sent_version(const http_call& c) {
  configs::publish_fields x{.key = required_config(c)};
  auto content = c.params.find_bytes("content");
  if (!content)
    refuse_missing(c, "content");
  x.content = *content;
  x.expected_md5 = c.request.cas_md5;
  x.encrypted_key = c.params.find_bytes("encryptedDataKey").value_or("");
  for (auto name : detail_names)
    if (auto value = c.params.find_bytes(name))
      x.details[name] = *value;
  if (auto tags = c.params.find_bytes("configTags"))
    x.details["config_tags"] = *tags;
  // SDKs use v1 and only send some details. They would otherwise erase what users have entered.
  if (c.speaks == dialect::result)
    for (auto name : {"type", "use", "effect", "schema"})
      x.details.try_emplace(name);
  if (c.speaks == dialect::result && !c.row->is_v3()) // since Nacos 3.1, it stays
    x.details.try_emplace("desc");
  take_message(c, x.details);
  return x;
}

std::optional<reply> publish_config(http_call& c) {
  auto x = sent_version(c);
  x.beta_ips = c.request.beta_ips;
  x.tag = c.optional("tag");
  send_publish(c, replicated::change_config{required_publish(c, std::move(x))}, true_or_error(c));
  return std::nullopt;
}

/// Publishes a version for clients with certain labels.
std::optional<reply> publish_gray(http_call& c) {
  auto x = sent_version(c);
  auto name = required_gray_name(c);
  auto rule = c.first_of({"grayMatchRuleExp", "grayRuleExp"}, "");
  if (rule.empty())
    refuse_missing(c, "grayRuleExp");
  if (c.first_of({"grayType"}, "tagv2") != "tagv2")
    refuse_value(c, "invalid grayType: it must be tagv2. For addresses and tags, publish with the "
                    "header betaIps or the parameter tag");
  auto syntax = c.first_of({"grayVersion"}, "1.1.0");
  if (syntax != "1.1.0" && (syntax != "1.0.0" || has_several_conditions(rule)))
    refuse_value(c, "invalid grayVersion: it must be 1.1.0, or 1.0.0 for one condition");
  x.labelled = labelled_clients{std::move(name), std::string(rule), c.number("grayPriority", 0)};
  send_publish(c, replicated::change_config{required_publish(c, std::move(x))}, true_or_error(c));
  return std::nullopt;
}

/// Changes the description and the tags. The one that the request lacks stays.
std::optional<reply> change_details(http_call& c) {
  configs::set_details x{required_config(c), {}, c.caller ? c.caller->name : ""};
  if (auto text = c.params.find_bytes("desc"))
    x.details["desc"] = *text;
  if (auto tags = c.params.find_bytes("configTags"))
    x.details["config_tags"] = *tags;
  for (auto& [name, value] : x.details)
    if (!is_valid_utf8(value))
      refuse_value(c, name + " is not UTF-8 text");
  if (auto complaint = check_config_details(x.key.group, x.details))
    refuse_value(c, *complaint);
  if (auto entry = c.context().configs.table.find(x.key); !entry || !entry->formal)
    c.refuse(result_code::resource_not_found, "the configuration does not exist", 404);
  send_change(c, std::move(x), later_true(c));
  return std::nullopt;
}

/// Removes the named configuration or one of its gray versions.
std::optional<reply> remove_config(http_call& c) {
  auto key = required_config(c);
  auto gray = gray_name(c.optional("tag"), c.context().configs.table.find(key).get());
  send_removal(c, removal_of_caller(c, std::move(key), gray), later_true(c));
  return std::nullopt;
}

std::optional<reply> remove_beta(http_call& c) {
  auto answer = c.later([how = c.speaks](const outcome& result) {
    return message_reply(how, result, "stop beta ok", "true");
  });
  send_removal(c, removal_of_caller(c, required_config(c), beta_name), std::move(answer));
  return std::nullopt;
}

std::optional<reply> remove_gray(http_call& c) {
  auto key = required_config(c);
  auto removal = removal_of_caller(c, std::move(key), required_gray_name(c));
  send_removal(c, std::move(removal), later_true(c));
  return std::nullopt;
}

std::optional<reply> remove_by_ids(http_call& c) {
  if (!c.if_version().empty())
    refuse_value(c, "ifVersion is for one configuration, and not for a list of ids");
  std::vector<configs::change> changes;
  for (auto& entry : entries_of_namespace(c, required_text(c, "ids"), access_action::write))
    changes.push_back(removal_of_caller(c, entry->key, {}));
  send_changes(c, std::move(changes),
               [answer = c.later_json("true")](const std::vector<outcome>& results) {
                 complete(answer, first_error(results));
               });
  return std::nullopt;
}

// --- v1: one path serves many calls ---

/// Whether a parameter selects another call than the plain one. All other values are ignored.
bool selects(const http_call& c, std::string_view key, std::string_view value = "true") {
  return equals_ignore_case(c.optional(key), value);
}

bool selects_export(const http_call& c) { return selects(c, "export") || selects(c, "exportV2"); }

bool selects_search(const http_call& c) {
  return selects(c, "search", "accurate") || selects(c, "search", "blur");
}

std::optional<reply> get_v1(http_call& c) {
  if (selects_export(c))
    return export_configs(c);
  if (selects_search(c)) {
    for (auto name : {"dataId", "group"})
      required_text(c, name);
    return search_contents(c);
  }
  if (selects(c, "beta"))
    return show_beta(c);
  return selects(c, "show", "all") ? show_config(c) : query_config(c);
}

call_cost cost_of_get_v1(const http_call& c) {
  if (selects_export(c))
    return cost::transfer;
  bool is_scan =
    c.params.find("search") || c.params.find("beta") || (c.params.find("show") && needs_disk(c));
  return is_scan ? cost::scan : cost::if_slow(cost::content);
}

call_cost cost_of_post_v1(const http_call& c) {
  return selects(c, "import") || selects(c, "clone") ? cost::transfer : cost::small;
}

call_cost cost_of_delete_v1(const http_call& c) {
  return selects(c, "delType", "ids") ? cost::batch : cost::small;
}

std::optional<reply> post_v1(http_call& c) {
  if (selects(c, "import"))
    return import_configs(c);
  return selects(c, "clone") ? clone_configs(c) : publish_config(c);
}

std::optional<reply> delete_v1(http_call& c) {
  if (selects(c, "delType", "ids")) {
    c.speaks = dialect::rest_result;
    return remove_by_ids(c);
  }
  return selects(c, "beta") ? remove_beta(c) : remove_config(c);
}

/// Calls with ids, archives or patterns can concern any configuration of the namespace.
config_key protected_v1(const http_call& c) {
  if (c.request.method == http_method::post && (selects(c, "import") || selects(c, "clone")))
    return all_in_target(c);
  bool is_about_many = c.request.method == http_method::del
                         ? selects(c, "delType", "ids")
                         : is_read(c.request.method) && (selects_export(c) || selects_search(c));
  return is_about_many ? all_in_namespace(c) : named_config(c);
}

std::vector<api_call> gray_version_calls() {
  using enum http_method;
  using enum api_style;
  constexpr auto one = uncached(named_config);
  constexpr auto beta = "Shows the beta version of a configuration";
  constexpr auto stop_beta = "Deletes the beta version of a configuration";
  constexpr auto gray = "Shows the gray version `grayName` of a configuration";
  constexpr auto start_gray = "Publishes a gray version for clients with certain labels";
  constexpr auto stop_gray = "Deletes the gray version `grayName` of a configuration";
  return {
    {get, "/v3/admin/cs/config/beta", admin_api, show_beta, result, needs_config, cost::scan, beta,
     one},
    {get, "/v3/console/cs/config/beta", console_api, show_beta, result, needs_config, cost::scan,
     beta, one},
    {del, "/v3/admin/cs/config/beta", admin_api, remove_beta, result, needs_config, cost::small,
     stop_beta, one},
    {del, "/v3/console/cs/config/beta", console_api, remove_beta, result, needs_config, cost::small,
     stop_beta, one},

    {get, "/v3/admin/cs/config/gray", admin_api, show_gray, result, needs_config, cost::scan, gray,
     one},
    {get, "/v3/console/cs/config/gray", console_api, show_gray, result, needs_config, cost::scan,
     gray, one},
    {post, "/v3/admin/cs/config/gray", admin_api, publish_gray, result, needs_config, cost::small,
     start_gray, one},
    {post, "/v3/console/cs/config/gray", console_api, publish_gray, result, needs_config,
     cost::small, start_gray, one},
    {del, "/v3/admin/cs/config/gray", admin_api, remove_gray, result, needs_config, cost::small,
     stop_gray, one},
    {del, "/v3/console/cs/config/gray", console_api, remove_gray, result, needs_config, cost::small,
     stop_gray, one},
  };
}

} // namespace

std::vector<api_call> config_calls() {
  using enum http_method;
  using enum api_style;
  constexpr auto one = uncached(named_config);
  constexpr auto all = uncached(all_in_namespace);
  constexpr call_details cached{.config = named_config};
  constexpr call_details cached_search{.config = all_in_namespace};
  constexpr auto query = "Returns the version of a configuration that the client sees";
  constexpr auto show = "Shows a configuration";
  constexpr auto list = "Lists configurations";
  constexpr auto publish = "Publishes a configuration";
  constexpr auto remove = "Deletes a configuration";
  constexpr auto remove_ids = "Deletes several configurations";
  std::vector<api_call> calls{
    {get, "/v1/cs/configs", main_api, get_v1, v1, needs_config, cost_of_get_v1,
     "Returns the version of a configuration that the client sees. `search`, `export`, `beta` and "
     "`show` select other calls",
     uncached(protected_v1)},
    {get, "/v2/cs/config", main_api, query_config, result, needs_config,
     cost::if_slow(cost::content), query, cached},
    {get, "/v3/client/cs/config", main_api, query_config, result, needs_config,
     cost::if_slow(cost::content), query, one},

    {get, "/v1/cs/configs/catalog", main_api, show_details, rest_result, needs_config, cost::small,
     "Shows a configuration without its content", cached},
    {get, "/v3/admin/cs/config", admin_api, show_config, result, needs_config,
     cost::scan_if<needs_disk>, show, one},
    {get, "/v3/console/cs/config", console_api, show_config, result, needs_config,
     cost::scan_if<needs_disk>, show, one},

    {get, "/v2/cs/config/searchDetail", main_api, search_contents, result, needs_config, cost::scan,
     "Lists configurations with their contents", cached_search},
    {get, "/v3/admin/cs/config/list", admin_api, list_configs, result, needs_config, cost::scan,
     list, all},
    {get, "/v3/console/cs/config/list", console_api, list_configs, result, needs_config, cost::scan,
     list, all},
    {get, "/v3/console/cs/config/searchDetail", console_api, list_configs, result, needs_config,
     cost::scan, list, cached_search},

    {post, "/v1/cs/configs", main_api, post_v1, v1, needs_config, cost_of_post_v1,
     "Publishes a configuration. `import` and `clone` select other calls", uncached(protected_v1)},
    {post, "/v2/cs/config", main_api, publish_config, result, needs_config, cost::small, publish,
     cached},
    {post, "/v3/admin/cs/config", admin_api, publish_config, result, needs_config, cost::small,
     publish, one},
    {post, "/v3/console/cs/config", console_api, publish_config, result, needs_config, cost::small,
     publish, one},
    {put, "/v3/admin/cs/config/metadata", admin_api, change_details, result, needs_config,
     cost::small, "Changes `desc` and `configTags` of a configuration without a publish", one},

    {del, "/v1/cs/configs", main_api, delete_v1, v1, needs_config, cost_of_delete_v1,
     "Deletes a configuration. `delType` and `beta` select other calls", uncached(protected_v1)},
    {del, "/v2/cs/config", main_api, remove_config, result, needs_config, cost::small, remove,
     cached},
    {del, "/v3/admin/cs/config", admin_api, remove_config, result, needs_config, cost::small,
     remove, one},
    {del, "/v3/console/cs/config", console_api, remove_config, result, needs_config, cost::small,
     remove, one},

    {del, "/v3/admin/cs/config/batch", admin_api, remove_by_ids, result, needs_config, cost::batch,
     remove_ids, all},
    {del, "/v3/console/cs/config/batchDelete", console_api, remove_by_ids, result, needs_config,
     cost::batch, remove_ids, all},
  };
  auto grays = gray_version_calls();
  calls.append_range(grays);
  return calls;
}

} // namespace nacre
