// The login of SDKs, consoles and operators, and the first administrator (Nacos `UserController`).
#include "http/api/access/login.hpp"

#include "actors/access/authenticate.hpp"
#include "actors/access/first_admin.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/messages/access.hpp"
#include "http/api/access/access_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/spring_parameters.hpp"
#include "http/server/check_access.hpp"
#include "http/server/router.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/phrases.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

reply token_reply(std::string_view token, std::int64_t seconds_left, bool is_admin,
                  std::string_view user) {
  json_writer out;
  out.begin_object()
    .field("accessToken", token)
    .field("tokenTtl", seconds_left)
    .field("globalAdmin", is_admin)
    .field("username", user)
    .end_object();
  auto answer = json_reply(out.take());
  answer.more_headers = "Authorization: Bearer " + std::string(token) + "\r\n";
  return answer;
}

/// While authentication is off, an SDK with any user must be able to start. This token grants
/// nothing, and soon expires, so that the SDK logs in again after authentication is switched on.
reply worthless_token(std::string_view user) {
  return token_reply("AUTH_DISABLED", 60, true, user);
}

/// Like Nacos, answers with the token of the request if it is valid, whatever the password.
std::optional<reply> same_token(const http_call& c) {
  auto& node = c.context();
  auto token = c.credentials().token;
  auto caller = authenticate(node, {.token = token});
  auto left_s = caller.expires_s - to_ms(node.clock.maybe_reached()) / 1000;
  if (!caller.user || left_s < 0) // the local credential has no end, and is no token
    return std::nullopt;
  return token_reply(token, left_s, caller.user->is_admin, caller.user->name);
}

std::optional<reply> login(http_call& c) {
  auto node = c.env.context;
  auto& access = node->access.table;
  // Only the main port has SDKs that must start although their user doesn't exist.
  bool is_optional = !access.protects(main_api) && !access.protects(c.routes->port());
  if (is_optional && access.now().token_keys->empty()) {
    auto user = c.optional("username");
    return user.empty() ? done_reply(c.speaks, {ec::login_refused, phrases::no_login})
                        : worthless_token(user);
  }
  if (auto answer = same_token(c))
    return answer;
  auto user = required_text(c, "username");
  auto password = required_text(c, "password");
  auto known = authenticate(*node, {.user = user, .password = password});
  auto answer_for = [node, how = c.speaks, user, is_optional](const outcome& checked) {
    auto& identity = checked.ok() && !checked.text.empty() ? checked.text : user;
    auto x = login_reply(*node, how, identity, checked);
    if (x.status != 200 && is_optional)
      return worthless_token(read_identity(identity).name);
    return x.status == 200 || knows_users(*node)
             ? x
             : done_reply(how, {ec::unavailable, std::string(users_unknown)});
  };
  if (known.what == authenticated::state::known)
    return answer_for({ec::none, known.user->identity()});
  if (known.what == authenticated::state::refused)
    return answer_for({ec::login_refused, std::string(known.error)});
  auto answer = c.later(answer_for);
  request_check(*node, {.user = user, .password = password}, std::string(c.request.remote_ip),
                std::move(answer));
  return std::nullopt;
}

// --- first administrator ---

reply admin_exists(dialect how) {
  if (how != dialect::result)
    return rest_result_reply(R"("have admin user cannot use it")", 409);
  return json_reply(R"({"code":409,"message":"have admin user cannot use it.","data":null})");
}

/// The caller has no other way to get a generated password.
reply admin_created(dialect how, std::string_view password) {
  json_writer out;
  out.begin_object().field("username", admin_name).field("password", password).end_object();
  return value_reply(how, out.take());
}

std::optional<reply> create_first_admin(http_call& c) {
  auto node = c.env.context;
  auto has_admin = [node] { return node->access.table.now().view.has_admin(); };
  if (has_admin())
    return admin_exists(c.speaks);
  if (!first_admin_code_matches(*node, c.optional("code")))
    c.refuse(result_code::access_denied,
             "The parameter 'code' is missing or wrong. While authentication is enabled and there "
             "is no administrator, the file first-admin-code in the data folder contains it.",
             403);
  c.audit = audited::everything;
  std::string password(c.params.find("password").value_or(""));
  if (is_blank(password))
    password = random_secret().substr(0, 24);
  auto answer = c.later([has_admin, how = c.speaks, password](const outcome& result) {
    if (result.ok())
      return admin_created(how, password);
    // Another node was faster.
    return has_admin() ? admin_exists(how) : change_reply(how, result, {});
  });
  caf::anon_send(c.context().access.keeper.get(),
                 set_password{set_password::kind::first_admin, std::string(admin_name),
                              std::move(password), c.asked_by(), std::move(answer)});
  return std::nullopt;
}

} // namespace

reply login_reply(const node_context& node, dialect how, const std::string& identity,
                  const outcome& checked) {
  if (knows_better_node(node))
    return done_reply(how, {ec::unavailable, std::string(users_unknown)});
  auto& access = node.access.table;
  auto token = checked.ok() ? issue_token(node, identity) : std::string();
  auto* user = access.find(identity);
  if (user && !token.empty())
    return token_reply(token, access.token_seconds(), user->is_admin, user->name);
  if (user && checked.ok())
    return done_reply(how,
                      {ec::unavailable, "the cluster has no key for tokens yet, please try again"});
  return done_reply(how, checked.ok() ? outcome{ec::login_refused, phrases::no_login} : checked);
}

std::vector<api_call> login_calls() {
  using enum http_method;
  using enum api_style;
  constexpr auto log_in = "Returns a token for the name and the password of a user";
  constexpr auto create = "Creates the first administrator";
  return {
    {post, "/v1/auth/login", user_api, login, v1, open_to_all, cost::small, log_in},
    {post, "/v1/auth/users/login", user_api, login, v1, open_to_all, cost::small, log_in},
    {post, "/v3/auth/user/login", user_api, login, result, open_to_all, cost::small, log_in},

    {post, "/v1/auth/admin", user_api, create_first_admin, v1, open_to_all, cost::small, create},
    {post, "/v1/auth/users/admin", user_api, create_first_admin, v1, open_to_all, cost::small,
     create},
    {post, "/v3/auth/user/admin", user_api, create_first_admin, result, open_to_all, cost::small,
     create},
  };
}

} // namespace nacre
