// Namespaces in /v1, /v2 and /v3 (Nacos `NamespaceController`), and those in which the caller may
// read something.
#include "http/api/api_topics.hpp"
#include "http/api/spring_parameters.hpp"
#include "http/api/visible_namespaces.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/text/text.hpp"
#include "protocol/wire/record_version.hpp"

#include <fmt/core.h>

namespace nacre {

namespace {

/// `type` is 0 for the public namespace, and 2 for all others.
void write(json_writer& out, const http_call& c, const namespace_record& x, int type) {
  auto id = type == 0 ? std::string(default_namespace) : x.id;
  out.begin_object()
    .field("namespace", x.id)
    .field("namespaceShowName", x.name)
    .field("namespaceDesc", x.description)
    .field("quota", 200)
    .field("configCount", c.context().configs.table.size_of(id))
    .field("type", type)
    .end_object();
}

/// The id of the public namespace is `""` in the console APIs of 1.x and 2.x, and `public` in 3.x.
namespace_record public_namespace(const http_call& c) {
  return {c.row->is_v3() ? "public" : "", "public", "Default Namespace"};
}

std::optional<reply> list_namespaces(http_call& c) {
  json_writer out;
  out.begin_array();
  write(out, c, public_namespace(c), 0);
  for (auto& x : c.context().naming.metadata.namespaces())
    write(out, c, x, 2);
  out.end_array();
  return c.value(out);
}

/// Whether a new namespace can't have this id.
bool is_taken(const http_call& c, std::string_view id) {
  return !id.empty()
         && (normal_namespace(id) == default_namespace
             || c.context().naming.metadata.find_namespace(id));
}

std::string new_uuid(const std::function<std::uint32_t()>& random) {
  auto word = [&] { return static_cast<unsigned>(random()); };
  auto a = word(), b = word(), d = word(), e = word();
  return fmt::format("{:08x}-{:04x}-4{:03x}-{:04x}-{:04x}{:08x}", a, b >> 16, b & 0xFFFu,
                     0x8000u | (d & 0x3FFFu), d >> 16, e);
}

std::optional<reply> get_namespaces_v1(http_call& c) {
  auto& store = c.context().naming.metadata;
  if (equals_ignore_case(c.optional("checkNamespaceIdExist"), "true"))
    return json_reply(is_taken(c, c.optional("customNamespaceId")) ? "true" : "false");
  if (c.optional("show") != "all")
    return list_namespaces(c);
  auto id = c.optional("namespaceId");
  auto found = id.empty() ? std::optional(public_namespace(c)) : store.find_namespace(id);
  if (!found)
    return text_error(500, complaint_v1("namespaceId [ " + shortened(id, 128) + " ] not exist"));
  json_writer out;
  write(out, c, *found, id.empty() ? 0 : 2);
  return json_reply(out.take());
}

std::optional<reply> put_namespace_v1(http_call& c, std::string_view id, std::string_view name,
                                      bool must_exist) {
  auto new_id = id.empty() && !must_exist ? new_uuid(c.env.random) : std::string(id);
  if (check_namespace(new_id, name))
    return json_reply("false");
  auto answer = c.later([](const outcome& result) {
    if (result.code == ec::unavailable || result.code == ec::limit_reached)
      return failure_v1(result);
    return json_reply(result.ok() ? "true" : "false");
  });
  namespace_record record{std::move(new_id), std::string(name),
                          shortened(c.optional("namespaceDesc"), namespace_description_bytes_max)};
  return c.change(replicated::put_namespace{std::move(record), must_exist}, std::move(answer));
}

/// Refuses a missing parameter. An empty one is allowed here: like any other invalid value, it
/// makes the request return `false`.
std::string_view present(const http_call& c, std::string_view key) {
  return c.params.find(key) ? c.optional(key) : c.required(key);
}

std::optional<reply> create_namespace_v1(http_call& c) {
  return put_namespace_v1(c, c.optional("customNamespaceId"), present(c, "namespaceName"), false);
}

std::optional<reply> update_namespace_v1(http_call& c) {
  auto id = present(c, "namespace"); // reported first if both are missing
  return put_namespace_v1(c, id, present(c, "namespaceShowName"), true);
}

std::optional<reply> delete_namespace_v1(http_call& c) {
  auto answer = c.later(
    [](const outcome& result) { return result.ok() ? json_reply("true") : failure_v1(result); });
  return c.change(replicated::remove_namespace{std::string(c.required("namespaceId"))},
                  std::move(answer));
}

/// The required parameters of v2 and v3, which have their own error texts.
std::string_view required_result(const http_call& c, std::string_view key, bool may_be_blank) {
  auto value = c.params.find(key);
  if (!value || (!may_be_blank && is_blank(*value)))
    throw refusal{result_error(400, result_code::parameter_missing,
                               "required parameter '" + std::string(key) + "' is missing")};
  return trim(*value);
}

std::optional<reply> get_namespace(http_call& c) {
  auto id = required_result(c, "namespaceId", true);
  bool is_public = id.empty() || id == default_namespace;
  auto found =
    is_public ? std::optional(public_namespace(c)) : c.context().naming.metadata.find_namespace(id);
  if (!found)
    c.refuse(result_code::namespace_not_exist,
             "namespaceId [ " + shortened(id, 128) + " ] not exist", 404);
  json_writer out;
  write(out, c, *found, is_public ? 0 : 2);
  return c.value(out);
}

std::optional<reply> save_namespace(http_call& c, bool must_exist) {
  // The v3 admin API calls a chosen id of a new namespace `customNamespaceId`.
  auto custom = c.params.find("customNamespaceId");
  if (!custom && c.row->scope == console_api) // which may name no id at all
    custom = c.optional("namespaceId");
  auto id = custom && !must_exist ? trim(*custom) : required_result(c, "namespaceId", !must_exist);
  auto name = required_result(c, "namespaceName", true);
  auto new_id = id.empty() ? new_uuid(c.env.random) : std::string(id);
  if (auto complaint = check_namespace(new_id, name))
    c.refuse(result_code::illegal_namespace, *complaint);
  namespace_record record{std::move(new_id), std::string(name),
                          shortened(c.optional("namespaceDesc"), namespace_description_bytes_max)};
  return c.change(replicated::put_namespace{std::move(record), must_exist}, c.later_json("true"));
}

std::optional<reply> create_namespace(http_call& c) { return save_namespace(c, false); }
std::optional<reply> update_namespace(http_call& c) { return save_namespace(c, true); }

std::optional<reply> delete_namespace_call(http_call& c) {
  auto id = required_result(c, "namespaceId", false);
  return c.change(replicated::remove_namespace{std::string(id)}, c.later_json("true"));
}

std::optional<reply> check_id(http_call& c) {
  auto custom = c.optional("customNamespaceId", c.optional("namespaceId"));
  return c.value(is_taken(c, custom) ? "1" : "0");
}

std::optional<reply> check_id_for_console(http_call& c) {
  return c.value(is_taken(c, required_result(c, "customNamespaceId", true)) ? "true" : "false");
}

std::optional<reply> list_visible_namespaces(http_call& c) {
  auto rights = rights_of(c);
  std::map<std::string_view, std::size_t> drafts;
  auto reviews = c.context().configs.reviews.get();
  for (auto& [id, x] : reviews->drafts)
    if (x->is_open() && rights.may_read(key_of(x->what)))
      ++drafts[key_of(x->what).namespace_id];
  json_writer out;
  out.begin_object().key("namespaces").begin_array();
  for (auto& x : known_namespaces(c.context()))
    if (auto content = content_for(c.context(), rights, x.id); content.is_visible)
      out.begin_object()
        .field("namespaceId", x.id)
        .field("name", x.name)
        .field("description", x.description)
        .field("services", content.services)
        .field("configurations", content.configs)
        .field("drafts", drafts[x.id])
        .field("version", c.context().naming.metadata.find_namespace(x.id)
                            ? version_of(x)
                            : std::string(no_version))
        .end_object();
  out.end_array().end_object();
  return json_reply(out.take());
}

bool has_many_namespaces(const http_call& c) {
  return c.context().naming.metadata.namespaces_count() > 500;
}

} // namespace

std::vector<api_call> namespace_calls() {
  using enum http_method;
  using enum api_style;
  constexpr auto console = needs_resource("console/namespaces");
  constexpr auto admin = needs_resource("/v3/admin/core/namespace");
  constexpr auto list = "Lists namespaces";
  constexpr auto show = "Shows a namespace";
  constexpr auto create = "Creates a namespace";
  constexpr auto change = "Changes name and description of a namespace";
  constexpr auto remove = "Deletes a namespace";
  constexpr auto taken = "Says whether an id is taken";
  return {
    {get, "/v1/console/namespaces", main_api, get_namespaces_v1, rest_result,
     needs_login(reveals::all_names), cost::scan_if<has_many_namespaces>, list},
    {get, "/v2/console/namespace/list", main_api, list_namespaces, result,
     needs_login(reveals::all_names), cost::scan_if<has_many_namespaces>, list},
    {get, "/v3/admin/core/namespace/list", admin_api, list_namespaces, result, admin,
     cost::scan_if<has_many_namespaces>, list},
    {get, "/v3/console/core/namespace/list", console_api, list_namespaces, result,
     needs_login(reveals::all_names), cost::scan_if<has_many_namespaces>, list},

    {get, "/v2/console/namespace", main_api, get_namespace, result, console, cost::small, show},
    {get, "/v3/admin/core/namespace", admin_api, get_namespace, result, admin, cost::small, show},
    {get, "/v3/console/core/namespace", console_api, get_namespace, result, console, cost::small,
     show},

    {post, "/v1/console/namespaces", main_api, create_namespace_v1, rest_result, console,
     cost::small, create},
    {post, "/v2/console/namespace", main_api, create_namespace, result, console, cost::small,
     create},
    {post, "/v3/admin/core/namespace", admin_api, create_namespace, result, admin, cost::small,
     create},
    {post, "/v3/console/core/namespace", console_api, create_namespace, result, console,
     cost::small, create},

    {put, "/v1/console/namespaces", main_api, update_namespace_v1, rest_result, console,
     cost::small, change},
    {put, "/v2/console/namespace", main_api, update_namespace, result, console, cost::small,
     change},
    {put, "/v3/admin/core/namespace", admin_api, update_namespace, result, admin, cost::small,
     change},
    {put, "/v3/console/core/namespace", console_api, update_namespace, result, console, cost::small,
     change},

    {del, "/v1/console/namespaces", main_api, delete_namespace_v1, rest_result, console,
     cost::small, remove},
    {del, "/v2/console/namespace", main_api, delete_namespace_call, result, console, cost::small,
     remove},
    {del, "/v3/admin/core/namespace", admin_api, delete_namespace_call, result, admin, cost::small,
     remove},
    {del, "/v3/console/core/namespace", console_api, delete_namespace_call, result, console,
     cost::small, remove},

    {get, "/v3/admin/core/namespace/check", admin_api, check_id, result, admin, cost::small, taken},
    {get, "/v3/console/core/namespace/exist", console_api, check_id_for_console, result,
     needs_login(reveals::all_names), cost::small, taken},

    {get, "/nacre/admin/namespaces", main_api, list_visible_namespaces, own,
     needs_login(reveals::permitted), cost::scan,
     "The namespaces in which the caller may read something, with the number of their services and "
     "configurations"},
  };
}

} // namespace nacre
