#include "http/server/observe_caller.hpp"

#include <algorithm>

#include "http/server/check_access.hpp"
#include "http/server/request_need.hpp"
#include "http/server/router.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

bool is_observed(const http_call& c) {
  return c.context().access.callers.is_recording() && !c.internal();
}

/// A long poll is a call for as long as its client waits, so a report of a short time has it too.
milliseconds duration_of_call(const http_call& c) {
  constexpr std::int64_t wait_ms_max = 600'000;
  if (c.request.poll_timeout.empty() || !c.row->more.only_reads)
    return milliseconds(0);
  return milliseconds(
    std::clamp<std::int64_t>(parse_int64(c.request.poll_timeout).value_or(0), 0, wait_ms_max));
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
  node.access.callers.note(key, login, is_lacking ? asked : nullptr, names,
                           node.clock.steady() + duration_of_call(c));
  c.observed = {key, login.user ? login.user->identity() : std::string()};
}

void note_with_need(http_call& c, const api_call& found, const seen_login& login) {
  try {
    with_need(c, found, [&](const access_request& x) { note_http_caller(c, login, &x); });
  } catch (const refusal&) { // an invalid name fails with any permission
    note_http_caller(c, login, nullptr);
  }
}

void note_further_need(node_context& node, const observed_caller& who, const access_request& x) {
  if (!is_allowed(node.access.table.find(who.identity), x))
    node.access.callers.note_need(who.key, x);
}

} // namespace

void observe_open(http_call& c, const api_call& found) {
  if (!is_observed(c) || !would_be_protected(c, found))
    return;
  auto login = login_of(c, found);
  if (auto seen = as_seen(login, peek_at_login(c.context(), login)))
    note_with_need(c, found, *seen);
}

void observe_checked(http_call& c, const api_call& found, const credentials& login,
                     const authenticated& who, access_result result) {
  auto seen = is_observed(c) ? as_seen(login, who) : std::nullopt;
  if (!seen)
    return;
  if (result == access_result::refused)
    return note_with_need(c, found, *seen);
  auto unread = unread_request(found.needs, found.action());
  note_http_caller(c, *seen, result == access_result::allowed ? nullptr : &unread);
}

void observe_need(const http_call& c, const access_request& x) {
  if (c.observed)
    note_further_need(c.context(), *c.observed, x);
}

std::function<void(const access_request&)> need_observer(const http_call& c) {
  if (!c.observed)
    return {};
  return [node = c.env.context, who = *c.observed](const access_request& x) {
    note_further_need(*node, who, x);
  };
}

} // namespace nacre
