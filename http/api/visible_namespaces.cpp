#include "http/api/visible_namespaces.hpp"

#include <algorithm>
#include <set>

namespace nacre {

std::vector<namespace_record> known_namespaces(const node_context& node) {
  std::string id(default_namespace);
  std::vector<namespace_record> all{{id, id, {}}};
  for (auto& x : node.naming.metadata.namespaces())
    all.push_back(std::move(x));
  std::set<std::string> others;
  for (auto& used : {node.naming.directory.namespaces(), node.configs.table.namespaces()})
    others.insert(used.begin(), used.end());
  for (auto& x : all)
    others.erase(x.id);
  for (auto& x : others)
    all.push_back({x, x, {}});
  return all;
}

visible_content content_for(const node_context& node, const read_rights& rights,
                            const std::string& namespace_id) {
  visible_content result;
  if (!rights.has_permission_in(namespace_id))
    return result;
  if (rights.may_read_services_of(namespace_id)) {
    result.services = node.naming.directory.listed_in(namespace_id);
    result.is_visible = true;
  } else {
    node.naming.directory.for_each_listed({namespace_id, "", ""}, [&](const service_ref& key) {
      result.services += rights.may_read(key->view()) ? 1 : 0;
      return true;
    });
  }
  if (rights.may_read_configs_of(namespace_id)) {
    result.configs = node.configs.table.size_of(namespace_id);
    result.is_visible = true;
  } else {
    auto all = node.configs.table.unsorted(namespace_id);
    result.configs = static_cast<std::size_t>(
      std::ranges::count_if(*all, [&](auto& x) { return rights.may_read(x->key); }));
  }
  result.is_visible = result.is_visible || result.services + result.configs > 0;
  return result;
}

} // namespace nacre
