#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "actors/access/audited_call.hpp"
#include "actors/access/authenticate.hpp"
#include "actors/api_environment.hpp"
#include "http/server/http_request.hpp"
#include "http/server/parameters.hpp"
#include "http/server/reply_sink.hpp"
#include "protocol/model/naming_rules.hpp"

namespace nacre {

struct api_call;
struct internal_request;
class router;

/// The user who sent a request.
struct known_caller {
  std::string name;
  bool is_admin = false;
  /// This is the `local_administrator`, whom other nodes don't know.
  bool is_local = false;
  /// Empty unless the user comes from LDAP or OIDC.
  std::string outside_identity{};

  /// The text with which `access_table::find` finds the user.
  const std::string& identity() const { return outside_identity.empty() ? name : outside_identity; }
};

/// Thrown by `http_call::defer`.
struct deferred_call {};

/// A request, as filters and handlers see it. Reads parameters as Nacos does: if a value is
/// invalid, the functions throw a `refusal` with Nacos' error text.
class http_call {
public:
  http_call(const api_environment& environment, const http_request& received,
            std::shared_ptr<reply_sink> sink)
    : env(environment), request(received), sink_(std::move(sink)) {}

  // --- by the rules of the call's version ---

  /// Refuses a missing or blank value.
  std::string text(std::string_view key) const;
  std::string text(std::string_view key, std::string_view otherwise) const;
  /// Refuses a missing value, and one that is no number.
  std::int32_t number(std::string_view key) const;
  std::int32_t number(std::string_view key, std::int32_t otherwise) const;
  double decimal(std::string_view key, double otherwise) const;
  bool flag(std::string_view key) const;
  bool flag(std::string_view key, bool otherwise) const;

  /// The answer with a value, in the form that the row of the call names.
  reply value(json_writer& json) const { return value(json.take()); }
  reply value(std::string json) const { return value_reply(speaks, std::move(json)); }

  // --- v1: the first value, without blanks around it ---

  /// Refuses a missing or empty value: 400 `Param '<key>' is required.`
  std::string_view required(std::string_view key) const;
  std::string_view optional(std::string_view key, std::string_view otherwise = "") const;
  /// Refuses other texts: 400 `For input string: "…"`
  std::int32_t required_int(std::string_view key) const;
  std::int32_t int_or(std::string_view key, std::int32_t otherwise) const;
  /// The value of the first of `keys` that is present and not blank.
  std::string_view first_of(std::initializer_list<std::string_view> keys,
                            std::string_view otherwise) const;

  // --- v2 and v3: a text contains all values of its key, joined with commas ---

  /// Refuses a missing or blank value: 400, code 10000,
  /// `Required parameter '<key>' type <type> is not present`
  std::string form_text(std::string_view key, std::string_view type = "String") const;
  std::int32_t form_int(std::string_view key) const;
  bool form_bool(std::string_view key) const;
  double form_double(std::string_view key) const;
  std::string form_text_or(std::string_view key, std::string_view otherwise) const;
  bool form_bool_or(std::string_view key, bool otherwise) const;
  std::int32_t form_int_or(std::string_view key, std::int32_t otherwise) const;
  double form_double_or(std::string_view key, double otherwise) const;

  // --- all versions ---

  /// Refuses the request in the format of its API. Text answers don't contain the code.
  [[noreturn]] void refuse(result_code code, std::string_view text, unsigned status = 400) const;

  /// Refuses invalid names. The filters have checked the parameters, but not the names that a
  /// handler builds from them.
  void check(const checked_names& x) const;

  /// Returns a text to search for, and refuses a long one: each name or content is compared with
  /// it.
  std::string_view search_text(std::string_view text,
                               std::size_t bytes_max = searched_name_bytes_max) const;
  static constexpr std::size_t searched_name_bytes_max = 1'024;
  static constexpr std::size_t searched_content_bytes_max = 256;

  /// Refuses with `For input string: "…"`, the error text of Java's number parsers.
  [[noreturn]] void refuse_number(std::string_view text) const;

  /// The service that the request names, which is required. In v1, one parameter can contain
  /// `group@@name`.
  service_ref service() const;

  std::string_view namespace_id() const { return optional("namespaceId", default_namespace); }

  /// `ip:port` of this node, as other members know it.
  std::string own_address() const;

  /// The client's name and version: `User-Agent`, or `Client-Version` without one.
  std::string_view agent() const;

  /// The client's address as proxies report it, so it can be any UTF-8 text of up to 64 bytes.
  std::string source_ip() const;
  /// The same as it was sent, in any bytes.
  std::string_view raw_source_ip() const;

  /// Who sent the request, for logs and histories: `alice@10.0.0.5`, or only the address if the
  /// call needed no login.
  std::string asked_by() const;

  /// The same for the history of an instance: empty if `instance_ip` itself sent it without a
  /// login.
  shared_text caller_unless(std::string_view instance_ip) const;

  /// The login data of the request. As in Nacos, parameters take precedence over
  /// headers of the same name.
  nacre::credentials credentials() const;

  /// A ticket that answers the request: `render` turns its outcome into the answer. If the ticket
  /// is destroyed before the handler has returned, the handler or `end` answers.
  ticket_ptr later(std::function<reply(const outcome&)> render) const;

  /// Proposes a change of replicated data. Answers `ok` or with `answer` once it is visible.
  std::optional<reply> change(replicated::command x) const {
    return change(std::move(x), later_done());
  }
  std::optional<reply> change(replicated::command x, ticket_ptr answer) const;
  /// A change by this caller, with the condition of the request.
  propose proposal_of(replicated::command x, ticket_ptr answer) const;
  /// The parameter `ifVersion`, see `version_set::allows`. Empty if there is none.
  std::string if_version() const;
  /// Whether one of Nacos' reads is asked to add the field `version`.
  bool wants_version() const { return optional("withVersion") == "true"; }

  /// A ticket that answers `ok` in the format of the API, or the error.
  ticket_ptr later_done() const;
  /// A ticket that answers with `json`, or the error.
  ticket_ptr later_json(std::string json) const;

  /// For rows with `cost::if_slow`: leaves the handler, and has the request handled again in the
  /// row's queue. Returns if it is already there.
  void defer() const {
    if (may_defer)
      throw deferred_call{};
  }

  /// Call this after a handler has returned no answer.
  /// @returns an error if the ticket was destroyed while the handler was running
  std::optional<reply> end() const;

  node_context& context() const { return *env.context; }
  const std::shared_ptr<reply_sink>& sink() const { return sink_; }
  /// The request, if the node itself has sent it. Otherwise null.
  const internal_request* internal() const { return sink_ ? sink_->internal : nullptr; }
  /// The settings that operators can change at runtime. All callers see the same ones, even if they
  /// change while the request is handled.
  const switch_domain_ptr& switches() const {
    if (!switches_)
      switches_ = env.context->naming.metadata.switches();
    return switches_;
  }

  const api_environment& env;
  const http_request& request;
  parameters params;
  /// Header lines of all answers. One that an answer has itself takes precedence.
  std::string_view more_headers;
  /// The router that handles the request, for handlers that read other paths.
  const router* routes = nullptr;
  /// The row of the API that the request matches. Null before the router has found it.
  const api_call* row = nullptr;
  /// The format of answers, as the row defines it.
  dialect speaks = dialect::text;
  /// Service and group of a v1 request. Set by the filter `read_service_name`.
  grouped_parts v1_service;
  /// Set if the call needed a login.
  std::optional<known_caller> caller;
  /// The sender's key in the `caller_table`, if the call is recorded. For `observe_caller.hpp`.
  std::optional<std::uint64_t> observed;
  /// The decoded header `Authorization: Basic`. Set by the check of the login.
  std::string basic_login;
  /// How much of this call is recorded. The handlers of frequent calls reduce it.
  audited audit = audited::nothing;
  /// Set for a large request, until its entry in the audit log is written too.
  memory_part::turn turn;
  /// The row has a queue, and the request has not waited in it.
  bool may_defer = false;
  /// Set while the request is handled on the thread of a queue. Tickets keep a copy.
  const work_slot* slot = nullptr;

private:
  service_ref read_service() const;

  std::shared_ptr<reply_sink> sink_;
  mutable service_ref service_;
  mutable switch_domain_ptr switches_;
  mutable bool has_ticket_ = false;
};

/// Answers a request. Returns nothing if a ticket answers it later.
using handler = std::optional<reply> (*)(http_call&);

} // namespace nacre
