#include "http/server/check_access.hpp"

#include "actors/access/log_refusal.hpp"
#include "config/base64.hpp"
#include "http/server/observe_caller.hpp"
#include "http/server/request_need.hpp"
#include "http/server/router.hpp"
#include "protocol/phrases.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

bool may_send(const http_call& c, const api_call& found, const access_view::user* who) {
  return who && with_need(c, found, [&](const access_request& x) { return is_allowed(who, x); });
}

/// Whether this is a read of applications, rather than of operators and their tools.
bool is_read_of_client(const api_call& x) {
  using enum protection::kind;
  return x.scope == main_api && x.style != api_style::own && x.action() == access_action::read
         && x.needs.shows != reveals::nothing && x.needs.what != admin && x.needs.what != fixed;
}

void log_if_hidden(const http_call& c, const api_call& found, const authenticated& who) {
  try {
    if (found.more.registers)
      log_refused_registration(c.context(), protected_service(c, found)->view(), c.source_ip(),
                               who);
    else if (found.more.config && c.request.method == http_method::get)
      log_refused_query(c.context(), found.more.config(c), c.source_ip(), who);
  } catch (const refusal&) {
    // The name is invalid, so nobody has a permission for it.
  }
}

/// Nacos 3 puts the error texts of 2.x into a frame. Consoles look for them.
std::string refusal_text(const api_call& found, const authenticated& who) {
  auto text = who.user ? phrases::no_permission : who.error;
  if (!found.is_v3())
    return std::string(text);
  std::string framed =
    text == phrases::no_permission ? "Code: 403, Message: " : "Code: 401, Message: ";
  if (text == phrases::no_login)
    return framed + phrases::no_login_v3 + " Please check user exist or password is right!.";
  return framed.append(text).append(".");
}

/// Reads `Authorization: Basic`.
credentials basic_login(http_call& c) {
  constexpr std::string_view scheme = "Basic ";
  auto header = c.request.authorization;
  if (!starts_with_ignore_case(header, scheme))
    return {};
  c.basic_login = from_base64(header.substr(scheme.size())).value_or("");
  std::string_view text = c.basic_login;
  auto colon = text.find(':');
  if (colon == text.npos)
    return {};
  return {.user = text.substr(0, colon), .password = text.substr(colon + 1)};
}

void set_caller(http_call& c, const access_view::user* x) {
  if (!x)
    return;
  c.caller = {x->name, x->is_admin, x == &local_administrator(), x->outside_identity};
  if (c.sink() && c.sink()->logged)
    c.sink()->logged->user = x->name;
}

} // namespace

bool is_protected(const http_call& c, const api_call& row) {
  auto& access = c.context().access.table;
  if (row.always_needs_login())
    return true;
  if (!access.is_enabled())
    return false;
  if (access.protects(row.scope) || access.protects(c.routes->port()))
    return true;
  // The node that has passed the request on may have received it on its console port.
  if (auto* x = c.internal(); x && x->is_relayed && !x->caller.unrestricted)
    return true;
  return row.needs.what == protection::kind::admin;
}

bool would_be_protected(const http_call& c, const api_call& row) {
  auto& opts = c.context().options.access;
  auto is_on = [&](access_scope x) {
    return (x != admin_api || opts.admin_enabled != false)
           && (x != console_api || opts.console_enabled != false);
  };
  return is_on(row.scope) || is_on(c.routes->port()) || row.needs.what == protection::kind::admin;
}

credentials login_of(http_call& c, const api_call& found) {
  auto login = c.credentials();
  // Here, the parameters `username` and `password` describe the user to change, not the caller.
  if (found.scope == user_api && login.token.empty())
    return {.user = c.request.username, .password = c.request.password};
  if (found.more.basic_login && login.token.empty() && login.user.empty())
    return basic_login(c);
  return login;
}

authenticated sender_of(const http_call& c, const credentials& login, login_result checked) {
  auto* internal = c.internal();
  // Only `authenticate` knows who an outside user is.
  bool may_be_outsider =
    checked == login_result::right && c.context().options.access.has_company_login();
  if (!internal && (checked == login_result::none || may_be_outsider))
    return authenticate(c.context(), login);
  auto& users = c.context().access.table;
  const access_view::user* user = nullptr;
  if (internal)
    user =
      internal->caller.unrestricted ? &local_administrator() : users.find(internal->caller.user);
  else if (checked == login_result::right)
    user = users.find(login.user);
  return {user ? authenticated::state::known : authenticated::state::refused, user,
          phrases::no_login};
}

read_caller reader_of(http_call& c) {
  if (auto* internal = c.internal())
    return internal->caller;
  if (c.caller)
    return {c.caller->identity(), c.caller->is_local, c.request.remote_ip};
  // The call itself needs no login, but what it reads may need one.
  auto* user = sender_of(c, login_of(c, *c.row), login_result::none).user;
  return {user ? user->identity() : "", user == &local_administrator(), c.request.remote_ip};
}

std::optional<reply> check_access(http_call& c, const api_call& found, const credentials& login,
                                  const authenticated& who) {
  set_caller(c, who.user);
  if (found.needs.what == protection::kind::open)
    return std::nullopt;
  bool may = may_send(c, found, who.user);
  observe_checked(c, found, login, who, may ? access_result::allowed : access_result::refused);
  if (may)
    return std::nullopt;
  return refuse_access(c, found, who);
}

reply refuse_access(http_call& c, const api_call& found, const authenticated& who) {
  set_caller(c, who.user);
  if (!knows_users(c.context()))
    return container_error(503, users_unknown, c.request.uri);
  auto& node = c.context();
  if (found.more.registers)
    node.access.refused_registrations.add(node.clock.steady());
  else if (is_read_of_client(found))
    node.access.refused_reads.add(node.clock.steady());
  log_if_hidden(c, found, who);
  auto text = refusal_text(found, who);
  if (!who.user && found.style == api_style::own && found.needs.what == protection::kind::admin
      && !node.options.access.enabled)
    text += " Although authentication is off, this call needs an administrator. Log in, or use "
            "sudo on the node's machine. To create one there: sudo nacre password nacos";
  else if (!who.user && !node.access.table.now().view.has_admin()
           && !node.options.access.has_company_login())
    text += " There is no administrator yet. To create one, run nacre password nacos on the node";
  return container_error(403, text, c.request.uri);
}

} // namespace nacre
