#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <shared_mutex>
#include <string>
#include <unordered_map>
#include <vector>

#include "protocol/configs/config_state.hpp"

namespace nacre {

using config_list = std::vector<config_entry_ptr>;

/// The committed configurations, without their contents. Only `state_publisher` writes them. Reads
/// are thread-safe and return immutable values.
class config_table {
public:
  /// Null if there is none.
  config_entry_ptr find(const config_key& key) const;

  /// @param entry null to remove the configuration
  /// @returns how often it was set since then. 0 after a removal
  std::uint64_t set(const config_key& key, config_entry_ptr entry);

  /// Changes with each call of `set`.
  std::uint64_t version() const;
  /// Changes with each call of `set` for this group, and with few others.
  std::uint64_t version_of(std::string_view namespace_id, std::string_view group) const;

  /// All entries, or those of one namespace, in the order in which they were created.
  std::vector<config_entry_ptr> all(std::string_view namespace_id = {}) const;

  /// The entries of a namespace in no particular order, without copying them. Never null. Release
  /// it soon: the next change of the namespace makes a copy while it is in use.
  std::shared_ptr<const config_list> unsorted(std::string_view namespace_id) const;

  /// The entries that `is_wanted(const config_entry&)` selects, in no particular order. It runs
  /// under the lock.
  template <class Filter>
  config_list select(Filter is_wanted) const {
    config_list result;
    for_each([&](const config_entry_ptr& x) {
      if (is_wanted(*x))
        result.push_back(x);
      return true;
    });
    return result;
  }

  /// Calls `f(const config_entry_ptr&)` with each entry, in no particular order, until it returns
  /// false. Runs under the lock.
  template <class F>
  void for_each(F f) const {
    std::shared_lock guard(lock_);
    for (const auto& [id, list] : per_namespace_)
      for (const auto& x : *list)
        if (!f(x))
          return;
  }

  /// The same in the order of the keys, starting at `first`.
  template <class F>
  void for_each_from(const config_key& first, F f) const {
    std::shared_lock guard(lock_);
    for (auto i = ordered_.lower_bound(first); i != ordered_.end(); ++i)
      if (!f((*i)->second.entry))
        return;
  }

  /// The namespaces that have configurations.
  std::vector<std::string> namespaces() const;

  std::size_t size() const;
  std::int64_t open_rollouts() const;
  /// The entries that have one, sorted by their keys.
  std::vector<config_entry_ptr> with_rollouts() const;
  /// The number of configurations in a namespace, or in a group of all namespaces.
  std::size_t size_of(const std::string& namespace_id) const;
  std::size_t size_of_group(const std::string& group) const;

  /// Own limits of a group or a namespace, see `config_state::capacities`.
  std::optional<config_capacity> capacity(const std::string& of) const;
  void set_capacity(const std::string& of, const config_capacity& x);

private:
  /// The list of a namespace, which no reader has. Unlocks `guard` while it makes a copy.
  config_list& own_list(const std::string& namespace_id,
                        std::unique_lock<std::shared_mutex>& guard);

  struct key_hash {
    std::size_t operator()(const config_key& x) const;
  };

  mutable std::shared_mutex lock_;
  struct counted_entry {
    config_entry_ptr entry;
    std::uint64_t changes = 0;
    /// In the list of its namespace.
    std::size_t place = 0;
  };
  std::unordered_map<config_key, counted_entry, key_hash> entries_;

  using row = std::pair<const config_key, counted_entry>;
  struct key_order {
    using is_transparent = void;
    bool operator()(const row* a, const row* b) const { return a->first < b->first; }
    bool operator()(const row* a, const config_key& b) const { return a->first < b; }
    bool operator()(const config_key& a, const row* b) const { return a < b->first; }
  };
  /// The rows of `entries_`.
  std::set<const row*, key_order> ordered_;
  /// Their entries, mostly in the order of their memory. So a search doesn't wait for each of them.
  /// No list is empty, and none changes while a reader has it.
  std::map<std::string, std::shared_ptr<config_list>, std::less<>> per_namespace_;
  std::map<std::string, std::size_t> per_group_;
  std::map<std::string, config_capacity> capacities_;
  std::set<const row*, key_order> rollouts_;
  std::uint64_t version_ = 0;
  /// By the hash of the group.
  std::array<std::uint64_t, 1024> group_versions_{};
};

inline bool is_created_earlier(const config_entry& a, const config_entry& b) { return a.id < b.id; }

void sort_by_creation(config_list& all);

struct found_configs {
  config_list first;
  /// Includes the others.
  std::size_t count = 0;
};

/// The first `limit` of the entries that `is_wanted` selects, sorted by `is_before`. Both get
/// `const config_entry&`. Copies and sorts no other entries.
template <class Filter, class Order>
found_configs first_configs(const config_list& all, Filter is_wanted, Order is_before,
                            std::size_t limit = SIZE_MAX) {
  std::vector<const config_entry_ptr*> found;
  for (std::size_t i = 0; i < all.size(); ++i) {
    // Otherwise, most of the time is spent waiting for the names and times of each entry.
    const auto& later = *all[std::min(i + 8, all.size() - 1)];
    __builtin_prefetch(&later.key.group);
    __builtin_prefetch(&later.key.data_id);
    __builtin_prefetch(&later.formal.modified_ms);
    if (is_wanted(*all[i]))
      found.push_back(&all[i]);
  }
  // Entries are mostly in the order of their age, and the wrong end is the worst case for a heap.
  if (!found.empty() && is_before(**found.back(), **found.front()))
    std::ranges::reverse(found);
  auto end = found.begin() + static_cast<std::ptrdiff_t>(std::min(limit, found.size()));
  std::partial_sort(found.begin(), end, found.end(),
                    [&](auto* a, auto* b) { return is_before(**a, **b); });
  found_configs result{{}, found.size()};
  for (auto i = found.begin(); i != end; ++i)
    result.first.push_back(**i);
  return result;
}

} // namespace nacre
