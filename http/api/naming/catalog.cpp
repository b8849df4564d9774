#include "http/api/naming/catalog.hpp"

#include "http/api/naming/service_json.hpp"
#include "http/api/naming/service_lookup.hpp"
#include "http/api/pages.hpp"
#include "http/api/spring_parameters.hpp"
#include "protocol/nacos/host_json.hpp"
#include "protocol/nacos/model_json.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

[[noreturn]] void refuse_not_found(const http_call& c, const std::string& what) {
  c.refuse(result_code::server_error, what + " is not found!", 404);
}

service_view_ptr find_or_refuse(const http_call& c, const service_key& service) {
  auto view = find_listed(c, service.view());
  if (!view)
    refuse_not_found(c, "service " + service.grouped_name());
  return view;
}

/// Number and size of the page that a request of v1 or v2 asks for.
std::pair<std::int32_t, std::int32_t> read_spring_page(const http_call& c) {
  auto page = spring_int(c, "pageNo"); // reported first if both are wrong
  return {page, std::min(spring_int(c, "pageSize"), page_size_max)};
}

/// `matches_parts` compares the names.
struct service_filter {
  std::string_view name_part;
  std::string_view group_part;
  bool ignore_empty = false;
};

/// The matching services of a namespace, sorted.
std::vector<service_ref> matching_services(const http_call& c, std::string_view namespace_id,
                                           const service_filter& filter) {
  auto& directory = c.context().naming.directory;
  auto has_instances = [&](const service_ref& key) {
    auto view = directory.find(key->view());
    return view && !view->publications.empty();
  };
  std::vector<service_ref> keys;
  directory.for_each_listed({namespace_id, "", ""}, [&](const service_ref& key) {
    if (matches_parts(key->name, filter.name_part) && matches_parts(key->group, filter.group_part)
        && (!filter.ignore_empty || has_instances(key)))
      keys.push_back(key);
    return true;
  });
  return keys;
}

/// Lacks the services that have been removed meanwhile.
std::vector<service_view_ptr> views_of_page(const http_call& c, const std::vector<service_ref>& all,
                                            std::int64_t page, std::int64_t size) {
  std::vector<service_view_ptr> views;
  for (auto& key : page_of(all, page, size))
    if (auto view = c.context().naming.directory.find(key->view()); view && view->listed)
      views.push_back(std::move(view));
  return views;
}

/// A page of services with all of their instances. Refuses a page of several services that together
/// have too many instances, because the response is built in memory.
std::vector<service_view_ptr> page_with_instances(const http_call& c,
                                                  const std::vector<service_ref>& all,
                                                  std::int64_t page, std::int64_t size) {
  constexpr std::size_t instances_max = 200'000;
  auto shown = views_of_page(c, all, page, size);
  std::size_t instances = 0;
  for (auto& view : shown)
    instances += view->instances;
  if (shown.size() > 1 && instances > instances_max)
    c.refuse(result_code::parameter_validate_error,
             "the services of this page have " + std::to_string(instances)
               + " instances, request fewer services per page");
  return shown;
}

/// Name, counts and `triggerFlag`.
void write_summary(json_writer& out, const service_view& view) {
  std::size_t total = 0;
  std::size_t healthy = 0;
  view.for_each_instance([&](const publication&, const instance& x) {
    ++total;
    healthy += x.healthy ? 1 : 0;
  });
  bool triggers =
    total != 0
    && static_cast<double>(healthy) / static_cast<double>(total) <= view.protect_threshold();
  out.begin_object()
    .field("name", view.key->name)
    .field("groupName", view.key->group)
    .field("clusterCount", cluster_names(view).size())
    .field("ipCount", total)
    .field("healthyInstanceCount", healthy)
    .field("triggerFlag", triggers ? "true" : "false")
    .end_object();
}

void write_with_instances(json_writer& out, const service_view& view) {
  out.begin_object()
    .null_field("namespace")
    .field("serviceName", view.key->name)
    .field("groupName", view.key->group)
    .key("clusterMap")
    .begin_object();
  for (auto& [name, instances] : instances_by_cluster(view)) {
    out.key(name)
      .begin_object()
      .null_field("clusterName")
      .null_field("healthChecker")
      .null_field("metadata")
      .key("hosts")
      .begin_array();
    for (auto& x : instances) {
      out.begin_object().field("valid", x.healthy);
      write(out.key("metadata"), x.metadata);
      out.field("port", x.port)
        .field("ip", x.ip)
        .field("weight", x.weight)
        .field("enabled", x.enabled)
        .end_object();
    }
    out.end_array().end_object();
  }
  out.end_object();
  write(out.key("metadata"), metadata_of(view));
  out.field("protectThreshold", view.protect_threshold())
    .null_field("selector")
    .null_field("ephemeral")
    .end_object();
}

void write_hosts(json_writer& out, const service_view& view,
                 const std::vector<selected_instance>& shown) {
  out.begin_array();
  for (auto& x : shown)
    write_host(out, view.key->view(), x.effective, x.effective.healthy);
  out.end_array();
}

/// The instances that a request of v3 selects. Refuses unknown clusters.
std::vector<selected_instance> selected_in_v3(const http_call& c, const service_view& view) {
  auto clusters = c.text("clusterName", "");
  auto known = cluster_names(view);
  for (auto cluster : split(clusters, ','))
    if (!std::ranges::binary_search(known, cluster))
      refuse_not_found(c, "cluster " + shortened(cluster, 64));
  return view.select({clusters, c.flag("healthyOnly", false), false}).instances;
}

} // namespace

std::optional<reply> show_in_catalog(http_call& c) {
  auto service = c.service();
  auto view = find_or_refuse(c, *service);
  json_writer out;
  out.begin_object()
    .key("service")
    .begin_object()
    .field("name", service->name)
    .field("groupName", service->group)
    .field("protectThreshold", view->protect_threshold());
  write(out.key("selector"), selector_of(*view));
  write(out.key("metadata"), metadata_of(*view));
  out.end_object().key("clusters").begin_array();
  for (auto& name : cluster_names(*view)) {
    auto& cluster = cluster_of(view->metadata, name);
    out.begin_object().field("serviceName", service->grouped_name()).field("name", name);
    write(out.key("healthChecker"), cluster.checker);
    out.field("defaultPort", 80)
      .field("defaultCheckPort", cluster.check_port)
      .field("useIPPort4Check", cluster.use_instance_port);
    write(out.key("metadata"), cluster.metadata);
    out.end_object();
  }
  out.end_array().end_object();
  return c.value(out);
}

std::optional<reply> list_services_v1(http_call& c) {
  auto [page, size] = read_spring_page(c);
  bool with_instances = spring_flag(c, "withInstances");
  // As in Nacos, empty services are hidden from the short list only.
  bool ignore_empty = spring_flag(c, "hasIpCount") && !with_instances;
  service_filter filter{c.optional("serviceNameParam"), c.optional("groupNameParam"), ignore_empty};
  auto all = matching_services(c, c.namespace_id(), filter);
  json_writer out;
  if (with_instances) {
    out.begin_array();
    for (auto& view : page_with_instances(c, all, page, size))
      write_with_instances(out, *view);
    out.end_array();
  } else {
    out.begin_object().field("count", all.size()).key("serviceList").begin_array();
    for (auto& view : views_of_page(c, all, page, size))
      write_summary(out, *view);
    out.end_array().end_object();
  }
  return c.value(out);
}

std::optional<reply> list_services_v3(http_call& c) {
  auto [page, size] = read_page(c);
  auto ns = c.text("namespaceId", default_namespace);
  auto name_part = c.text("serviceNameParam", "");
  auto group_part = c.text("groupNameParam", "");
  bool with_instances = c.flag("withInstances", false);
  // As in Nacos, empty services are hidden from the short list only.
  bool ignore_empty = c.flag("ignoreEmptyService", false) && !with_instances;
  auto all =
    matching_services(c, ns, {c.search_text(name_part), c.search_text(group_part), ignore_empty});
  auto shown =
    with_instances ? page_with_instances(c, all, page, size) : views_of_page(c, all, page, size);
  json_writer out;
  begin_page(out, all.size(), page, size);
  for (auto& view : shown)
    with_instances ? write_service(out, *view, true, true) : write_summary(out, *view);
  out.end_array().end_object();
  return c.value(out);
}

std::optional<reply> list_instances_v1(http_call& c) {
  auto service = c.service();
  std::string cluster(c.required("clusterName"));
  auto [page, size] = read_spring_page(c);
  auto view = find_or_refuse(c, *service);
  auto names = cluster_names(*view);
  if (!std::ranges::binary_search(names, cluster))
    refuse_not_found(c, "cluster " + cluster);
  auto all = view->select({cluster, false, false}).instances;
  json_writer out;
  write_hosts(out.begin_object().key("list"), *view, page_of(all, page, size));
  out.field("count", all.size()).end_object();
  return c.value(out);
}

std::optional<reply> list_instances_v2(http_call& c) {
  c.required("serviceName"); // missing and invalid parameters are reported as text here
  auto service = service_with_group(c);
  auto [page, size] = read_spring_page(c);
  bool enabled_only = spring_flag(c, "enabledOnly");
  bool healthy_only = spring_flag(c, "healthyOnly");
  std::vector<selected_instance> all;
  auto view = find_listed(c, service->view());
  if (view)
    all = view->select({"", healthy_only, enabled_only}).instances;
  auto shown = page_of(all, page, size);
  json_writer out;
  out.begin_object();
  if (!shown.empty())
    write_hosts(out.key("instances"), *view, shown);
  out.field("count", all.size()).end_object();
  return c.value(out);
}

std::optional<reply> list_instances_v3(http_call& c) {
  auto view = find_or_refuse(c, *c.service());
  json_writer out;
  write_hosts(out, *view, selected_in_v3(c, *view));
  return c.value(out);
}

std::optional<reply> page_of_instances_v3(http_call& c) {
  auto service = c.service();
  auto [page, size] = read_page(c);
  auto view = find_or_refuse(c, *service);
  auto all = selected_in_v3(c, *view);
  json_writer out;
  begin_page(out, all.size(), page, size);
  for (auto& x : page_of(all, page, size))
    write_host(out, view->key->view(), x.effective, x.effective.healthy);
  out.end_array().end_object();
  return c.value(out);
}

} // namespace nacre
