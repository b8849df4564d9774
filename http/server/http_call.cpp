#include "http/server/http_call.hpp"

#include <algorithm>

#include "actors/cluster/cluster_context.hpp"
#include "config/parse_boolean.hpp"
#include "http/server/api_call.hpp"
#include "http/server/audit.hpp"
#include "logging/logs.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

std::string not_a_number(std::string_view text) {
  return "For input string: \"" + shortened(text, 64) + '"';
}

/// The first element of a header that is a comma-separated list. Empty elements don't count
/// (RFC 9110 §5.6.1).
std::string_view first_element(std::string_view list) {
  auto begin = std::min(list.find_first_not_of(" \t,"), list.size());
  return trim(list.substr(begin, list.find(',', begin) - begin));
}

/// The client's address as reported by a proxy, otherwise the peer of the connection.
std::string_view told_source(const http_request& x) {
  if (auto client = first_element(x.forwarded_for); !client.empty())
    return client;
  return x.real_ip.empty() ? std::string_view(x.remote_ip) : x.real_ip;
}

} // namespace

/// Answers the request with the outcome of an operation.
class later_reply final : public ticket {
public:
  later_reply(std::shared_ptr<reply_sink> sink, std::function<reply(const outcome&)> render,
              audited_call audit, std::string_view more_headers, const work_slot* slot)
    : sink_(std::move(sink)),
      render_(std::move(render)),
      audit_(std::move(audit)),
      more_headers_(more_headers),
      slot_(slot ? *slot : nullptr) {}

  ~later_reply() override {
    auto expected = later_stage::handling;
    if (!done() && !sink_->stage_.compare_exchange_strong(expected, later_stage::dropped))
      complete_if_dropped();
  }

  bool is_awaited() const override { return !sink_->client_has_left(); }

private:
  void deliver(outcome result) override {
    auto answer =
      result.code == ec::version_conflict ? conflict_reply(result.text) : rendered(result);
    constexpr std::size_t version_bytes_max = 2'048; // proxies refuse responses with long headers
    if (result.ok() && !result.version.empty() && result.version.size() <= version_bytes_max)
      answer.more_headers.append("Nacre-Version: ").append(result.version).append("\r\n");
    if (result.ok()) // the result may be the answer of another node, which has failed
      finish_audit(audit_, answer);
    else
      audit_.finish(result);
    add_headers(answer, more_headers_);
    sink_->post(std::move(answer));
  }

  /// Catches exceptions, because this runs in an actor. The error has no path, because the request
  /// may no longer exist.
  reply rendered(const outcome& result) const {
    try {
      return render_(result);
    } catch (const std::exception& failure) {
      logs::api.error("answer-failed: {}", failure.what());
      return container_error(500, "the server failed to handle the request, see its log", "");
    }
  }

  std::shared_ptr<reply_sink> sink_;
  std::function<reply(const outcome&)> render_;
  audited_call audit_;
  /// A constant of the route, so the view stays valid.
  const std::string_view more_headers_;
  const work_slot slot_;
};

void http_call::refuse(result_code code, std::string_view text, unsigned status) const {
  throw refusal{error_reply(speaks, status, code, text)};
}

std::string_view http_call::search_text(std::string_view text, std::size_t bytes_max) const {
  if (text.size() <= bytes_max)
    return text;
  auto why = "the text to search for can have at most " + std::to_string(bytes_max) + " bytes";
  if (row && row->style == api_style::own)
    throw refusal{own_error(400, why)};
  refuse(result_code::parameter_validate_error, why);
}

void http_call::check(const checked_names& x) const {
  if (auto complaint = context().checks.names(x))
    throw refusal{param_check_error(*complaint)};
}

void http_call::refuse_number(std::string_view text) const {
  refuse(result_code::parameter_validate_error, not_a_number(text));
}

service_ref http_call::service() const {
  if (!service_)
    service_ = read_service();
  return service_;
}

service_ref http_call::read_service() const {
  auto& directory = context().naming.directory;
  if (speaks != dialect::result) {
    required("serviceName");
    return directory.shared_key({namespace_id(), v1_service.group, v1_service.name});
  }
  auto name = form_text("serviceName");
  auto grouped = form_text_or("groupName", default_group) + "@@" + name;
  auto parts = split_grouped_name(grouped);
  auto ns = form_text_or("namespaceId", default_namespace);
  check({.namespace_id = ns, .service_name = parts.name, .group = parts.group});
  return directory.shared_key({ns, parts.group, parts.name});
}

std::string http_call::text(std::string_view key) const {
  return speaks == dialect::result ? form_text(key) : std::string(required(key));
}

std::string http_call::text(std::string_view key, std::string_view otherwise) const {
  return speaks == dialect::result ? form_text_or(key, otherwise)
                                   : std::string(optional(key, otherwise));
}

std::int32_t http_call::number(std::string_view key) const {
  return speaks == dialect::result ? form_int(key) : required_int(key);
}

std::int32_t http_call::number(std::string_view key, std::int32_t otherwise) const {
  return speaks == dialect::result ? form_int_or(key, otherwise) : int_or(key, otherwise);
}

double http_call::decimal(std::string_view key, double otherwise) const {
  if (speaks == dialect::result)
    return form_double_or(key, otherwise);
  auto text = optional(key);
  if (text.empty())
    return otherwise;
  auto value = parse_double(text);
  if (!value)
    refuse_number(text);
  return *value;
}

bool http_call::flag(std::string_view key) const {
  return speaks == dialect::result ? form_bool(key) : parse_lenient_bool(required(key));
}

bool http_call::flag(std::string_view key, bool otherwise) const {
  if (speaks == dialect::result)
    return form_bool_or(key, otherwise);
  auto text = optional(key);
  return text.empty() ? otherwise : parse_lenient_bool(text);
}

std::string_view http_call::required(std::string_view key) const {
  auto value = params.find(key);
  if (!value || value->empty())
    throw refusal{text_error(400, "Param '" + std::string(key) + "' is required.")};
  return trim(*value);
}

std::string_view http_call::optional(std::string_view key, std::string_view otherwise) const {
  auto value = trim(params.find(key).value_or(""));
  return value.empty() ? otherwise : value;
}

std::int32_t http_call::required_int(std::string_view key) const {
  auto text = required(key);
  auto value = parse_int32(text);
  if (!value)
    throw refusal{text_error(400, not_a_number(text))};
  return *value;
}

std::int32_t http_call::int_or(std::string_view key, std::int32_t otherwise) const {
  return parse_int32(optional(key)).value_or(otherwise);
}

std::string_view http_call::first_of(std::initializer_list<std::string_view> keys,
                                     std::string_view otherwise) const {
  for (auto key : keys)
    if (auto value = optional(key); !value.empty())
      return value;
  return otherwise;
}

std::string http_call::form_text(std::string_view key, std::string_view type) const {
  auto value = params.joined(key);
  if (!value || is_blank(*value))
    throw refusal{result_error(400, result_code::parameter_missing,
                               "Required parameter '" + std::string(key) + "' type "
                                 + std::string(type) + " is not present")};
  return std::move(*value);
}

std::int32_t http_call::form_int(std::string_view key) const {
  auto text = form_text(key, "Integer");
  auto value = parse_spring_int(text);
  if (!value)
    throw refusal{result_error(400, result_code::parameter_validate_error, not_a_number(text))};
  return *value;
}

bool http_call::form_bool(std::string_view key) const {
  form_text(key, "Boolean");
  return form_bool_or(key, false);
}

double http_call::form_double(std::string_view key) const {
  form_text(key, "Double");
  return form_double_or(key, 0.0);
}

std::string http_call::form_text_or(std::string_view key, std::string_view otherwise) const {
  auto value = params.joined(key);
  return value && !is_blank(*value) ? std::move(*value) : std::string(otherwise);
}

bool http_call::form_bool_or(std::string_view key, bool otherwise) const {
  auto text = params.find(key);
  if (!text || is_blank(*text))
    return otherwise;
  auto value = parse_boolean(trim(*text));
  if (!value)
    throw refusal{result_error(400, result_code::parameter_validate_error,
                               "Invalid boolean value [" + shortened(*text, 64) + "]")};
  return *value;
}

std::int32_t http_call::form_int_or(std::string_view key, std::int32_t otherwise) const {
  auto text = params.find(key);
  return !text || is_blank(*text) ? otherwise : form_int(key);
}

double http_call::form_double_or(std::string_view key, double otherwise) const {
  auto text = params.find(key);
  if (!text || is_blank(*text))
    return otherwise;
  auto value = parse_double(*text);
  if (!value)
    throw refusal{result_error(400, result_code::parameter_validate_error, not_a_number(*text))};
  return *value;
}

std::string http_call::own_address() const {
  auto& cluster = context().cluster;
  return cluster ? cluster->self : join_host_port(env.own_ip, context().options.http.port);
}

std::string_view http_call::agent() const {
  return request.user_agent.empty() ? request.client_version : request.user_agent;
}

std::string_view http_call::raw_source_ip() const { return told_source(request); }

std::string http_call::source_ip() const {
  auto from = shortened(told_source(request), 64); // the committed history stores it
  make_valid_utf8(from);
  std::ranges::replace(from, '@', '?'); // so that no proxy can pretend to be a user
  return from;
}

std::string http_call::asked_by() const {
  return nacre::asked_by(caller ? caller->name : std::string(), source_ip());
}

shared_text http_call::caller_unless(std::string_view instance_ip) const {
  if (caller)
    return asked_by();
  auto source = told_source(request);
  if (source == instance_ip)
    return {};
  if (source.data() == request.remote_ip.str().data())
    return request.remote_ip; // no proxy in between
  return source_ip();
}

credentials http_call::credentials() const {
  auto text = [this](std::string_view key, std::string_view header) {
    return params.find(key).value_or(header);
  };
  return choose_login(text("Authorization", request.authorization),
                      text("accessToken", request.access_token), text("username", request.username),
                      text("password", request.password));
}

ticket_ptr http_call::later(std::function<reply(const outcome&)> render) const {
  has_ticket_ = true;
  sink_->stage_ = later_stage::handling;
  // Describing the call would take longer than registering an ephemeral instance.
  bool is_login = audit == audited::refusals && row && row->needs.what == protection::kind::open;
  bool is_recorded = audit == audited::everything || is_login;
  return std::make_shared<later_reply>(sink_, std::move(render),
                                       is_recorded ? audited_request(*this) : audited_call(),
                                       more_headers, slot);
}

std::optional<reply> http_call::change(replicated::command x, ticket_ptr answer) const {
  send_change(context(), proposal_of(std::move(x), std::move(answer)));
  return std::nullopt;
}

propose http_call::proposal_of(replicated::command x, ticket_ptr answer) const {
  return {.what = std::move(x),
          .by = asked_by(),
          .answer = std::move(answer),
          .if_version = if_version()};
}

std::string http_call::if_version() const {
  constexpr std::size_t bytes_max = std::size_t{64} * 1024;
  auto text = params.find("ifVersion");
  if (text && text->size() > bytes_max)
    throw refusal{
      own_error(400, "ifVersion has more than " + std::to_string(bytes_max) + " bytes")};
  // An empty variable of a script must not switch the condition off.
  if (text && is_blank(*text))
    throw refusal{
      own_error(400, "ifVersion must be none, or versions that are separated by commas")};
  return std::string(trim(text.value_or("")));
}

ticket_ptr http_call::later_done() const {
  return later([how = speaks](const outcome& result) { return done_reply(how, result); });
}

ticket_ptr http_call::later_json(std::string json) const {
  return later([how = speaks, json = std::move(json)](const outcome& result) {
    return done_reply(how, result, json);
  });
}

std::optional<reply> http_call::end() const {
  auto expected = later_stage::handling;
  if (!has_ticket_ || sink_->stage_.compare_exchange_strong(expected, later_stage::waiting))
    return std::nullopt;
  return container_error(503, "the write was interrupted, please try again", request.uri);
}

} // namespace nacre
