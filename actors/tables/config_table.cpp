#include "actors/tables/config_table.hpp"

#include <algorithm>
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

std::uint64_t config_table::set(const config_key& key, config_entry_ptr entry) {
  std::unique_lock guard(lock_);
  group_versions_[keyed_hash({key.namespace_id, key.group}) % group_versions_.size()] = ++version_;
  if (entry) {
    auto [place, is_new] = entries_.try_emplace(key);
    auto& known = place->second;
    if (is_new) {
      ordered_.insert(&*place);
      known.place = dense_.size();
      dense_.push_back(&*place);
      ++per_namespace_[key.namespace_id];
      ++per_group_[key.group];
    }
    if (entry->gray(rollout_name))
      rollouts_.insert(&*place);
    else
      rollouts_.erase(&*place);
    known.entry = std::move(entry);
    return ++known.changes;
  }
  if (auto place = entries_.find(key); place != entries_.end()) {
    rollouts_.erase(&*place);
    ordered_.erase(&*place);
    dense_.back()->second.place = place->second.place;
    dense_[place->second.place] = dense_.back();
    dense_.pop_back();
    entries_.erase(place);
    count_down(per_namespace_, key.namespace_id);
    count_down(per_group_, key.group);
  }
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

bool config_table::is_small(std::string_view namespace_id) const {
  return !namespace_id.empty()
         && count_of(per_namespace_, std::string(namespace_id)) * 8 < dense_.size();
}

std::vector<config_entry_ptr> config_table::unsorted(std::string_view namespace_id) const {
  return select(namespace_id, [](auto&) { return true; });
}

std::vector<config_entry_ptr> config_table::all(std::string_view namespace_id) const {
  auto result = unsorted(namespace_id);
  sort_by_creation(result);
  return result;
}

void sort_by_creation(std::vector<config_entry_ptr>& all, std::size_t count) {
  if (count < all.size())
    std::ranges::partial_sort(all, all.begin() + static_cast<std::ptrdiff_t>(count), {},
                              &config_entry::id);
  else
    std::ranges::sort(all, {}, &config_entry::id);
}

std::vector<std::string> config_table::namespaces() const {
  std::shared_lock guard(lock_);
  std::vector<std::string> result;
  for (auto& [id, count] : per_namespace_)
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
  return count_of(per_namespace_, namespace_id);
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
