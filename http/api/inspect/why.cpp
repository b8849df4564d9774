#include <algorithm>

#include "actors/cluster/cluster_context.hpp"
#include "actors/naming/override_json.hpp"
#include "actors/surveys/history_survey.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/inspect/discovery_states.hpp"
#include "http/api/inspect/instance_states.hpp"
#include "http/api/naming/service_json.hpp"
#include "http/api/sites/service_sites.hpp"
#include "protocol/nacos/model_json.hpp"
#include "protocol/text/text.hpp"
#include "protocol/wire/record_version.hpp"

namespace nacre {

namespace {

/// Maximum number of instances in an answer. Further ones are only counted.
constexpr std::size_t states_max = 1'000;

/// The node that decides whether the client is alive.
std::string home_of(const node_context& node, const service_ref& service, const client_id& client) {
  auto& cluster = node.cluster;
  if (!cluster)
    return {};
  if (client.kind == client_kind::connection)
    return cluster->self;
  if (client.kind != client_kind::remote_connection)
    return std::string(cluster->now()->responsible_for(client));
  auto known = cluster->replicas.find(client, service->view());
  return known && known->owner ? known->owner->node : std::string();
}

void write_values(json_writer& out, const instance& x, bool healthy) {
  out.begin_object()
    .field("healthy", healthy)
    .field("enabled", x.enabled)
    .field("weight", x.weight)
    .key("metadata");
  write(out, x.metadata.map());
  out.end_object();
}

void write_state(json_writer& out, const node_context& node, const service_ref& service,
                 const instance_state& x) {
  auto& client = x.published_by.lease->client;
  out.begin_object()
    .field("namespaceId", service->namespace_id)
    .field("service", service->grouped_name())
    .field("instance", x.reported.metadata_id())
    .field("ephemeral", x.reported.ephemeral)
    .field("client", client.to_string())
    .field("node", home_of(node, service, client))
    .field("state", x.name())
    .field("why", x.why())
    .key("reported");
  write_values(out, x.reported, x.reported.healthy);
  if (!x.reported.ephemeral)
    out.field("version", version_of(x.reported));
  if (x.changed) {
    write_override(out.key("override").begin_object(), x.reported.metadata_id(), *x.changed);
    out.end_object();
  } else {
    out.null_field("override");
  }
  out.key("consumers");
  x.effective.enabled && !x.is_avoided ? write_values(out, x.effective, x.shown_healthy)
                                       : (void)out.null();
  write_discovery(out, node, x);
  out.end_object();
}

void write_settings(json_writer& out, const node_context& node, const service_view& x,
                    std::string_view address) {
  out.begin_object()
    .field("namespaceId", x.key->namespace_id)
    .field("service", x.key->grouped_name())
    .field("protectThreshold", x.protect_threshold())
    .field("ephemeral", x.kind != service_kind::persistent)
    .key("metadata");
  write(out, metadata_of(x));
  write_discovery(out, node, x);
  if (x.foreign)
    write_sites(out, node, x, address);
  out.end_object();
}

/// The instances that a request asks about, and their services, as JSON.
struct present_states {
  std::string instances;
  std::string services;
  std::size_t found = 0;
  /// The services that have the instance at another site.
  std::size_t foreign_services = 0;
  /// The request is about a service that exists, maybe without instances.
  bool has_service = false;
  /// Only one namespace and group were searched.
  bool is_about_service = false;
  std::vector<std::string> unloaded_sites;
  /// Where else to look. Empty if there are instances.
  std::string_view hint;
};

present_states states_here(const node_context& node, const history_filter& wanted) {
  present_states result;
  json_writer out;
  out.begin_array();
  json_writer services;
  services.begin_array();
  auto add = [&](const service_ref& service, const service_view_ptr& view) {
    if (!view)
      return;
    bool is_named = !wanted.service.empty() && (view->listed || view->foreign);
    bool is_foreign = !wanted.address.empty() && result.foreign_services < states_max
                      && !site_with_instance(*view, wanted.address).empty();
    result.has_service = is_named && wanted.address.empty();
    result.foreign_services += is_foreign ? 1 : 0;
    bool is_written = is_named || is_foreign;
    if (is_written)
      write_settings(services, node, *view, wanted.address);
    for_each_state(*view, wanted.address, [&](const instance_state& x) {
      if (result.found++ >= states_max)
        return;
      if (!std::exchange(is_written, true))
        write_settings(services, node, *view, wanted.address);
      write_state(out, node, service, x);
    });
  };
  if (wanted.service.empty()) {
    node.naming.directory.for_each(
      [&](const service_ref& service, const service_actor&, const service_view_ptr& view) {
        if (wanted.namespace_id.empty() || service->namespace_id == wanted.namespace_id)
          add(service, view);
      });
  } else {
    result.is_about_service = true;
    auto service = make_service_ref({wanted.namespace_id, wanted.group, wanted.service});
    add(service, node.naming.directory.find(service->view()));
    result.unloaded_sites = unloaded_sites(node, service->view());
  }
  // Refusals are not in the history, because anyone could fill it with them.
  if (result.found == 0 && node.access.table.protects(access_scope::client))
    result.hint = "If the application is running, its registration may have been refused: see "
                  "nacre audit --result refused";
  result.instances = out.end_array().take();
  result.services = services.end_array().take();
  return result;
}

void write_row(json_writer& out, const history_row& x) {
  out.begin_object()
    .field("at", x.at_ms)
    .field("namespaceId", x.namespace_id)
    .field("service", x.service)
    .field("what", x.what)
    .field("why", x.why)
    .field("client", x.client)
    .key("instances")
    .begin_array();
  for (auto address : split(x.instances, ','))
    if (!address.empty())
      out.string(address);
  out.end_array().field("by", x.by).end_object();
}

outcome report(const present_states& now, const std::vector<node_history>& nodes) {
  auto history = merged_history(nodes);
  if (now.found == 0 && now.foreign_services == 0 && !now.has_service && history.empty()) {
    std::string text = "no node remembers such a service or instance";
    if (now.is_about_service)
      text += " in this namespace and group. To search all, use nacre find";
    for (auto& x : nodes)
      if (!x.missing.empty())
        text += ". But the history of " + x.node + " is missing: " + x.missing;
    if (!now.unloaded_sites.empty())
      text += ". The site " + now.unloaded_sites.front() + " has not been loaded, see nacre sites";
    if (!now.hint.empty())
      text.append(". ").append(now.hint);
    return {ec::service_not_found, text};
  }
  json_writer out;
  out.begin_object()
    .key("instances")
    .raw(now.instances)
    .field("found", now.found)
    .key("services")
    .raw(now.services);
  if (!now.hint.empty())
    out.field("hint", now.hint);
  out.key("unloadedSites").begin_array();
  for (auto& x : now.unloaded_sites)
    out.string(x);
  out.end_array().key("history").begin_array();
  for (auto& x : history)
    write_row(out, x);
  out.end_array().key("missingNodes").begin_array();
  for (auto& x : nodes)
    if (!x.missing.empty())
      out.begin_object().field("node", x.node).field("why", x.missing).end_object();
  out.end_array().end_object();
  return {ec::none, out.take()};
}

/// The service, or all services, that callers need a permission for.
service_ref explained_service(const http_call& c) {
  auto service = named_service(c, "service");
  return service ? service : make_service_ref({c.optional("namespaceId", "*"), "", ""});
}

/// Says where an instance is, in which state, and what happened to it on any node. The request
/// names a service, an instance or both.
std::optional<reply> explain_instances(http_call& c) {
  history_filter wanted;
  wanted.address = c.optional("instance");
  if (auto service = named_service(c, "service"))
    std::tie(wanted.namespace_id, wanted.group, wanted.service) =
      std::tie(service->namespace_id, service->group, service->name);
  else if (wanted.address.empty())
    return report_or_error({ec::illegal_value,
                            "specify a service, an instance or both, for example "
                            "service=shop or instance=10.0.0.1:8080"});
  else if (auto scope = explained_service(c); scope->namespace_id != "*")
    wanted.namespace_id = scope->namespace_id;
  auto now = states_here(c.context(), wanted);
  survey_history(
    c.context(), std::move(wanted),
    [now = std::move(now)](const std::vector<node_history>& nodes) { return report(now, nodes); },
    c.later(report_or_error));
  return std::nullopt;
}

} // namespace

std::vector<api_call> why_calls() {
  return {
    {http_method::get, "/nacre/admin/why", main_api, explain_instances, api_style::own,
     needs_naming, cost::cluster,
     "Where an instance is, why consumers see it as they do, and what happened to it",
     call_details{.service = explained_service}},
  };
}

} // namespace nacre
