#include "actors/xds/service_lists.hpp"

#include <algorithm>

#include "actors/tables/istio_view.hpp"
#include "protocol/discovery/service_entry.hpp"
#include "protocol/discovery/service_names.hpp"
#include "protocol/discovery/xds_resources.hpp"

namespace nacre {

namespace {

/// Never a part of the list, because clients would delete the rest.
xds_content whole_list(std::string bytes, const xds_options& opts) {
  if (bytes.size() > opts.list_bytes_max)
    return {.bytes = {}, .is_too_large = true};
  return make_xds_content(std::move(bytes));
}

} // namespace

xds_content make_xds_content(std::string bytes) {
  auto hash = keyed_hash(bytes);
  return {{std::move(bytes)}, hash};
}

xds_content all_xds_clusters(const node_context& node, const xds_content* kept) {
  auto names = kept ? kept->names : std::vector<std::string>();
  // All spellings of a shared name, because Envoy would delete the cluster that it uses.
  for (auto& x : node.discovery.names.services())
    names.push_back(host_name_of(x.service->view()).value_or("") + '.' + node.options.xds.suffix);
  std::ranges::sort(names);
  names.erase(std::unique(names.begin(), names.end()), names.end());
  std::string bytes;
  for (auto& name : names)
    bytes += xds_cluster(name);
  auto list = whole_list(std::move(bytes), node.options.xds);
  list.names = std::move(names);
  return list;
}

xds_content service_entry_list::build(const node_context& node, bool keeps_earlier) {
  auto earlier = std::exchange(entries_, {});
  std::string bytes;
  auto add = [&](const service_ref& service, entry x) {
    if (bytes.size() <= node.options.xds.list_bytes_max)
      bytes += x.bytes;
    entries_[service] = std::move(x);
  };
  for (auto& [service, is_shared] : node.discovery.names.services()) {
    if (is_shared) {
      if (auto last = earlier.extract(service))
        add(service, std::move(last.mapped()));
      continue;
    }
    auto view = node.naming.directory.find(service->view());
    if (!view)
      continue;
    auto last = earlier.extract(service);
    bool stays =
      last
      && (last.mapped().targets == view->targets() || (keeps_earlier && !view->has_instances()));
    add(service, stays ? std::move(last.mapped()) : entry_of(node, *view));
  }
  if (keeps_earlier)
    for (auto& [service, x] : earlier)
      add(service, std::move(x));
  return whole_list(std::move(bytes), node.options.xds);
}

service_entry_list::entry service_entry_list::entry_of(const node_context& node,
                                                       const service_view& service) {
  auto ports = istio_ports_of(service, node.discovery.istio);
  auto name = host_name_of(service.key->view()).value_or("");
  return {service.targets(),
          istio_service_entries(name, node.discovery.istio, ports, *service.targets()),
          !ports.left_out.empty()};
}

std::vector<service_ref> service_entry_list::left_out() const {
  std::vector<service_ref> all;
  for (auto& [service, x] : entries_)
    if (x.is_left_out)
      all.push_back(service);
  return all;
}

} // namespace nacre
