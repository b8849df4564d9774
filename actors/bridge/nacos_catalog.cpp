#include "actors/bridge/nacos_catalog.hpp"

#include <set>

#include "actors/bridge/page_text.hpp"

namespace nacre {

namespace {

catalog_service::host host_of(const json_value& x, std::string_view cluster) {
  catalog_service::host host;
  host.id = x["ip"].as_text() + ':' + x["port"].as_text() + ':' + std::string(cluster);
  host.cluster = cluster;
  host.weight = x["weight"].number().value_or(1);
  host.enabled = x["enabled"].boolean().value_or(true);
  // The two versions call it differently.
  host.healthy = x["healthy"].boolean().value_or(x["valid"].boolean().value_or(true));
  host.metadata = metadata_in(x);
  return host;
}

nacos_query catalog_query(nacos_api api, const std::string& space, std::size_t page) {
  auto number = api == nacos_api::v1 ? page - 1 : page; // Nacos 1 counts from 0 here
  return {api == nacos_api::v3 ? "/v3/admin/ns/service/list" : "/v1/ns/catalog/services",
          {{"withInstances", "true"},
           {"namespaceId", space},
           {"pageNo", std::to_string(number)},
           {"pageSize", std::to_string(items_per_page)}}};
}

struct catalog_run {
  nacos_catalog found;
  std::set<std::string> seen;

  page_end take(const nacos_page& x, const std::string& space) {
    json_answer document(x.body);
    auto items = x.api == nacos_api::v3 ? document.root()["data"]["pageItems"] : document.root();
    if (!items.is_array())
      return page_end::unreadable;
    auto known = seen.size();
    for (auto& one : items.elements())
      add(one, space);
    // If there are few services, each page of versions 1 and 2 contains all of them.
    return seen.size() == known ? page_end::last : end_after(items.size());
  }

  void add(const json_value& x, const std::string& space) {
    catalog_service service;
    service.service =
      make_service_ref({space, x["groupName"].as_text(), x["serviceName"].as_text()});
    if (!seen.insert(service.service->full_name()).second)
      return;
    for (auto& [name, cluster] : x["clusterMap"].members())
      for (auto& host : cluster["hosts"].elements())
        service.hosts.push_back(host_of(host, name));
    found.services.push_back(std::move(service));
  }
};

} // namespace

void read_catalog(const page_source& from, std::vector<std::string> namespaces,
                  std::function<void(const nacos_catalog&)> done) {
  auto run = std::make_shared<catalog_run>();
  auto take = [run](const nacos_page& x, auto& space) { return run->take(x, space); };
  read_list(from, {std::move(namespaces), catalog_query, take},
            [run, done = std::move(done)](const std::string& problem) {
              run->found.problem = problem;
              done(run->found);
            });
}

} // namespace nacre
