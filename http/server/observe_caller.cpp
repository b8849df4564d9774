#include "http/server/observe_caller.hpp"

#include "actors/access/local_credential.hpp"
#include "http/server/check_access.hpp"
#include "http/server/poll_patience.hpp"
#include "http/server/request_need.hpp"
#include "http/server/router.hpp"

namespace nacre {

namespace {

bool is_observed(const http_call& c) {
  return c.context().access.callers.is_recording() && !c.internal();
}

/// A command that has read the local credential before the node restarted is no caller.
std::optional<seen_login> seen_over_http(const api_call& found, const credentials& login,
                                         const authenticated& who) {
  if (found.style == api_style::own && login.token.starts_with(local_credential_prefix))
    return std::nullopt;
  return as_seen(login, who);
}

/// @param asked null if it is known to be allowed, or can't be read
void note_http_caller(http_call& c, const seen_login& login, const access_request* asked) {
  bool is_lacking =
    asked && asked->needed.what != protection::kind::login && !is_allowed(login.user, *asked);
  auto names = [&c] {
    auto app = c.request.client_app;
    return caller_names{c.raw_source_ip(), app.empty() ? c.params.find("app").value_or("") : app,
                        c.agent()};
  };
  auto& node = c.context();
  auto key = caller_table::key_of(c.raw_source_ip(), login);
  // A long poll is a call for as long as it waits, so that a report of a short time has it too.
  auto duration = c.row->more.only_reads ? poll_patience(c.request) : milliseconds(0);
  node.access.callers.note(key, login, is_lacking ? asked : nullptr, names,
                           node.clock.steady() + duration);
  c.observed = key;
}

void note_with_need(http_call& c, const api_call& found, const seen_login& login) {
  try {
    with_need(c, found, [&](const access_request& x) { note_http_caller(c, login, &x); });
  } catch (const refusal&) { // an invalid name fails with any permission
    note_http_caller(c, login, nullptr);
  }
}

} // namespace

void observe_open(http_call& c, const api_call& found) {
  if (!is_observed(c) || !would_be_protected(c, found))
    return;
  auto login = login_of(c, found);
  if (auto seen = seen_over_http(found, login, peek_at_login(c.context(), login)))
    note_with_need(c, found, *seen);
}

void observe_checked(http_call& c, const api_call& found, const credentials& login,
                     const authenticated& who, access_result result) {
  auto seen = is_observed(c) ? seen_over_http(found, login, who) : std::nullopt;
  if (!seen)
    return;
  if (result == access_result::refused)
    return note_with_need(c, found, *seen);
  auto unread = unread_request(found.needs, found.action());
  note_http_caller(c, *seen, result == access_result::allowed ? nullptr : &unread);
}

void observe_need(const http_call& c, const access_request& x, bool any_suffices) {
  if (c.observed)
    c.context().access.callers.note_request(*c.observed, c.context().access.table, x, any_suffices);
}

std::function<void(const access_request&)> need_observer(const http_call& c) {
  if (!c.observed)
    return {};
  return [node = c.env.context, key = *c.observed](const access_request& x) {
    node->access.callers.note_request(key, node->access.table, x);
  };
}

} // namespace nacre
