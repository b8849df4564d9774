#include "actors/bridge/bridge_node.hpp"

#include <set>

namespace nacre {

std::vector<std::string> namespaces_in_use(const node_context& node) {
  auto with_configs = node.configs.table.namespaces();
  std::set<std::string> ids(with_configs.begin(), with_configs.end());
  ids.emplace(default_namespace);
  for (auto& x : node.naming.metadata.namespaces())
    ids.insert(x.id);
  // This runs every few seconds, so it stops at the first service that has instances.
  auto& directory = node.naming.directory;
  for (auto& id : directory.namespaces())
    if (!ids.contains(id))
      directory.for_each_listed({id, "", ""}, [&](const service_ref& service) {
        if (auto view = directory.find(service->view()); view && view->instances > 0)
          ids.insert(id);
        return !ids.contains(id);
      });
  return {std::from_range, ids};
}

} // namespace nacre
