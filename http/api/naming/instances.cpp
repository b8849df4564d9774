// Instances in /v1, /v2 and /v3 (Nacos `InstanceController`).
#include "actors/cluster/readiness.hpp"
#include "actors/naming/commands.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/naming/beat.hpp"
#include "http/api/naming/catalog.hpp"
#include "http/api/naming/instance_form.hpp"
#include "http/api/naming/instance_patch.hpp"
#include "http/api/naming/metadata_batch.hpp"
#include "http/api/naming/service_lookup.hpp"
#include "http/api/spring_parameters.hpp"
#include "net/plain_address.hpp"
#include "protocol/model/client_agent.hpp"
#include "protocol/nacos/dubbo_queries.hpp"
#include "protocol/nacos/host_json.hpp"
#include "protocol/nacos/model_json.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

// --- writes ---

std::optional<reply> register_instance_call(http_call& c) {
  auto form = read_instance_form(c);
  if (form.what.ephemeral)
    c.audit = audited::refusals;
  change_cause cause{change_reason::request, c.caller_unless(form.what.ip)};
  auto seen = form.what.ephemeral ? std::string() : c.if_version();
  naming::register_instance(c.context(), std::move(form.service), std::move(form.what),
                            std::move(cause), c.later_done(), std::move(seen));
  return std::nullopt;
}

std::optional<reply> register_or_renew(http_call& c) {
  return c.flag("heartBeat", false) ? heartbeat_v3(c) : register_instance_call(c);
}

/// Without `ephemeral`, a request means the only instance with this address, of either kind.
void find_kind(const http_call& c, instance_form& form) {
  if (!c.optional("ephemeral").empty())
    return;
  auto view = c.context().naming.directory.find(form.service->view());
  if (!view)
    return;
  auto& x = form.what;
  auto exists = [&](client_kind kind) {
    return view->publications.find(client_id{x.ip, x.port, kind}) != nullptr;
  };
  bool is_ephemeral = exists(client_kind::ephemeral);
  if (is_ephemeral != exists(client_kind::persistent))
    x.ephemeral = is_ephemeral;
}

std::optional<reply> deregister_instance_call(http_call& c) {
  auto form = read_instance_form(c, {.legal = false});
  find_kind(c, form);
  if (form.what.ephemeral)
    c.audit = audited::refusals;
  auto seen = form.what.ephemeral ? std::string() : c.if_version();
  naming::deregister_instance(c.context(), std::move(form.service), form.what,
                              {change_reason::request, c.caller_unless(form.what.ip)},
                              c.later_done(), std::move(seen));
  return std::nullopt;
}

std::string no_service_text(const http_call& c, const instance_form& form) {
  auto& key = *form.service;
  auto text = "service not found, namespace: " + key.namespace_id + ", service: ";
  if (c.speaks == dialect::result)
    return text + key.grouped_name();
  return text + "Service{namespace='" + key.namespace_id + "', group='" + key.group + "', name='"
         + key.name + "', ephemeral=" + (form.what.ephemeral ? "true" : "false") + ", revision=0}";
}

/// As in Nacos, missing parameters reset weight, state and metadata to the defaults.
std::optional<reply> update_instance_call(http_call& c) {
  auto form = read_instance_form(c);
  if (!find_listed(c, form.service->view()))
    c.refuse(result_code::instance_error, no_service_text(c, form));
  auto& x = form.what;
  instance_override content{x.weight, x.enabled, x.metadata};
  std::vector<override_change> changes{{x.metadata_id(), content}};
  if (must_stay_offline(c, form))
    changes = {{x.metadata_id(), content, override_change::kind::set_weight},
               {x.metadata_id(), content, override_change::kind::set_metadata}};
  return c.change(
    replicated::put_overrides{replicated::name_of(*form.service), std::move(changes)});
}

// --- single instances ---

reply describe_instance(const http_call& c, const service_key& service, std::string_view ip) {
  auto key = service.view();
  auto port = checked_port(c.number("port"));
  auto x = find_or_refuse_instance(c, key, ip, port, c.text("clusterName", default_cluster));
  json_writer out;
  if (c.row->is_v3()) {
    write_host(out, key, x, x.healthy);
    return c.value(out);
  }
  out.begin_object()
    .field(c.speaks == dialect::result ? "serviceName" : "service", key.grouped_name())
    .field("ip", x.ip)
    .field("port", x.port)
    .field("clusterName", x.cluster_name)
    .field("weight", x.weight)
    .field("healthy", x.healthy)
    .key("instanceId");
  auto id = x.instance_id(key);
  id.empty() ? out.null() : out.string(id);
  write(out.key("metadata"), x.metadata);
  out.end_object();
  return c.value(out);
}

std::optional<reply> show_instance(http_call& c) {
  auto service = c.service();
  return describe_instance(c, *service, c.text("ip"));
}

std::optional<reply> show_instance_v2(http_call& c) {
  spring_text(c, "serviceName");
  auto ip = spring_text(c, "ip");
  spring_text(c, "port", "Integer");
  return describe_instance(c, *c.service(), ip);
}

// --- lists for consumers. They share the text of the instances, which is rendered once. ---

/// The response instead of a withheld list. Null if the caller gets the list after all.
rendered_list_ptr substitute_list(const http_call& c, const service_key_view& key,
                                  std::string_view clusters, obstacle why) {
  if (why == obstacle::warming_up) {
    if (find_warm_up_caller({.agent = c.agent()})->gets == substitute::outdated_list)
      return std::make_shared<const rendered_list>(
        render_list(key, clusters, std::make_shared<const rendered_hosts>(),
                    c.switches()->default_push_cache_millis, wall_time(), false));
    if (c.optional("udpPort") == "0")
      return nullptr;
  }
  // Python's SDK would raise the error in `subscribe`, and never ask again.
  if (c.agent().starts_with("Nacos-Python-Client") || is_connection_test_of_dubbo(key.name))
    return nullptr;
  c.refuse(result_code::server_error, withheld_list_text(why, c.context()), 503);
}

/// Where the caller gets UDP pushes, if it requests them and its agent supports them.
std::optional<client_id> push_target(const http_call& c, std::string_view ip,
                                     std::string_view port_text) {
  auto port = parse_int32(port_text).value_or(0);
  if (port <= 0 || port > 65535 || !qualifies_for_udp_push(c.agent(), *c.switches()))
    return {};
  boost::system::error_code ec;
  auto address = plain_address(boost::asio::ip::make_address(std::string(ip), ec));
  if (ec)
    return {}; // not an address for datagrams, but the client polls anyway
  auto target = address.to_string();
  // A TCP connection from that address proves that the caller owns it.
  if (target == c.request.remote_ip.str())
    c.context().push.targets.prove(target, c.context().clock.steady());
  else if (c.context().options.push.udp_caller_only)
    return {};
  return client_id{target, static_cast<std::uint16_t>(port)};
}

void subscribe_by_query(const http_call& c, const service_key_view& key, std::string_view clusters,
                        const client_id& client, list_id answered = {}) {
  std::string agent = shortened(c.agent(), 128);
  make_valid_utf8(agent);
  naming::subscribe(c.context(), key, client, clusters,
                    {shortened(c.optional("app"), 128), std::move(agent)}, answered);
}

/// The response to a query for instances, also for a service that doesn't exist.
/// @param subscribes the address to subscribe, even if the query is refused
rendered_list_ptr list_of(const http_call& c, const service_key_view& key,
                          const instance_selection& wanted,
                          const std::optional<client_id>& subscribes = {}) {
  auto cache_millis = c.switches()->default_push_cache_millis;
  auto least_time = c.context().least_ref_time();
  auto view = c.context().naming.directory.find(key);
  if (!view || view->instances == 0)
    c.context().bridges.missing.note(key);
  list_caller caller{.agent = c.agent()};
  bool is_slow = view && view->is_slow_to_render(wanted, cache_millis);
  if (is_slow)
    query_rounds::share(view, least_time, c.context().clock);
  auto why = why_withheld(c.context(), caller, key, view.get(), wanted.clusters);
  if (subscribes && (why != obstacle::none || is_slow))
    subscribe_by_query(c, key, wanted.clusters, *subscribes);
  if (why != obstacle::none)
    if (auto list = substitute_list(c, key, wanted.clusters, why))
      return list;
  if (is_slow)
    c.defer();
  auto list = view ? view->rendered(wanted, cache_millis)
                   : std::make_shared<const rendered_list>(
                       render_list(key, wanted.clusters, std::make_shared<const rendered_hosts>(),
                                   cache_millis, c.context().next_ref_time()));
  if (subscribes) {
    auto id = view ? view->id_of(*list->array) : list_id{0, list->array->digest()};
    subscribe_by_query(c, key, wanted.clusters, *subscribes, wanted.healthy_only ? list_id() : id);
  }
  if (view)
    if (auto time = std::max(least_time, view->ref_time); time > list->ref_time)
      return std::make_shared<const rendered_list>(with_ref_time(*list, time));
  return list;
}

std::optional<reply> list_for_consumers_v1(http_call& c) {
  c.required("serviceName");
  service_key_view key{c.namespace_id(), c.v1_service.group, c.v1_service.name};
  auto clusters = c.optional("clusters");
  bool healthy_only = equals_ignore_case(c.optional("healthyOnly"), "true");
  auto list = list_of(c, key, {clusters, healthy_only, true},
                      push_target(c, c.optional("clientIP"), c.optional("udpPort")));
  reply x;
  x.content_type = application_json;
  x.shared = list->parts();
  x.long_part = &list->array->json;
  x.shared_owner = std::move(list);
  return x;
}

std::optional<reply> list_for_consumers_v2(http_call& c) {
  if (is_blank(spring_text(c, "serviceName")))
    c.refuse(result_code::parameter_validate_error,
             "Param 'serviceName' is illegal, serviceName is blank");
  auto key = c.service();
  auto clusters = c.text("clusterName", "");
  auto list = list_of(c, key->view(), {clusters, c.flag("healthyOnly", false), true},
                      push_target(c, c.text("ip", ""), c.text("port", "")));
  auto x = result_reply(list, list->parts());
  x.long_part = &list->array->json;
  return x;
}

std::optional<reply> list_for_consumers_v3(http_call& c) {
  auto key = c.service();
  auto clusters = c.text("clusterName", "");
  auto list = list_of(c, key->view(), {clusters, false, true});
  auto x = result_reply(list, {std::string_view(), list->hosts()});
  x.long_part = &list->array->json;
  return x;
}

// --- states ---

/// The last segment of the path.
std::string key_in_path(const http_call& c) {
  auto key = url_decoded(c.request.uri.substr(c.request.uri.rfind('/') + 1));
  if (!key)
    c.refuse(result_code::parameter_validate_error, "invalid escape in the path");
  make_valid_utf8(*key);
  return std::move(*key);
}

/// Reads the service from `[namespace##]group@@name`.
std::optional<reply> list_states(http_call& c) {
  auto text = c.speaks == dialect::result ? key_in_path(c) : c.text("key");
  auto mark = text.find("##");
  auto ns = mark == text.npos ? std::string(default_namespace) : text.substr(0, mark);
  auto grouped = mark == text.npos ? text : text.substr(mark + 2);
  auto parts = checked_grouped_name(c, grouped);
  json_writer out;
  out.begin_object().key("ips").begin_array();
  if (auto view = find_listed(c, {ns, parts.group, parts.name}))
    view->for_each_instance([&](const publication&, const instance& x) {
      out.string(x.ip + ':' + std::to_string(x.port) + '_' + (x.healthy ? "true" : "false"));
    });
  out.end_array().end_object();
  return json_reply(out.take()); // in v2, too
}

/// Some calls of v2 report a missing name before a missing permission.
service_ref required_service(const http_call& c) { return c.service(); }

std::vector<api_call> instance_queries() {
  using enum http_method;
  using enum api_style;
  // The key can name a service in any namespace.
  constexpr auto any_service = needs_resource("nacos/admin");
  constexpr call_details v2{.service = required_service};
  constexpr auto show = "Shows an instance";
  constexpr auto list = "Lists the instances that consumers of a service get";
  constexpr auto list_all = "Lists all instances of a service";
  constexpr auto states = "Lists which instances of a service are healthy";
  return {
    {get, "/v1/ns/instance", main_api, show_instance, naming_v1, needs_naming, cost::small, show},
    {get, "/v2/ns/instance", main_api, show_instance_v2, naming, needs_naming, cost::small, show,
     v2},
    {get, "/v3/admin/ns/instance", admin_api, show_instance, naming, needs_naming, cost::small,
     show},

    {get, "/v1/ns/instance/list", main_api, list_for_consumers_v1, naming_v1, needs_naming,
     cost::if_slow(cost::list), list},
    {get, "/v2/ns/instance/list", main_api, list_for_consumers_v2, naming, needs_naming,
     cost::if_slow(cost::list), list},
    {get, "/v3/client/ns/instance/list", main_api, list_for_consumers_v3, naming, needs_naming,
     cost::if_slow(cost::list), list},
    {get, "/v3/admin/ns/instance/list", admin_api, list_instances_v3, naming, needs_naming,
     cost::scan_if<names_large_service>, list_all},
    {get, "/v3/console/ns/instance/list", console_api, page_of_instances_v3, naming, needs_naming,
     cost::scan_if<names_large_service>, "Lists all instances of a service, by page"},

    {get, "/v1/ns/instance/statuses", main_api, list_states, naming_v1, any_service, cost::scan,
     states},
    {get, "/v2/ns/instance/statuses/*", main_api, list_states, naming, any_service, cost::scan,
     states},
  };
}

std::vector<api_call> metadata_batch_calls() {
  using enum http_method;
  using enum api_style;
  constexpr auto tag = "Adds metadata to several instances of a service";
  constexpr auto untag = "Removes metadata from several instances of a service";
  return {
    {put, "/v1/ns/instance/metadata/batch", main_api, change_metadata, naming_v1, needs_naming,
     cost::batch, tag},
    {put, "/v2/ns/instance/metadata/batch", main_api, change_metadata, naming, needs_naming,
     cost::batch, tag},
    {put, "/v3/admin/ns/instance/metadata/batch", admin_api, change_metadata, naming, needs_naming,
     cost::batch, tag},
    {del, "/v1/ns/instance/metadata/batch", main_api, change_metadata, naming_v1, needs_naming,
     cost::batch, untag},
    {del, "/v2/ns/instance/metadata/batch", main_api, change_metadata, naming, needs_naming,
     cost::batch, untag},
    {del, "/v3/admin/ns/instance/metadata/batch", admin_api, change_metadata, naming, needs_naming,
     cost::batch, untag},
  };
}

} // namespace

std::vector<api_call> instance_calls() {
  using enum http_method;
  using enum api_style;
  constexpr call_details registers{.registers = true};
  constexpr call_details v2{.service = required_service};
  constexpr call_details registers_v2{.service = required_service, .registers = true};
  constexpr call_details with_group{.service = service_with_group};
  constexpr call_details beats_v2{.service = service_with_group, .registers = true};
  constexpr auto add = "Registers an instance";
  constexpr auto add_or_renew = "Registers an instance, or only renews it with heartBeat=true";
  constexpr auto renew = "Renews an instance with a heartbeat, which can also register it";
  constexpr auto replace = "Overrides weight, state and metadata of an instance";
  constexpr auto change = "Changes weight, state or metadata of an instance";
  constexpr auto remove = "Deregisters an instance";
  std::vector<api_call> calls{
    {post, "/v1/ns/instance", main_api, register_instance_call, naming_v1, needs_naming,
     cost::small, add, registers},
    {post, "/v2/ns/instance", main_api, register_instance_call, naming, needs_naming, cost::small,
     add, registers_v2},
    {post, "/v3/admin/ns/instance", admin_api, register_instance_call, naming, needs_naming,
     cost::small, add, registers},
    {post, "/v3/client/ns/instance", main_api, register_or_renew, naming, needs_naming, cost::small,
     add_or_renew, registers},

    {put, "/v1/ns/instance/beat", main_api, heartbeat, naming_v1, needs_naming, cost::small, renew,
     registers},
    {put, "/v2/ns/instance/beat", main_api, heartbeat, naming, needs_naming, cost::small, renew,
     beats_v2},

    {put, "/v1/ns/instance", main_api, update_instance_call, naming_v1, needs_naming, cost::small,
     replace},
    {put, "/v2/ns/instance", main_api, update_instance_call, naming, needs_naming, cost::small,
     replace, v2},
    {put, "/v3/admin/ns/instance", admin_api, update_instance_call, naming, needs_naming,
     cost::small, replace},
    {put, "/v3/console/ns/instance", console_api, update_instance_call, naming, needs_naming,
     cost::small, replace},

    {patch, "/v1/ns/instance", main_api, patch_instance_v1, naming_v1, needs_naming, cost::small,
     change},
    {patch, "/v2/ns/instance", main_api, patch_instance_v2, naming, needs_naming, cost::small,
     change, with_group},
    {put, "/v3/admin/ns/instance/partial", admin_api, patch_instance_v3, naming, needs_naming,
     cost::small, change},

    {del, "/v1/ns/instance", main_api, deregister_instance_call, naming_v1, needs_naming,
     cost::small, remove},
    {del, "/v2/ns/instance", main_api, deregister_instance_call, naming, needs_naming, cost::small,
     remove, v2},
    {del, "/v3/admin/ns/instance", admin_api, deregister_instance_call, naming, needs_naming,
     cost::small, remove},
    {del, "/v3/console/ns/instance", console_api, deregister_instance_call, naming, needs_naming,
     cost::small, remove},
    {del, "/v3/client/ns/instance", main_api, deregister_instance_call, naming, needs_naming,
     cost::small, remove},
  };
  for (const auto& more : {metadata_batch_calls(), instance_queries()})
    calls.append_range(more);
  return calls;
}

} // namespace nacre
