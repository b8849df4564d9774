#include "actors/bridge/service_details.hpp"

#include <algorithm>
#include <memory>

#include "actors/bridge/nacos_messages.hpp"
#include "actors/bridge/page_text.hpp"
#include "protocol/nacos/parsed_body.hpp"
#include "protocol/text/copy_json.hpp"

namespace nacre {

namespace {

nacos_query about_service(nacos_api api, const char* v1_path, const char* v3_path,
                          const service_key& x) {
  if (api != nacos_api::v3)
    return {v1_path, {{"namespaceId", x.namespace_id}, {"serviceName", x.grouped_name()}}};
  return {v3_path,
          {{"namespaceId", x.namespace_id}, {"groupName", x.group}, {"serviceName", x.name}}};
}

/// The fields have other names in version 3.
cluster_metadata cluster_settings_of(const json_value& x) {
  auto either = [&](const char* v3, const char* v1) { return x[v3] ? x[v3] : x[v1]; };
  cluster_metadata found;
  auto port = either("healthyCheckPort", "defaultCheckPort").number().value_or(found.check_port);
  found.check_port = static_cast<std::uint16_t>(std::clamp(port, 0.0, 65535.0));
  found.use_instance_port =
    either("useInstancePortForCheck", "useIPPort4Check").boolean().value_or(true);
  if (x["healthChecker"].is_object())
    found.checker = parse_health_checker(json_text(x["healthChecker"])).value_or(health_checker());
  found.metadata = metadata_in(x);
  return found;
}

nacos_settings settings_on(const nacos_page& page) {
  nacos_settings found{failure_of(page), {}};
  json_answer document(page.body);
  auto root = result_in(document.root());
  auto service = page.api == nacos_api::v3 ? root : root["service"];
  auto threshold = service["protectThreshold"].number();
  if (found.problem.empty() && !threshold)
    found.problem = unreadable_text(page);
  auto& x = found.settings;
  x.protect_threshold = threshold.value_or(0);
  x.metadata = metadata_in(service);
  if (service["selector"].is_object())
    x.selector = parse_selector(json_text(service["selector"])).value.value_or(selector());
  for (auto& [name, cluster] : root["clusterMap"].members())
    x.clusters.emplace(name, cluster_settings_of(cluster));
  for (auto& cluster : root["clusters"].elements())
    x.clusters.emplace(cluster["name"].as_text(), cluster_settings_of(cluster));
  return found;
}

page_end take_instances(const nacos_page& page, nacos_instances& found) {
  found.api = page.api;
  json_answer document(page.body);
  bool has_pages = page.api != nacos_api::v3;
  auto items = document.root()[has_pages ? "list" : "data"];
  try {
    for (auto& x : items.elements())
      found.all.push_back(nacos::fields_of(x));
  } catch (const unreadable_request&) {
    return page_end::unreadable;
  }
  return !items.is_array() ? page_end::unreadable
         : has_pages       ? end_after(items.size())
                           : page_end::last;
}

} // namespace

void read_settings(const page_source& from, const service_ref& service,
                   std::function<void(const nacos_settings&)> done) {
  auto query = [service](nacos_api api) {
    return about_service(api, "/v1/ns/catalog/service", "/v3/admin/ns/service", *service);
  };
  from(query, [done = std::move(done)](const nacos_page& x) { done(settings_on(x)); });
}

void read_instances(const page_source& from, const service_ref& service,
                    std::vector<std::string> clusters,
                    std::function<void(const nacos_instances&)> done) {
  auto query = [service](nacos_api api, const std::string& cluster, std::size_t page) {
    auto x = about_service(api, "/v1/ns/catalog/instances", "/v3/admin/ns/instance/list", *service);
    x.parameters.insert(x.parameters.end(), {{"clusterName", cluster},
                                             {"pageNo", std::to_string(page)},
                                             {"pageSize", std::to_string(items_per_page)}});
    return x;
  };
  auto found = std::make_shared<nacos_instances>();
  auto take = [found](const nacos_page& x, auto&) { return take_instances(x, *found); };
  read_list(from, {std::move(clusters), query, take},
            [found, done = std::move(done)](const std::string& problem) {
              found->problem = problem;
              done(*found);
            });
}

} // namespace nacre
