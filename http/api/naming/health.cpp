// Health of instances, and the checks that determine it (Nacos `HealthController`).
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/caller_rights.hpp"
#include "http/api/confirmation.hpp"
#include "http/api/naming/instance_form.hpp"
#include "http/api/naming/service_lookup.hpp"
#include "protocol/parse_span.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

struct health_form {
  std::string ip;
  std::uint16_t port = 0;
  std::string cluster;
  bool healthy = true;
};

health_form read_health_form(const http_call& c) {
  health_form form;
  bool v1 = c.speaks != dialect::result;
  if (!v1)
    form.healthy = c.flag("healthy"); // reported first if others are missing, too
  form.ip = c.text("ip");
  form.port = checked_port(c.number("port"));
  form.cluster = c.text("clusterName", default_cluster);
  if (v1) {
    auto healthy = c.first_of({"healthy", "valid"}, "");
    if (healthy.empty())
      c.refuse(result_code::parameter_missing, "Param 'healthy' is required.");
    form.healthy = parse_lenient_bool(healthy);
  }
  return form;
}

/// Whether only operators set the health of the cluster's instances, because it has no health
/// check.
bool is_set_by_hand(const service_view& view, const std::string& cluster) {
  return cluster_of(view.metadata, cluster).checker.type == health_checker::kind::none;
}

bool has_persistent_instance(const service_view& view, const health_form& form) {
  auto published = view.publications.find(client_id{form.ip, form.port, client_kind::persistent});
  return published && (*published)->instances.front().cluster_name == form.cluster;
}

std::optional<reply> set_health(http_call& c) {
  auto service = c.service();
  auto form = read_health_form(c);
  auto view = find_listed(c, service->view());
  if (!view || !is_set_by_hand(*view, form.cluster))
    c.refuse(result_code::server_error, "health check is still working, service: "
                                          + service->grouped_name() + ", cluster: " + form.cluster);
  client_id client{form.ip, form.port, client_kind::persistent};
  replicated::set_health change{replicated::name_of(*service), client.ip.str(), client.port,
                                form.healthy};
  if (has_persistent_instance(*view, form))
    return c.change(std::move(change));
  if (view->kind == service_kind::ephemeral)
    return done_reply(c.speaks, {}); // nothing to set, and no reason to wait for consensus
  auto answer = c.later_done();
  auto look_again = [node = c.env.context, by = std::string(c.asked_by()), service, form, change,
                     answer] {
    auto now = node->naming.directory.find(service->view());
    if (now && has_persistent_instance(*now, form))
      send_change(*node, {change, by, answer});
    else
      complete(answer); // Nacos ignores unknown instances
  };
  after_confirmation(c, answer, std::move(look_again));
  return std::nullopt;
}

std::optional<reply> show_server_health(http_call& c) {
  auto port = std::to_string(c.context().options.http.port);
  auto total = std::to_string(c.context().naming.directory.listed());
  return c.value(R"({"msg":"Hello! I am Nacos-Naming and healthy! total services: )" + total
                 + ", local port:" + port + "\"}");
}

std::optional<reply> list_checkers(http_call& c) {
  return c.value(R"({"TCP":{},"HTTP":{"path":"","headers":"","expectedResponseCode":200},)"
                 R"("MYSQL":{"user":null,"pwd":null,"cmd":null},"NONE":{}})");
}

std::optional<reply> show_check_results(http_call& c) {
  describe_health request;
  request.service = named_service(c, "service");
  request.namespace_id = c.optional("namespaceId");
  if (auto text = c.optional("dead_for"); !text.empty()) {
    request.dead_for = parse_span(text);
    if (!request.dead_for)
      return report_or_error({ec::illegal_value, "dead_for must be a duration such as 7d or 90s"});
  }
  request.offset = static_cast<std::size_t>(std::max(c.int_or("offset", 0), 0));
  request.limit = static_cast<std::size_t>(std::clamp(c.int_or("limit", 100), 0, 10'000));
  request.rights = rights_of(c);
  request.answer = c.later(report_or_error);
  caf::anon_send(c.context().naming.health_check.get(), std::move(request));
  return std::nullopt;
}

} // namespace

std::vector<api_call> health_calls() {
  using enum http_method;
  using enum api_style;
  constexpr auto set = "Sets the health of a persistent instance that has no health check";
  constexpr auto server = "Says that the node works, with its number of services";
  constexpr auto checkers = "Lists the types of health checks";
  constexpr auto results = "Results of the health checks of persistent instances";
  return {
    {put, "/v1/ns/health", main_api, set_health, naming_v1, needs_naming, cost::small, set},
    {put, "/v1/ns/health/instance", main_api, set_health, naming_v1, needs_naming, cost::small,
     set},
    {put, "/v2/ns/health", main_api, set_health, naming, needs_naming, cost::small, set},
    {put, "/v2/ns/health/instance", main_api, set_health, naming, needs_naming, cost::small, set},
    {put, "/v3/admin/ns/health/instance", admin_api, set_health, naming, needs_naming, cost::small,
     set},

    {get, "/v1/ns/health/server", main_api, show_server_health, naming_v1,
     needs_login(reveals::nothing), cost::small, server},
    {get, "/v1/ns/health/checkers", main_api, list_checkers, naming_v1,
     needs_login(reveals::nothing), cost::small, checkers},
    {get, "/v3/admin/ns/health/checkers", admin_api, list_checkers, naming,
     needs_login(reveals::nothing), cost::small, checkers},

    {get, "/nacre/admin/health", main_api, show_check_results, own, needs_login(reveals::permitted),
     cost::report, results},
  };
}

} // namespace nacre
