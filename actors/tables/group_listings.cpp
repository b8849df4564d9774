#include "actors/tables/group_listings.hpp"

#include <utility>

#include "protocol/sites/config_feed.hpp"

namespace nacre {

std::vector<config_entry_ptr> entries_of(const config_table& table, const config_group& group) {
  std::vector<config_entry_ptr> entries;
  table.for_each_from(group.key(), [&](const config_entry_ptr& x) {
    if (group.contains(x->key))
      entries.push_back(x);
    return group.contains(x->key);
  });
  return entries;
}

std::vector<std::string> groups_of(const config_table& table, const std::string& namespace_id) {
  std::vector<std::string> names;
  for (bool has_more = true; std::exchange(has_more, false);)
    table.for_each_from({namespace_id, names.empty() ? "" : names.back() + '\0', {}},
                        [&](const config_entry_ptr& x) {
                          has_more = x->key.namespace_id == namespace_id;
                          if (has_more)
                            names.push_back(x->key.group);
                          return false;
                        });
  return names;
}

std::shared_ptr<const group_listing> group_listings::of(const config_table& table,
                                                        const config_group& group) {
  constexpr std::size_t known_max = 10'000;
  auto version = table.version_of(group.namespace_id, group.group);
  {
    std::lock_guard guard(lock_);
    if (auto i = known_.find(group); i != known_.end() && i->second.version == version)
      return i->second.listing;
  }
  auto listing = std::make_shared<const group_listing>(listing_of(entries_of(table, group)));
  std::lock_guard guard(lock_);
  if (known_.size() >= known_max)
    known_.clear();
  known_[group] = {version, listing};
  return listing;
}

} // namespace nacre
