// Health and state of the node (Nacos `HealthController` and `ServerStateController`, and the
// probes of Spring Boot).
#include "http/api/state.hpp"

#include "actors/sites/feed_page.hpp"
#include "config/version.hpp"
#include "http/api/api_topics.hpp"
#include "http/server/server_status.hpp"
#include "http/status/store_problems.hpp"
#include "protocol/phrases.hpp"

namespace nacre {

namespace {

constexpr std::string_view not_ready = "naming not in readiness";

std::string readiness_problem(const http_call& c) {
  return describe(why_unready(c.context()), c.context());
}

std::optional<reply> liveness(http_call& c) {
  return c.speaks == dialect::result ? c.value("\"ok\"") : text_reply("OK");
}

/// The console of v3 reports a problem by the status too, other calls of v2 and v3 only in the
/// body.
std::optional<reply> show_readiness(http_call& c) {
  if (c.speaks != dialect::result)
    return readiness_v1(c);
  auto problem = readiness_problem(c);
  if (problem.empty())
    return c.value("\"ok\"");
  json_writer out;
  out.begin_object()
    .field("code", 30000)
    .field("message", std::string(not_ready) + ": " + problem)
    .null_field("data")
    .end_object();
  auto x = json_reply(out.take());
  x.status = c.row->scope == console_api ? 500 : 200;
  return x;
}

// --- Spring Boot ---

reply spring_reply(bool up, std::string_view otherwise) {
  json_writer out;
  out.begin_object().field("status", up ? "UP" : otherwise).end_object();
  auto x = json_reply(out.take());
  x.status = up ? 200 : 503;
  return x;
}

std::optional<reply> spring_health(http_call& c) {
  return spring_reply(server_status(c).up(), "DOWN");
}

/// A node that answers is alive, whatever its state.
std::optional<reply> spring_liveness(http_call&) { return spring_reply(true, {}); }

std::optional<reply> spring_readiness(http_call& c) {
  return spring_reply(readiness_problem(c).empty(), "OUT_OF_SERVICE");
}

// --- state ---

std::optional<reply> show_state(http_call& c) {
  auto& opts = c.context().options;
  bool standalone = opts.mode == node_mode::standalone;
  json_writer out;
  out
    .begin_object()
    // Nacos 2.3.0 renamed this key. Tools look for either name.
    .field("startup_mode", standalone ? "standalone" : "cluster")
    .field("standalone_mode", standalone ? "standalone" : "cluster")
    .null_field("function_mode")
    .field("version", "2.5.1")
    .field("nacre_version", NACRE_VERSION)
    .field("nacre_store", store_id(c.context()))
    .field("server_port", std::to_string(opts.http.port));
  auto& access = c.context().access.table;
  auto text = [](bool x) { return x ? "true" : "false"; };
  out.field("auth_enabled", text(access.is_enabled()))
    .field("login_page_enabled", text(access.is_enabled()))
    // Whether an administrator has to be created first.
    .field("auth_admin_request", text(access.is_enabled() && !access.now().view.has_admin()))
    .field("auth_system_type", opts.access.type)
    .field("console_ui_enabled", text(c.env.console != nullptr));
  out.field("config_retention_days", std::to_string(opts.configs.history_days))
    .field("maxContent", std::to_string(opts.configs.content_bytes_max))
    .field("isCapacityLimitCheck", text(opts.configs.checks_capacity))
    .field("defaultGroupQuota", std::to_string(opts.configs.group_quota))
    .field("defaultMaxSize", std::to_string(opts.configs.capacity_bytes_max));
  constexpr std::pair<std::string_view, std::string_view> fixed[] = {
    {"datasource_platform", ""},      {"plugin_datasource_log_enabled", "false"},
    {"notifyConnectTimeout", "100"},  {"notifySocketTimeout", "200"},
    {"isHealthCheck", "true"},        {"maxHealthCheckFailCount", "12"},
    {"isManageCapacity", "true"},     {"defaultClusterQuota", "100000"},
    {"defaultMaxAggrCount", "10000"}, {"defaultMaxAggrSize", "1024"},
  };
  for (auto& [name, value] : fixed)
    out.field(name, value);
  out.end_object();
  return c.value(out);
}

/// The console would show announcement and guide on its login page.
std::optional<reply> no_announcement(http_call& c) { return c.value("null"); }

} // namespace

reply readiness_v1(const http_call& c) {
  if (auto problem = readiness_problem(c); !problem.empty())
    return text_error(500, std::string(not_ready) + ": " + problem);
  auto problem = replication_problem(c.context());
  return text_reply(problem.empty() ? "OK" : phrases::ready_without_writes + problem);
}

std::vector<api_call> state_calls() {
  using enum http_method;
  using enum api_style;
  constexpr auto alive = "Says whether the node runs";
  constexpr auto ready = "Says whether the node is ready for requests";
  constexpr auto state = "Shows the version, the mode and settings of the node";
  return {
    {get, "/v1/console/health/liveness", main_api, liveness, v1, open_to_all, cost::small, alive},
    {get, "/v2/console/health/liveness", main_api, liveness, result, open_to_all, cost::small,
     alive},
    {get, "/v3/admin/core/state/liveness", admin_api, liveness, result, open_to_all, cost::small,
     alive},
    {get, "/v3/console/health/liveness", console_api, liveness, result, open_to_all, cost::small,
     alive},
    {get, "/actuator/health/liveness", main_api, spring_liveness, v1, open_to_all, cost::small,
     alive},

    {get, "/v1/console/health/readiness", main_api, show_readiness, v1, open_to_all, cost::small,
     ready},
    {get, "/v2/console/health/readiness", main_api, show_readiness, result, open_to_all,
     cost::small, ready},
    {get, "/v3/admin/core/state/readiness", admin_api, show_readiness, result, open_to_all,
     cost::small, ready},
    {get, "/v3/console/health/readiness", console_api, show_readiness, result, open_to_all,
     cost::small, ready},
    {get, "/actuator/health/readiness", main_api, spring_readiness, v1, open_to_all, cost::small,
     ready},
    {get, "/actuator/health", main_api, spring_health, v1, open_to_all, cost::small,
     "Says whether the node serves clients"},

    {get, "/v1/console/server/state", main_api, show_state, v1, open_to_all, cost::small, state},
    // The console expects this value without a result object.
    {get, "/v3/console/server/state", console_api, show_state, v1, open_to_all, cost::small, state},
    {get, "/v3/admin/core/state", admin_api, show_state, result, open_to_all, cost::small, state},

    {get, "/v1/console/server/announcement", main_api, no_announcement, rest_result, open_to_all,
     cost::small, "Returns the announcement of the console, which is always empty"},
    {get, "/v1/console/server/guide", main_api, no_announcement, rest_result, open_to_all,
     cost::small, "Returns the guide of the console, which is always empty"},
  };
}

} // namespace nacre
