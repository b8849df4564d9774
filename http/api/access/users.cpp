// /v1/auth and /v3/auth: users (Nacos `UserController`).
#include "actors/messages/access.hpp"
#include "http/api/access/access_call.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/pages.hpp"
#include "http/api/spring_parameters.hpp"
#include "protocol/access/outside_user.hpp"
#include "protocol/phrases.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

std::optional<reply> save_password(const http_call& c, set_password::kind what, std::string user,
                                   std::string_view password_key, std::string text) {
  auto password = required_text(c, password_key);
  caf::anon_send(c.context().access.keeper.get(),
                 set_password{what, std::move(user), std::move(password), c.asked_by(),
                              later_text(c, std::move(text))});
  return std::nullopt;
}

[[noreturn]] void refuse_password_of_outsider(const http_call& c, const std::string& name) {
  refuse_value(c, "'" + name + "' belongs to LDAP or OIDC, and has no password here");
}

/// Another call creates the administrator. Nacos refuses the name in v1 with a text of its own.
std::optional<reply> create_user(http_call& c) {
  if (!c.row->is_v3() && c.params.find("username") == admin_name)
    return rest_result_reply(
      R"("User `nacos` is default admin user. Please use `/nacos/v1/auth/users/admin` API to init )"
      R"(`nacos` users. Detail see `https://nacos.io/docs/latest/manual/admin/auth/)"
      R"(#31-%E8%AE%BE%E7%BD%AE%E7%AE%A1%E7%90%86%E5%91%98%E5%AF%86%E7%A0%81`")",
      409);
  auto name = new_name(c, "username");
  if (has_outside_prefix(name) && is_blank(c.params.find("password").value_or("")))
    return change_and_answer(c, access::create_user{std::move(name), {}}, "create user ok!");
  if (has_outside_prefix(name) && c.context().options.access.has_company_login())
    refuse_password_of_outsider(c, name);
  using enum set_password::kind;
  return save_password(c, c.optional("mayExist") == "true" ? new_or_same_user : new_user,
                       std::move(name), "password", "create user ok!");
}

/// Users may change their own password, and the administrator any.
std::optional<reply> change_password(http_call& c) {
  auto user = required_text(c, "username");
  if (!c.caller->is_admin && c.caller->name != user)
    return container_error(403, phrases::no_permission, c.request.uri);
  if (is_outside_entry(c.context().access.table.now().view.state(), user)
      || (c.caller->name == user && !c.caller->outside_identity.empty()))
    refuse_password_of_outsider(c, user);
  return save_password(c, set_password::kind::change, std::move(user), "newPassword",
                       "update user ok!");
}

std::optional<reply> delete_user(http_call& c) {
  auto name = required_text(c, "username");
  auto& node = c.context();
  auto& opts = node.options.access;
  bool ends_logins = opts.has_company_login() && name.starts_with(opts.type + ':');
  if (ends_logins)
    name = new_name(c, "username"); // the store keeps it
  send_change(node,
              {.what = replicated::change_access{access::remove_user{std::move(name)}},
               .by = c.asked_by(),
               .answer = later_text(c, ends_logins ? phrases::logins_ended : "delete user ok!"),
               .wants_new_rules = ends_logins});
  return std::nullopt;
}

std::optional<reply> unlink_account(http_call& c) {
  std::string name(c.optional("username"));
  auto& links = c.context().access.table.now().view.state().accounts;
  if (auto link = links.find(name); link == links.end() || is_unlinked(link->second))
    return own_error(404, "the name " + shortened(name, 200) + " is not linked to an account");
  return c.change(replicated::change_access{access::link_account{std::move(name), {}}},
                  c.later([](const outcome& x) {
                    return report_or_error(x.ok() ? outcome{ec::none, R"({"done":true})"} : x);
                  }));
}

std::optional<reply> list_users(http_call& c) {
  auto page = required_page(c);
  name_filter filter(c, "username");
  std::vector<std::string_view> names;
  for (auto& [name, record] : c.context().access.table.now().view.state().users)
    if (filter.matches(name))
      names.push_back(name);
  return page_reply(c, page, names, [](json_writer& out, std::string_view name) {
    // Nacos shows the hash here.
    out.begin_object().field("username", name).field("password", "").end_object();
  });
}

std::optional<reply> search_users(http_call& c) {
  std::set<std::string_view> names;
  for (auto& [name, record] : c.context().access.table.now().view.state().users)
    names.insert(name);
  return matching_names(c, "username", names);
}

} // namespace

std::vector<api_call> user_calls() {
  using enum http_method;
  using enum api_style;
  constexpr auto list = "Lists users";
  constexpr auto search = "Lists user names that contain a string";
  constexpr auto create = "Creates a user";
  constexpr auto change = "Changes the password of a user";
  constexpr auto remove = "Deletes a user";
  return {
    {get, "/v1/auth", user_api, list_users, v1, needs_admin, cost::scan, list},
    {get, "/v1/auth/users", user_api, list_users, v1, needs_admin, cost::scan, list},
    {get, "/v3/auth/user/list", user_api, list_users, result, needs_admin, cost::scan, list},

    {get, "/v1/auth/search", user_api, search_users, v1, needs_admin, cost::scan, search},
    {get, "/v1/auth/users/search", user_api, search_users, v1, needs_admin, cost::scan, search},
    {get, "/v3/auth/user/search", user_api, search_users, result, needs_admin, cost::scan, search},

    {post, "/v1/auth", user_api, create_user, rest_result, needs_admin, cost::small, create},
    {post, "/v1/auth/users", user_api, create_user, rest_result, needs_admin, cost::small, create},
    {post, "/v3/auth/user", user_api, create_user, result, needs_admin, cost::small, create},

    {put, "/v1/auth", user_api, change_password, rest_result, needs_login(reveals::nothing),
     cost::small, change},
    {put, "/v1/auth/users", user_api, change_password, rest_result, needs_login(reveals::nothing),
     cost::small, change},
    {put, "/v3/auth/user", user_api, change_password, result, needs_login(reveals::nothing),
     cost::small, change},

    {del, "/v1/auth", user_api, delete_user, rest_result, needs_admin, cost::small, remove},
    {del, "/v1/auth/users", user_api, delete_user, rest_result, needs_admin, cost::small, remove},
    {del, "/v3/auth/user", user_api, delete_user, result, needs_admin, cost::small, remove},

    {del, "/nacre/admin/account-links", user_api, unlink_account, own, needs_admin, cost::small,
     "Lets another account of LDAP or OIDC take over a name"},
  };
}

} // namespace nacre
