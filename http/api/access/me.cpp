// Who sends a request, and what they may do. For consoles, which ask before anybody has logged in.
#include "actors/messages/access.hpp"
#include "config/version.hpp"
#include "http/api/api_topics.hpp"
#include "http/server/check_access.hpp"

namespace nacre {

namespace {

void write_permissions(json_writer& out, const access_state& state,
                       const std::vector<std::string>& roles) {
  for (auto& role : roles)
    if (auto found = state.permissions.find(role); found != state.permissions.end())
      for (auto& x : found->second)
        out.begin_object().field("resource", x.resource).field("action", x.action).end_object();
}

void write_company_login(json_writer& out, const node_context& node,
                         const std::optional<access_view::user>& who) {
  if (auto& opts = node.options.access; opts.has_company_login())
    out.field("companyLogin", opts.type);
  if (!who || who->outside_identity.empty())
    return;
  auto write = [&](std::string_view key, const std::vector<std::string>& groups) {
    out.key(key).begin_array();
    for (auto& group : groups)
      out.string(group);
    out.end_array();
  };
  auto user = read_identity(who->outside_identity);
  write("groups", user.groups);
  if (!user.group_dns.empty())
    write("groupDns", user.group_dns);
}

/// Strangers find out no more than the start page and the state of the server show them.
/// @param caller null without a valid login
reply describe_caller(const node_context& node, const std::string& self,
                      const access_view::user* caller) {
  auto who = caller ? std::optional(*caller) : std::nullopt; // before the table is read again
  auto& access = node.access.table;
  auto& view = access.now().view;
  bool needs_logins = access.is_enabled();
  // A starting node doesn't know its users yet.
  bool has_admin = view.has_admin() || !node.store.is_shown || !node.access.table.is_complete();
  json_writer out;
  out.begin_object().field("authentication", needs_logins);
  who ? out.field("user", who->name) : out.null_field("user");
  out.field("admin", !needs_logins || (who && who->is_admin)).key("permissions").begin_array();
  if (who)
    write_permissions(out, view.state(), who->roles);
  out.end_array().field("asciiNames", node.options.limits.param_check_enabled);
  out.field("self", self).field("version", NACRE_VERSION).field("hasAdmin", has_admin);
  write_company_login(out, node, who);
  out.end_object();
  return json_reply(out.take());
}

/// An invalid login is no error here. The row is open to all, so the router doesn't check it.
std::optional<reply> show_caller(http_call& c) {
  auto node = c.env.context;
  auto login = login_of(c, *c.row);
  auto known = sender_of(c, login, login_result::none);
  if (known.what != authenticated::state::unchecked)
    return describe_caller(*node, c.own_address(), known.user);
  auto answer =
    c.later([node, self = c.own_address(), kept = kept_credentials(login)](const outcome&) {
      return describe_caller(*node, self, authenticate(*node, kept.get()).user);
    });
  request_check(*node, login, std::string(c.request.remote_ip), std::move(answer));
  return std::nullopt;
}

} // namespace

std::vector<api_call> me_calls() {
  return {
    {http_method::get, "/nacre/admin/me", main_api, show_caller, api_style::own, open_to_all,
     cost::small,
     "The user who sends the request, their permissions, and whether logins are needed"},
  };
}

} // namespace nacre
