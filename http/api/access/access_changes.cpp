// nacre's own calls for users and roles. Each change is one step, where Nacos' calls need several.
#include <map>

#include "actors/access/user_with_role.hpp"
#include "actors/messages/access.hpp"
#include "http/api/access/access_call.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "protocol/access/outside_user.hpp"
#include "protocol/access/resource_pattern.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

std::optional<reply> show_access(http_call& c) {
  const auto& state = c.context().access.table.now().view.state();
  std::map<std::string_view, std::pair<std::vector<std::string>, std::vector<permission>>> roles;
  json_writer out;
  out.begin_object().key("users").begin_array();
  const auto& opts = c.context().options.access;
  for (const auto& [name, record] : state.users) {
    out.begin_object().field("name", name);
    if (opts.uses_oidc() && opts.oidc.name_claims.empty() && is_bare_label(state, name))
      out.field("unused", true);
    out.key("roles").begin_array();
    if (auto own = state.roles.find(name); own != state.roles.end())
      for (const auto& role : own->second) {
        out.string(role);
        roles[role].first.push_back(name);
      }
    out.end_array().end_object();
  }
  for (const auto& [role, permissions] : state.permissions)
    roles[role].second = permissions;
  out.end_array().key("roles").begin_array();
  for (const auto& [name, x] : roles) {
    out.begin_object().field("name", name).field("version", version_of(x.first, x.second));
    out.key("users").begin_array();
    for (const auto& user : x.first)
      out.string(user);
    out.end_array().key("permissions").begin_array();
    for (const auto& [resource, action] : x.second)
      out.begin_object().field("resource", resource).field("action", action).end_object();
    out.end_array().end_object();
  }
  return json_reply(out.end_array().end_object().take());
}

/// Converts each element of the JSON array in a parameter.
template <class Convert>
auto list_in(const http_call& c, const std::string& key, Convert convert) {
  constexpr std::size_t elements_max = 10'000;
  json_document json(c.optional(key, "[]"));
  if (!json.root().is_array() || json.root().size() > elements_max)
    refuse_parameter(key + " must be a JSON array of at most " + std::to_string(elements_max)
                     + " elements");
  std::vector<decltype(convert(json.root()))> all;
  for (auto& x : json.root().elements())
    all.push_back(convert(x));
  return all;
}

std::string text_in(const json_value& x) {
  if (x.string().value_or("").empty())
    refuse_parameter("names, resources and actions must be texts that are not empty");
  return std::string(*x.string());
}

permission permission_in(const json_value& x) {
  return {text_in(x["resource"]), text_in(x["action"])};
}

permission new_permission_in(const json_value& json) {
  auto x = permission_in(json);
  for (const auto& complaint : {check_resource(x.resource), check_action(x.action)})
    if (complaint)
      refuse_parameter(*complaint);
  return x;
}

std::string name_in(const http_call& c, const std::string& key) {
  std::string name(c.params.find(key).value_or(""));
  if (auto why = access::check_name(name))
    refuse_parameter(key + ' ' + *why);
  return name;
}

ticket_ptr later_or_error(const http_call& c, std::string json = R"({"done":true})") {
  return c.later([json = std::move(json)](const outcome& x) {
    return x.ok() ? json_reply(json) : report_or_error(x);
  });
}

std::optional<reply> create_own_user(http_call& c) {
  auto name = name_in(c, "username");
  auto grant = list_in(c, "grant", new_permission_in);
  std::string password(c.params.find("password").value_or(""));
  bool is_entry = has_outside_prefix(name) && is_blank(password);
  if (!is_entry && has_outside_prefix(name) && c.context().options.access.has_company_login())
    refuse_parameter("'" + name + "' belongs to LDAP or OIDC, and has no password here");
  if (!is_entry)
    caf::anon_send(c.context().access.keeper.get(),
                   set_password{set_password::kind::new_user, std::move(name), std::move(password),
                                c.asked_by(), later_or_error(c), std::move(grant)});
  else if (grant.empty())
    c.change(replicated::change_access{access::create_user{std::move(name), {}}},
             later_or_error(c));
  else
    send_change(c.context(), user_with_role({std::move(name), {}}, std::move(grant), c.asked_by(),
                                            later_or_error(c)));
  return std::nullopt;
}

std::optional<reply> remove_own_user(http_call& c) {
  // Imported users can have names that new ones can't.
  std::string name(c.params.find("username").value_or(""));
  if (!c.context().access.table.now().view.state().users.contains(name))
    name = name_in(c, "username");
  const auto& opts = c.context().options.access;
  json_writer out;
  out.begin_object().field("done", true);
  out.field("loginsEnded", opts.has_company_login() && name.starts_with(opts.type + ':'));
  return c.change(replicated::change_role{{.first = {access::remove_user{name}}, .role = name}},
                  later_or_error(c, out.end_object().take()));
}

std::optional<reply> change_own_role(http_call& c) {
  access::role_change x{.role = name_in(c, "role"),
                        .add_users = list_in(c, "addUsers", text_in),
                        .remove_users = list_in(c, "removeUsers", text_in),
                        .grant = list_in(c, "grant", new_permission_in),
                        .revoke = list_in(c, "revoke", permission_in)};
  return c.change(replicated::change_role{std::move(x)}, later_or_error(c));
}

} // namespace

std::vector<api_call> access_change_calls() {
  using enum http_method;
  using enum api_style;
  return {
    {get, "/nacre/admin/users", user_api, show_access, own, needs_admin, cost::scan,
     "Lists all users, and all roles with their permissions"},
    {post, "/nacre/admin/users", user_api, create_own_user, own, needs_admin, cost::small,
     "Creates a user, with permissions through a role of the same name"},
    {del, "/nacre/admin/users", user_api, remove_own_user, own, needs_admin, cost::small,
     "Deletes a user, and the role of the same name unless others have it"},
    {put, "/nacre/admin/roles", user_api, change_own_role, own, needs_admin, cost::batch,
     "Adds and removes users and permissions of a role"},
  };
}

} // namespace nacre
