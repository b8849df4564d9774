// For Prometheus: the metrics of the node, and the instances of all services for its service
// discovery (`http_sd_configs`).
#include <cctype>
#include <map>

#include "actors/cluster/readiness.hpp"
#include "actors/cluster/warm_up.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/caller_rights.hpp"
#include "http/metrics/metric_families.hpp"
#include "http/server/check_access.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

std::optional<reply> show_metrics(http_call& c) {
  metric_families all;
  add_nacos_metrics(all, c);
  if (c.caller ? rights_of(c).may_read_all_namespaces() : !is_protected(c, *c.row))
    add_nacos_rankings(all, c.context());
  add_node_metrics(all, c);
  if (c.env.times)
    add_request_metrics(all, *c.env.times, c.context().clock.steady());
  reply x;
  x.content_type = "text/plain;version=0.0.4;charset=utf-8";
  x.body = to_text(all);
  return x;
}

// --- service discovery ---

/// Prometheus refuses a whole list if one name is invalid. Names that start with `__` have a
/// meaning for Prometheus, so clients can't choose them.
std::string label_name(std::string_view key) {
  std::string name(key);
  for (auto& x : name)
    if (!std::isalnum(static_cast<unsigned char>(x)))
      x = '_';
  name.erase(0, std::min(name.find_first_not_of('_'), name.size()));
  if (!name.empty() && std::isdigit(static_cast<unsigned char>(name[0])))
    name.insert(0, "_");
  return name;
}

void write_target(json_writer& out, const service_key& service, const instance& x) {
  std::map<std::string, std::string> labels;
  for (auto& [key, value] : x.metadata)
    if (auto name = label_name(key); !name.empty())
      labels[name] = value;
  labels["__meta_clusterName"] = x.cluster_name.str();
  labels["__meta_nacos_namespace"] = service.namespace_id;
  labels["__meta_nacos_group"] = service.group;
  labels["__meta_nacos_service"] = service.name;
  labels["__meta_nacos_healthy"] = x.healthy ? "true" : "false";
  out.begin_object().key("targets").begin_array().string(join_host_port(x.ip.str(), x.port));
  out.end_array().key("labels").begin_object();
  for (auto& [name, value] : labels)
    out.field(name, value);
  out.end_object().end_object();
}

/// @param name only services with this name, in any group. Empty for all
void write_targets(json_writer& out, const http_call& c, const read_rights& rights,
                   std::string_view namespace_id, std::string_view name) {
  auto& directory = c.context().naming.directory;
  directory.for_each_listed({namespace_id, "", ""}, [&](const service_ref& key) {
    if ((name.empty() || key->name == name) && rights.may_read(key->view()))
      if (auto view = directory.find(key->view()))
        view->for_each_instance(
          [&](const publication&, const instance& x) { write_target(out, *key, x); });
    return true;
  });
}

/// Prometheus keeps its targets after an error.
obstacle why_no_empty_targets(const node_context& node, std::string_view namespace_id,
                              std::string_view name) {
  auto why = why_no_empty_list(node);
  return why == obstacle::none && awaits_any(node, namespace_id, name) ? obstacle::warming_up : why;
}

/// @param namespace_id nothing for all namespaces
std::optional<reply> targets(const http_call& c, const std::optional<std::string>& namespace_id,
                             std::string_view name) {
  auto namespaces =
    namespace_id ? std::vector{*namespace_id} : c.context().naming.directory.namespaces();
  auto rights =
    c.context().options.access.filters_discovery ? rights_of(c) : read_rights::unlimited();
  json_writer out;
  out.begin_array();
  for (auto& x : namespaces)
    write_targets(out, c, rights, x, name);
  out.end_array();
  if (out.view() == "[]")
    if (auto why = why_no_empty_targets(c.context(), namespace_id.value_or(""), name);
        why != obstacle::none)
      return container_error(503, withheld_list_text(why, c.context()), c.request.uri);
  auto x = json_reply(out.take());
  x.content_type = "application/json;charset=UTF-8";
  return x;
}

std::optional<reply> all_targets(http_call& c) { return targets(c, std::nullopt, ""); }

/// `/prometheus/namespaceId/{namespace}` and `…/service/{name}`.
std::optional<reply> some_targets(http_call& c) {
  constexpr std::string_view before = "/prometheus/namespaceId/";
  constexpr std::string_view between = "/service/";
  auto rest = c.request.uri.substr(c.request.uri.find(before) + before.size());
  auto end = rest.find(between);
  auto name = end == rest.npos ? std::string() : url_decoded(rest.substr(end + between.size()));
  auto namespace_id = url_decoded(rest.substr(0, end));
  if (!name || !namespace_id)
    return container_error(400, "the path is not valid UTF-8", c.request.uri);
  return targets(c, namespace_id, *name);
}

} // namespace

std::vector<api_call> metric_calls() {
  using enum http_method;
  using enum api_style;
  constexpr call_details with_basic{.basic_login = true};
  constexpr auto list = "Lists instances for the service discovery of Prometheus";
  return {
    {get, "/actuator/prometheus", main_api, show_metrics, v1, open_with_filter, cost::feed,
     "Returns the metrics of this node", with_basic},
    {get, "/prometheus", main_api, all_targets, v1, needs_login(reveals::permitted), cost::scan,
     list, with_basic},
    {get, "/prometheus/namespaceId/*", main_api, some_targets, v1, needs_login(reveals::permitted),
     cost::scan, list, with_basic},
    {get, "/prometheus/namespaceId/*/service/*", main_api, some_targets, v1,
     needs_login(reveals::permitted), cost::scan, list, with_basic},
  };
}

} // namespace nacre
