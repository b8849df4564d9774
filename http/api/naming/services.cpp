// Services and their clusters in /v1, /v2 and /v3 (Nacos `ServiceController`, `CatalogController`).
#include "actors/surveys/subscriber_survey.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/naming/catalog.hpp"
#include "http/api/naming/service_form.hpp"
#include "http/api/naming/service_json.hpp"
#include "http/api/naming/service_lookup.hpp"
#include "http/api/pages.hpp"
#include "protocol/nacos/model_json.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

using replicated::name_of;

// --- single services ---

void write_service_v1(json_writer& out, const service_view& view) {
  out.begin_object()
    .field("namespaceId", view.key->namespace_id)
    .field("groupName", view.key->group)
    .field("name", view.key->name)
    .field("protectThreshold", view.protect_threshold());
  write(out.key("metadata"), metadata_of(view));
  write(out.key("selector"), selector_of(view));
  out.key("clusters").begin_array();
  for (auto& name : cluster_names(view)) {
    auto& cluster = cluster_of(view.metadata, name);
    out.begin_object().field("name", name);
    write(out.key("healthChecker"), cluster.checker);
    write(out.key("metadata"), cluster.metadata);
    out.end_object();
  }
  out.end_array().end_object();
}

std::optional<reply> show_service(http_call& c) {
  auto service = c.service();
  auto view = find_listed(c, service->view());
  if (!view)
    c.refuse(result_code::service_not_exist,
             "service not found, namespace: " + service->namespace_id
               + ", serviceName: " + service->grouped_name());
  json_writer out;
  if (c.speaks == dialect::result)
    write_service(out, *view, c.row->is_v3(), false, c.wants_version());
  else
    write_service_v1(out, *view);
  return c.value(out);
}

std::optional<reply> create_service_call(http_call& c) {
  auto service = c.service();
  auto metadata = read_service_form(c);
  if (c.speaks == dialect::result)
    metadata.ephemeral = c.flag("ephemeral", false);
  return c.change(replicated::create_service{name_of(*service), std::move(metadata)});
}

std::optional<reply> update_service_call(http_call& c) {
  auto service = c.service();
  if (c.speaks != dialect::result)
    c.required("protectThreshold");
  return c.change(replicated::update_service{name_of(*service), read_service_form(c)});
}

std::optional<reply> delete_service_call(http_call& c) {
  auto service = c.service();
  auto& naming = c.context().naming;
  // The change rule would refuse it too, but only while the cluster has a leader.
  if (!naming.directory.find_actor(service->view()) && !naming.had_instances(service->view()))
    c.refuse(result_code::service_not_exist, service_not_found_text(service->grouped_name()));
  return c.change(replicated::remove_service{name_of(*service)});
}

std::optional<reply> update_cluster(http_call& c) {
  auto service = c.service();
  auto form = read_cluster_form(c);
  if (!find_listed(c, service->view()))
    c.refuse(result_code::service_not_exist, "service not found:" + service->grouped_name());
  return c.change(replicated::put_cluster{name_of(*service), false, std::move(form.name),
                                          std::move(form.settings)});
}

// --- names ---

directory::page read_page_of_names(const http_call& c) {
  if (c.speaks == dialect::result) {
    auto number = c.number("pageNo", 1); // reported first if both are wrong
    return directory::page::of(number, std::min(c.number("pageSize", 20), 500));
  }
  c.required("pageNo");
  c.required("pageSize");
  return directory::page::of(c.number("pageNo", 1), c.number("pageSize", 0));
}

// The services that lists can contain. Callers need a permission for all of them.

service_ref in_group(const http_call& c) {
  return make_service_ref(
    {c.text("namespaceId", default_namespace), c.text("groupName", default_group), ""});
}

service_ref in_namespace(const http_call& c) {
  return make_service_ref({c.text("namespaceId", default_namespace), "", ""});
}

service_ref in_any_namespace(const http_call& c) {
  return make_service_ref({c.optional("namespaceId", "*"), "", ""});
}

bool is_long_page(const http_call& c) {
  try {
    auto wanted = in_group(c);
    return c.context().naming.directory.is_long_page(wanted->namespace_id, wanted->group,
                                                     read_page_of_names(c));
  } catch (const refusal&) {
    return false; // the handler reports the error
  }
}

std::optional<reply> list_service_names(http_call& c) {
  auto page = read_page_of_names(c);
  auto wanted = in_group(c);
  std::size_t total = 0;
  auto names = c.context().naming.directory.names(wanted->namespace_id, wanted->group, page, total);
  json_writer out;
  out.begin_object()
    .field("count", total)
    .key(c.speaks == dialect::result ? "services" : "doms")
    .begin_array();
  for (auto& name : names)
    out.string(name);
  out.end_array().end_object();
  return c.value(out);
}

std::optional<reply> search_service_names(http_call& c) {
  auto& directory = c.context().naming.directory;
  auto wanted = c.optional("namespaceId");
  auto namespaces =
    wanted.empty() ? directory.namespaces() : std::vector<std::string>{std::string(wanted)};
  auto expression = c.search_text(c.optional("expr"));
  std::size_t count = 0;
  json_writer names;
  names.begin_object();
  for (auto& ns : namespaces) {
    names.key(ns).begin_array();
    directory.for_each_listed({ns, "", ""}, [&](const service_ref& key) {
      if (auto name = key->grouped_name(); matches_parts(name, expression)) {
        names.string(name);
        ++count;
      }
      return true;
    });
    names.end_array();
  }
  names.end_object();
  json_writer out;
  // Nacos 1.x and early 2.x call this key `services`. Write both, for clients of all versions.
  out.begin_object()
    .key("META-INF/services")
    .raw(names.view())
    .key("services")
    .raw(names.view())
    .field("count", count)
    .end_object();
  return c.value(out);
}

std::optional<reply> list_selector_types(http_call& c) {
  constexpr std::string_view types = R"(["none","label"])";
  return c.row->is_v3() ? result_reply(types) : rest_result_reply(types);
}

// --- subscribers ---

void write_subscriber(json_writer& out, const subscriber_row& x, bool v3) {
  if (v3)
    out.begin_object()
      .field("namespaceId", x.namespace_id)
      .field("groupName", x.group)
      .field("serviceName", x.service)
      .field("ip", x.ip)
      .field("port", x.port)
      .field("agent", x.agent)
      .field("appName", x.app)
      .field("address", x.address)
      .end_object();
  else
    out.begin_object()
      .field("addrStr", x.address)
      .field("agent", x.agent)
      .field("app", x.app)
      .field("ip", x.ip)
      .field("port", x.port)
      .field("namespaceId", x.namespace_id)
      .field("serviceName", x.group + "@@" + x.service)
      .field("cluster", x.clusters)
      .end_object();
}

/// Writes the matching subscribers of this node, or of all nodes. Lists the nodes whose rows may be
/// incomplete, if any.
std::optional<reply> list_subscribers(http_call& c) {
  bool v3 = c.row->is_v3();
  auto [page, size] =
    v3 ? read_page(c)
       : std::pair(c.number("pageNo", 1), std::min(c.number("pageSize", 1000), page_size_max));
  auto service = c.service();
  // A part of a name can match services that the caller has no permission for.
  bool by_part = !v3 && (!c.caller || c.caller->is_admin);
  subscriber_filter wanted{service->namespace_id, service->group, service->name, by_part};
  bool everywhere = v3 ? c.flag("aggregation", true)
                       : equals_ignore_case(c.optional("aggregation", "true"), "true");
  auto render = [v3, page = page, size = size](const std::vector<subscriber_row>& rows,
                                               const std::vector<std::string>& incomplete) {
    json_writer out;
    if (v3)
      begin_page(out, rows.size(), page, size);
    else
      out.begin_object().key("subscribers").begin_array();
    for (auto& x : page_of(rows, page, size))
      write_subscriber(out, x, v3);
    out.end_array();
    if (!v3)
      out.field("count", rows.size());
    if (!incomplete.empty()) {
      out.key("incomplete").begin_array();
      for (auto& node : incomplete)
        out.string(node);
      out.end_array();
    }
    return out.end_object().take();
  };
  if (everywhere && c.context().cluster) {
    auto answer = c.later([how = c.speaks](const outcome& x) { return value_reply(how, x.text); });
    survey_subscribers(c.context(), std::move(wanted), render, std::move(answer));
    return std::nullopt;
  }
  auto found = subscribers_here(c.context(), wanted);
  return c.value(
    render(found.rows, found.cut ? std::vector{c.own_address()} : std::vector<std::string>{}));
}

std::vector<api_call> service_queries() {
  using enum http_method;
  using enum api_style;
  constexpr call_details page{.service = in_group};
  constexpr call_details everywhere{.service = in_any_namespace};
  constexpr call_details details{.service = in_namespace};
  constexpr call_details with_group{.service = service_with_group};
  constexpr auto show = "Shows a service with its clusters";
  constexpr auto names = "Lists the names of services";
  constexpr auto search = "Searches the names of services in one or all namespaces";
  constexpr auto list = "Lists services with their numbers of instances, or with the instances";
  constexpr auto instances = "Lists all instances of a service, by page";
  constexpr auto of_cluster = "Lists all instances of a service's cluster, by page";
  constexpr auto subscribers = "Lists the subscribers of a service";
  constexpr auto selectors = "Lists the types of selectors";
  return {
    {get, "/v1/ns/service", main_api, show_service, naming_v1, needs_naming,
     cost::scan_if<names_large_service>, show},
    {get, "/v1/ns/catalog/service", main_api, show_in_catalog, naming_v1, needs_naming,
     cost::scan_if<names_large_service>, show},
    {get, "/v2/ns/service", main_api, show_service, naming, needs_naming,
     cost::scan_if<names_large_service>, show},
    {get, "/v3/admin/ns/service", admin_api, show_service, naming, needs_naming,
     cost::scan_if<names_large_service>, show},
    {get, "/v3/console/ns/service", console_api, show_service, naming, needs_naming,
     cost::scan_if<names_large_service>, show},

    {get, "/v1/ns/service/list", main_api, list_service_names, naming_v1, needs_naming,
     cost::scan_if<is_long_page>, names, page},
    {get, "/v2/ns/service/list", main_api, list_service_names, naming, needs_naming,
     cost::scan_if<is_long_page>, names, page},
    {get, "/v1/ns/service/names", main_api, search_service_names, naming_v1, needs_naming,
     cost::scan, search, everywhere},

    {get, "/v1/ns/catalog/services", main_api, list_services_v1, naming_v1, needs_naming,
     cost::scan, list, details},
    {get, "/v3/admin/ns/service/list", admin_api, list_services_v3, naming, needs_naming,
     cost::scan, list, details},
    {get, "/v3/console/ns/service/list", console_api, list_services_v3, naming, needs_naming,
     cost::scan, list, details},

    {get, "/v1/ns/catalog/instances", main_api, list_instances_v1, naming_v1, needs_naming,
     cost::scan_if<names_large_service>, of_cluster},
    {get, "/v2/ns/catalog/instances", main_api, list_instances_v2, naming, needs_naming,
     cost::scan_if<names_large_service>, instances, with_group},

    {get, "/v1/ns/service/subscribers", main_api, list_subscribers, naming_v1, needs_naming,
     cost::cluster, subscribers},
    {get, "/v3/admin/ns/service/subscribers", admin_api, list_subscribers, naming, needs_naming,
     cost::cluster, subscribers},
    {get, "/v3/console/ns/service/subscribers", console_api, list_subscribers, naming, needs_naming,
     cost::cluster, subscribers},

    {get, "/v1/ns/service/selector/types", main_api, list_selector_types, naming_v1,
     needs_login(reveals::nothing), cost::small, selectors},
    {get, "/v3/admin/ns/service/selector/types", admin_api, list_selector_types, naming,
     needs_login(reveals::nothing), cost::small, selectors},
    {get, "/v3/console/ns/service/selector/types", console_api, list_selector_types, naming,
     needs_login(reveals::nothing), cost::small, selectors},
  };
}

} // namespace

std::vector<api_call> service_calls() {
  using enum http_method;
  using enum api_style;
  constexpr auto create = "Creates a service";
  constexpr auto change = "Changes threshold, selector and metadata of a service";
  constexpr auto remove = "Deletes a service";
  constexpr auto change_cluster = "Changes the health check and metadata of a service's cluster";
  std::vector<api_call> calls{
    {post, "/v1/ns/service", main_api, create_service_call, naming_v1, needs_naming, cost::small,
     create},
    {post, "/v2/ns/service", main_api, create_service_call, naming, needs_naming, cost::small,
     create},
    {post, "/v3/admin/ns/service", admin_api, create_service_call, naming, needs_naming,
     cost::small, create},
    {post, "/v3/console/ns/service", console_api, create_service_call, naming, needs_naming,
     cost::small, create},

    {put, "/v1/ns/service", main_api, update_service_call, naming_v1, needs_naming, cost::small,
     change},
    {put, "/v2/ns/service", main_api, update_service_call, naming, needs_naming, cost::small,
     change},
    {put, "/v3/admin/ns/service", admin_api, update_service_call, naming, needs_naming, cost::small,
     change},
    {put, "/v3/console/ns/service", console_api, update_service_call, naming, needs_naming,
     cost::small, change},

    {del, "/v1/ns/service", main_api, delete_service_call, naming_v1, needs_naming, cost::small,
     remove},
    {del, "/v2/ns/service", main_api, delete_service_call, naming, needs_naming, cost::small,
     remove},
    {del, "/v3/admin/ns/service", admin_api, delete_service_call, naming, needs_naming, cost::small,
     remove},
    {del, "/v3/console/ns/service", console_api, delete_service_call, naming, needs_naming,
     cost::small, remove},

    {put, "/v1/ns/cluster", main_api, update_cluster, naming_v1, needs_naming, cost::small,
     change_cluster},
    {put, "/v3/admin/ns/cluster", admin_api, update_cluster, naming, needs_naming, cost::small,
     change_cluster},
    {put, "/v3/console/ns/service/cluster", console_api, update_cluster, naming, needs_naming,
     cost::small, change_cluster},
  };
  auto queries = service_queries();
  calls.append_range(queries);
  return calls;
}

} // namespace nacre
