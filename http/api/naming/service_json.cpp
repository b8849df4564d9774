#include "http/api/naming/service_json.hpp"

#include <set>

#include "http/api/pages.hpp"
#include "protocol/nacos/host_json.hpp"
#include "protocol/nacos/model_json.hpp"
#include "protocol/wire/record_version.hpp"

namespace nacre {

std::vector<std::string> cluster_names(const service_view& view) {
  std::set<std::string> names;
  view.publications.for_each([&](const publication_ptr& x) {
    for (auto& one : x->instances)
      names.insert(one.cluster_name);
  });
  return {std::from_range, names};
}

std::map<std::string, std::vector<instance>> instances_by_cluster(const service_view& view) {
  std::map<std::string, std::vector<instance>> result;
  auto all = view.select({"", false, false});
  for (auto& x : all.instances)
    result[x.effective.cluster_name].push_back(std::move(x.effective));
  return result;
}

metadata_map metadata_of(const service_view& view) {
  return view.metadata ? view.metadata->metadata : metadata_map{};
}

selector selector_of(const service_view& view) {
  return view.metadata ? view.metadata->selector : selector{};
}

void write_service(json_writer& out, const service_view& view, bool v3, bool with_instances,
                   bool with_version) {
  std::map<std::string, std::vector<instance>> instances;
  if (with_instances)
    instances = instances_by_cluster(view);
  out.begin_object()
    .field(v3 ? "namespaceId" : "namespace", view.key->namespace_id)
    .field("serviceName", view.key->name)
    .field("groupName", view.key->group)
    .key("clusterMap")
    .begin_object();
  for (auto& name : cluster_names(view)) {
    auto& cluster = cluster_of(view.metadata, name);
    out.key(name).begin_object().field("clusterName", name);
    write(out.key("healthChecker"), cluster.checker);
    if (v3)
      out.field("healthyCheckPort", cluster.check_port)
        .field("useInstancePortForCheck", cluster.use_instance_port);
    write(out.key("metadata"), cluster.metadata);
    if (with_instances) {
      out.key("hosts").begin_array();
      for (auto& x : instances[name])
        write_host(out, view.key->view(), x, x.healthy);
      out.end_array();
    } else {
      out.null_field("hosts");
    }
    out.end_object();
  }
  out.end_object();
  write(out.key("metadata"), metadata_of(view));
  out.field("protectThreshold", view.protect_threshold());
  write(out.key("selector"), selector_of(view));
  if (with_version)
    out.field("version", view.metadata ? version_of(*view.metadata) : std::string(no_version));
  out.field("ephemeral", view.kind != service_kind::persistent).end_object();
}

std::pair<std::int32_t, std::int32_t> read_page(const http_call& c) {
  auto page = c.form_int_or("pageNo", 1);
  auto size = c.form_int_or("pageSize", 100);
  for (auto [name, value] : {std::pair("pageNo", page), std::pair("pageSize", size)})
    if (value < 1)
      c.refuse(result_code::parameter_validate_error,
               std::string("Required parameter '") + name
                 + "' should be positive integer, current is " + std::to_string(value));
  return {page, std::min(size, page_size_max)};
}

void begin_page(json_writer& out, std::size_t total, std::int64_t page, std::int64_t size) {
  auto per_page = std::max<std::int64_t>(size, 1);
  auto pages = total == 0 ? 0 : static_cast<std::int64_t>(total) / per_page + 1;
  out.begin_object()
    .field("totalCount", total)
    .field("pageNumber", page)
    .field("pagesAvailable", pages)
    .key("pageItems")
    .begin_array();
}

} // namespace nacre
