#include "actors/connections/watched_keys.hpp"

namespace nacre {

namespace {

using key_visitor = std::function<bool(std::string)>;

void for_each_watched_service(const node_context& node, const watch_pattern& x,
                              const key_visitor& f) {
  auto& directory = node.naming.directory;
  directory.for_each_listed({x.namespace_id, fixed_begin(x.group), fixed_begin(x.name)},
                            [&](const service_ref& key) {
                              if (!x.matches(key->view()))
                                return true;
                              auto view = directory.find(key->view());
                              return !view || !view->is_present() || f(x.text_of(key->view()));
                            });
}

void for_each_watched_config(const node_context& node, const watch_pattern& x,
                             const key_visitor& f) {
  auto group = fixed_begin(x.group);
  // Only within one group are the keys sorted by data id.
  bool is_one_group = group == x.group;
  auto data_id = is_one_group ? fixed_begin(x.name) : std::string_view();
  config_key first{x.namespace_id, std::string(group), std::string(data_id)};
  node.configs.table.for_each_from(first, [&](const config_entry_ptr& entry) {
    service_key_view key{entry->key.namespace_id, entry->key.group, entry->key.data_id};
    bool may_match = key.namespace_id == x.namespace_id && key.name.starts_with(data_id)
                     && (is_one_group ? key.group == group : key.group.starts_with(group));
    return may_match && (!entry->formal || !x.matches(key) || f(x.text_of(key)));
  });
}

} // namespace

void for_each_watched(const node_context& node, const watch_pattern& x, const key_visitor& f) {
  if (x.kind == watch_kind::configs)
    for_each_watched_config(node, x, f);
  else
    for_each_watched_service(node, x, f);
}

} // namespace nacre
