#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "actors/tables/access_table.hpp"
#include "http/server/http_call.hpp"
#include "http/server/peer_answer.hpp"
#include "protocol/access/protection.hpp"
#include "protocol/nacos/ai_request.hpp"

namespace nacre {

/// Groups of calls with the same filters, rules for parameters and form of answers.
enum class api_style : std::uint8_t {
  /// `/v1/ns`: all filters. Values as they are, errors as text, and 501 for unknown paths.
  naming_v1,
  /// `/v2/ns` and `/v3/…/ns`: result objects, and 503 while the node starts.
  naming,
  /// Other calls of v1: values as they are, errors as text.
  v1,
  /// Calls of v1 that put values into a `RestResult`.
  rest_result,
  /// Other calls of v2 and v3: result objects.
  result,
  /// nacre's own calls: JSON.
  own,
};

/// Details that most calls leave at their defaults.
struct call_details {
  /// The service that callers need a permission for, as the handler reads it from the request. An
  /// empty group or name stands for all of them, and `*` for all namespaces. Null: the service that
  /// `http_call::service` returns.
  service_ref (*service)(const http_call&) = nullptr;
  /// The configuration that callers need a permission for.
  config_key (*config)(const http_call&) = nullptr;
  /// The MCP server or agent that callers need a permission for.
  ai_request (*ai)(const http_call&) = nullptr;
  /// The call can register an instance. Its refusals are logged, because clients may hide them.
  bool registers = false;
  /// Accepts `Authorization: Basic`, the only login that Prometheus can send. Other calls don't, as
  /// browsers would add it to requests of any page.
  bool basic_login = false;
  /// Only answers requests of clients, and not those of the node itself: the answer is a file, or
  /// the call changes something although its method is `GET`.
  bool direct = false;
  /// See `api_call::always_needs_login`.
  bool is_never_open = false;
  /// Another node can carry out this change: `node` names it.
  bool for_any_node = false;
  /// The call changes nothing, although its method is `POST`.
  bool only_reads = false;
  /// The handler sees all acknowledged changes, as with `consistency=linearizable`.
  bool is_confirmed = false;
  /// With `node=all`, the answer gets the field `joined` from the function that this returns.
  answer_joiner (*join)(const http_call&) = nullptr;
  /// Header lines of all answers.
  std::string_view headers{};
  /// The path for the reference, with names instead of `*`.
  std::string_view shown_as{};
  /// The path under which metrics count the call, if it has several.
  std::string_view counted_as{};
};

/// The cost of a row, or a function that finds it for each request.
class http_cost {
public:
  constexpr http_cost(call_cost x) : fixed_(x) {}
  constexpr http_cost(call_cost (*choose)(const http_call&)) : choose_(choose) {}

  call_cost of(const http_call& c) const { return choose_ ? choose_(c) : fixed_; }
  /// The constant cost of the row, or `cost::small` if its cost depends on the parameters.
  call_cost fixed() const { return fixed_; }

private:
  call_cost fixed_ = cost::small;
  call_cost (*choose_)(const http_call&) = nullptr;
};

namespace cost {

template <bool (*IsLarge)(const http_call&)>
inline constexpr http_cost scan_if = +[](const http_call& c) { return IsLarge(c) ? scan : small; };

} // namespace cost

// The APIs, as rows name them.
inline constexpr auto main_api = access_scope::client;
inline constexpr auto admin_api = access_scope::admin;
inline constexpr auto console_api = access_scope::console;
inline constexpr auto user_api = access_scope::users;

/// A row of the API: everything that is known about a call before its handler runs.
struct api_call {
  http_method method;
  /// Without the context path. The last segment, the one before, or the last and the third last can
  /// be `*`, which matches any text.
  std::string_view path;
  /// The API whose switch protects the call. `is_protected` has the other reasons for a login.
  access_scope scope;
  handler handle;
  api_style style;
  /// The login or permission that authentication requires. A row without it doesn't compile.
  protection needs;
  /// How its work is bounded. A row without it doesn't compile either.
  http_cost costs;
  /// One line for the reference.
  std::string_view about;
  call_details more{};

  bool is_v3() const { return path.starts_with("/v3/"); }
  bool is_naming() const { return style == api_style::naming_v1 || style == api_style::naming; }
  /// Also without authentication, because what a stranger could take or plant would outlast the
  /// switch to logins.
  bool always_needs_login() const {
    bool is_admins_change =
      style == api_style::own && needs.what == protection::kind::admin && !is_read(method);
    return scope == user_api || is_admins_change || more.is_never_open;
  }
  /// Whether `node` can name another node.
  bool can_be_relayed() const {
    return (is_read(method) || more.for_any_node) && path.starts_with("/nacre/admin/");
  }
  /// Whether it can wait for all acknowledged changes.
  bool can_be_confirmed() const { return is_naming() || more.config; }
  dialect speaks() const;
  /// The permission that callers need.
  access_action action() const {
    return is_read(method) || more.only_reads ? access_action::read : access_action::write;
  }
  std::string_view shown_path() const { return more.shown_as.empty() ? path : more.shown_as; }
  std::string_view counted_path() const { return more.counted_as.empty() ? path : more.counted_as; }
};

/// Calls about the same subject. Each file in http/api has the rows of one topic.
struct api_topic {
  std::string_view title;
  std::vector<api_call> (*calls)();
};

} // namespace nacre
