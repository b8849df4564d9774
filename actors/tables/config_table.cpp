#include "actors/tables/config_table.hpp"

#include <algorithm>
#include <atomic>
#include <mutex>

#include "containers/keyed_hash.hpp"

namespace nacre {

namespace {

void count_down(std::map<std::string, std::size_t>& counts, const std::string& name) {
  if (--counts[name] == 0)
    counts.erase(name);
}

std::size_t count_of(const std::map<std::string, std::size_t>& counts, const std::string& name) {
  auto i = counts.find(name);
  return i == counts.end() ? 0 : i->second;
}

} // namespace

std::size_t config_table::key_hash::operator()(const config_key& x) const {
  return keyed_hash(x.data_id) ^ keyed_hash(x.group) * 31 ^ keyed_hash(x.namespace_id) * 961;
}

config_entry_ptr config_table::find(const config_key& key) const {
  std::shared_lock guard(lock_);
  auto i = entries_.find(key);
  return i == entries_.end() ? nullptr : i->second.entry;
}

config_list& config_table::own_list(const std::string& namespace_id,
                                    std::unique_lock<std::shared_mutex>& guard) {
  auto& list = per_namespace_[namespace_id];
  if (!list) {
    list = std::make_shared<config_list>();
  } else if (list.use_count() > 1) {
    guard.unlock(); // there is no other writer, and queries must not wait
    auto copy = std::make_shared<config_list>(*list);
    guard.lock();
    list = std::move(copy);
  }
  std::atomic_thread_fence(std::memory_order_acquire); // readers release a list without the lock
  return *list;
}

std::uint64_t config_table::set(const config_key& key, config_entry_ptr entry) {
  std::unique_lock guard(lock_);
  auto& list = own_list(key.namespace_id, guard);
  group_versions_[keyed_hash({key.namespace_id, key.group}) % group_versions_.size()] = ++version_;
  if (entry) {
    auto [place, is_new] = entries_.try_emplace(key);
    auto& known = place->second;
    if (is_new) {
      ordered_.insert(&*place);
      known.place = list.size();
      list.emplace_back();
      ++per_group_[key.group];
    }
    if (entry->gray(rollout_name))
      rollouts_.insert(&*place);
    else
      rollouts_.erase(&*place);
    list[known.place] = entry;
    known.entry = std::move(entry);
    return ++known.changes;
  }
  if (auto place = entries_.find(key); place != entries_.end()) {
    rollouts_.erase(&*place);
    ordered_.erase(&*place);
    entries_.at(list.back()->key).place = place->second.place;
    list[place->second.place].swap(list.back());
    list.pop_back();
    entries_.erase(place);
    count_down(per_group_, key.group);
  }
  if (list.empty())
    per_namespace_.erase(key.namespace_id);
  return 0;
}

std::uint64_t config_table::version_of(std::string_view namespace_id,
                                       std::string_view group) const {
  std::shared_lock guard(lock_);
  return group_versions_[keyed_hash({namespace_id, group}) % group_versions_.size()];
}

std::uint64_t config_table::version() const {
  std::shared_lock guard(lock_);
  return version_;
}

std::shared_ptr<const config_list> config_table::unsorted(std::string_view namespace_id) const {
  std::shared_lock guard(lock_);
  auto i = per_namespace_.find(namespace_id);
  return i == per_namespace_.end() ? std::make_shared<config_list>() : i->second;
}

std::vector<config_entry_ptr> config_table::all(std::string_view namespace_id) const {
  auto result = namespace_id.empty() ? select([](auto&) { return true; }) : *unsorted(namespace_id);
  sort_by_creation(result);
  return result;
}

void sort_by_creation(config_list& all) { std::ranges::sort(all, {}, &config_entry::id); }

std::vector<std::string> config_table::namespaces() const {
  std::shared_lock guard(lock_);
  std::vector<std::string> result;
  for (auto& [id, list] : per_namespace_)
    result.push_back(id);
  return result;
}

std::size_t config_table::size() const {
  std::shared_lock guard(lock_);
  return entries_.size();
}

std::int64_t config_table::open_rollouts() const {
  std::shared_lock guard(lock_);
  return std::ssize(rollouts_);
}

std::vector<config_entry_ptr> config_table::with_rollouts() const {
  std::shared_lock guard(lock_);
  std::vector<config_entry_ptr> result;
  result.reserve(rollouts_.size());
  for (const auto* x : rollouts_)
    result.push_back(x->second.entry);
  return result;
}

std::size_t config_table::size_of(const std::string& namespace_id) const {
  std::shared_lock guard(lock_);
  auto i = per_namespace_.find(namespace_id);
  return i == per_namespace_.end() ? 0 : i->second->size();
}

std::size_t config_table::size_of_group(const std::string& group) const {
  std::shared_lock guard(lock_);
  return count_of(per_group_, group);
}

std::optional<config_capacity> config_table::capacity(const std::string& of) const {
  std::shared_lock guard(lock_);
  auto i = capacities_.find(of);
  return i == capacities_.end() ? std::nullopt : std::optional(i->second);
}

void config_table::set_capacity(const std::string& of, const config_capacity& x) {
  std::unique_lock guard(lock_);
  capacities_[of] = x;
}

} // namespace nacre
