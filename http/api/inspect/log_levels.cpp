// The levels of the log, in nacre's own call and in those of Nacos (`OperatorController`,
// `CoreOpsController`). They are those of this node, until it stops.
#include <algorithm>
#include <cctype>

#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "logging/logs.hpp"
#include "protocol/text/json_reader.hpp"

namespace nacre {

namespace {

/// Loggers of Nacos (`Loggers`), and the subjects that have their events.
constexpr std::pair<std::string_view, std::string_view> subjects_of_nacos[] = {
  {"naming-distro", "cluster"}, {"core-distro", "cluster"}, {"core-cluster", "cluster"},
  {"naming-raft", "store"},     {"core-raft", "store"},     {"naming-push", "clients"},
  {"naming-event", "clients"},  {"naming-rt", "clients"},   {"core-auth", "auth"},
};

/// Empty for all subjects.
std::string_view subject_of(std::string_view log_name) {
  for (auto* x : logs::all())
    if (log_name == x->name())
      return log_name;
  for (auto& [logger, subject] : subjects_of_nacos)
    if (log_name == logger)
      return subject;
  return {};
}

std::string lower(std::string_view text) {
  std::string result(text);
  std::ranges::transform(text, result.begin(),
                         [](unsigned char x) { return static_cast<char>(std::tolower(x)); });
  return result;
}

std::optional<reply> show_levels(http_call&) {
  json_writer out;
  out.begin_object().key("levels").begin_object();
  for (auto* x : logs::all()) {
    auto level = spdlog::level::to_string_view(x->level());
    out.field(x->name(), std::string_view(level.data(), level.size()));
  }
  out.end_object().end_object();
  return json_reply(out.take());
}

std::optional<reply> set_levels(http_call& c) {
  auto subject = c.optional("subject");
  if (!logs::set_level(subject, lower(c.required("level"))))
    return report_or_error(
      {ec::illegal_value, "the subject must be one of those that GET returns, or missing, and the "
                          "level trace, debug, info, warn, error or off"});
  return show_levels(c);
}

/// Sets the level of a logger of Nacos, such as `naming-distro`, or of a subject in `logging/logs`.
/// Any other name stands for all subjects.
void set_logger(const http_call& c, std::string_view name, std::string_view level) {
  if (!logs::set_level(subject_of(name), lower(level)))
    c.refuse(result_code::parameter_validate_error, "unknown log level");
}

std::optional<reply> set_logger_by_form(http_call& c) {
  auto name = c.text("logName");
  set_logger(c, name, c.text("logLevel"));
  return done_reply(c.speaks, {});
}

/// The body is `{"logName":…,"logLevel":…}`.
std::optional<reply> set_logger_by_json(http_call& c) {
  json_document body(c.request.body);
  auto name = body.root()["logName"].string();
  auto level = body.root()["logLevel"].string();
  if (!name || !level)
    c.refuse(result_code::parameter_missing, "the body must be JSON with 'logName' and 'logLevel'");
  set_logger(c, *name, *level);
  return c.value("null");
}

} // namespace

std::vector<api_call> log_calls() {
  using enum http_method;
  using enum api_style;
  constexpr auto admin = needs_resource("nacos/admin");
  constexpr auto set = "Sets the level of a logger";
  return {
    {get, "/nacre/admin/log", main_api, show_levels, own, needs_login(reveals::nothing),
     cost::small, "The level of each subject in the log"},
    {put, "/nacre/admin/log", main_api, set_levels, own, needs_admin, cost::small,
     "Sets the level of a subject, or of all"},

    {put, "/v1/ns/operator/log", main_api, set_logger_by_form, naming_v1, admin, cost::small, set},
    {put, "/v1/ns/ops/log", main_api, set_logger_by_form, naming_v1, admin, cost::small, set},
    {put, "/v3/admin/ns/ops/log", admin_api, set_logger_by_form, result,
     needs_resource("/v3/admin/ns/ops"), cost::small, set},
    {put, "/v2/core/ops/log", main_api, set_logger_by_json, result, admin, cost::small, set},
    {put, "/v3/admin/core/ops/log", admin_api, set_logger_by_json, result,
     needs_resource("/v3/admin/core/ops"), cost::small, set},
  };
}

} // namespace nacre
