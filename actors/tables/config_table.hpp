#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <shared_mutex>
#include <string>
#include <unordered_map>
#include <vector>

#include "protocol/configs/config_state.hpp"

namespace nacre {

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

  /// The same in no particular order.
  std::vector<config_entry_ptr> unsorted(std::string_view namespace_id) const;

  /// Those of them that `is_wanted(const config_entry&)` selects. It runs under the lock.
  template <class Filter>
  std::vector<config_entry_ptr> select(std::string_view namespace_id, Filter is_wanted) const {
    std::vector<config_entry_ptr> result;
    auto add = [&](const row* x) {
      if (is_wanted(*x->second.entry))
        result.push_back(x->second.entry);
    };
    std::shared_lock guard(lock_);
    if (is_small(namespace_id)) {
      for (auto i = ordered_.lower_bound(config_key{std::string(namespace_id), {}, {}});
           i != ordered_.end() && (*i)->first.namespace_id == namespace_id; ++i)
        add(*i);
    } else {
      for (const auto* x : dense_)
        if (namespace_id.empty() || x->first.namespace_id == namespace_id)
          add(x);
    }
    return result;
  }

  /// Calls `f(const config_entry_ptr&)` with each entry, in no particular order, until it returns
  /// false. Runs under the lock.
  template <class F>
  void for_each(F f) const {
    std::shared_lock guard(lock_);
    for (auto& [key, x] : entries_)
      if (!f(x.entry))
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
  struct key_hash {
    std::size_t operator()(const config_key& x) const;
  };

  /// Whether reading its range of `ordered_` is faster than scanning `dense_`. Needs the lock.
  bool is_small(std::string_view namespace_id) const;

  mutable std::shared_mutex lock_;
  struct counted_entry {
    config_entry_ptr entry;
    std::uint64_t changes = 0;
    /// In `dense_`.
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
  /// The same, mostly in the order of their memory. So a search doesn't wait for each of them.
  std::vector<row*> dense_;
  std::map<std::string, std::size_t> per_namespace_;
  std::map<std::string, std::size_t> per_group_;
  std::map<std::string, config_capacity> capacities_;
  std::set<const row*, key_order> rollouts_;
  std::uint64_t version_ = 0;
  /// By the hash of the group.
  std::array<std::uint64_t, 1024> group_versions_{};
};

/// Puts the `count` entries that were created first at the start, in that order.
void sort_by_creation(std::vector<config_entry_ptr>& all, std::size_t count = SIZE_MAX);

} // namespace nacre
