#include "actors/directory.hpp"

#include <algorithm>
#include <iterator>

namespace nacre {

service_view_ptr directory::find(const service_key_view& name) const {
  hashed_service_key key(name);
  auto& part = stripe_of(key.hash);
  std::shared_lock guard(part.lock);
  auto i = part.services.find(key);
  return i == part.services.end() ? nullptr : i->second.view;
}

service_ref directory::shared_key(const service_key_view& name) const {
  hashed_service_key key(name);
  auto& part = stripe_of(key.hash);
  {
    std::shared_lock guard(part.lock);
    if (auto i = part.services.find(key); i != part.services.end())
      return i->first;
  }
  return make_service_ref(name);
}

service_actor directory::find_actor(const service_key_view& name) const {
  hashed_service_key key(name);
  auto& part = stripe_of(key.hash);
  std::shared_lock guard(part.lock);
  auto i = part.services.find(key);
  return i == part.services.end() ? service_actor{} : i->second.actor;
}

void directory::note_change(const service_key& key, const service_view* before,
                            const service_view* now) {
  auto sum = [](const service_view* x) {
    return x ? x->publications.checksum() + x->hidden.checksum() : 0;
  };
  sums_.replace(key, sum(before), sum(now));
  if ((before && before->has_ephemeral_instances()) != (now && now->has_ephemeral_instances()))
    ++ephemeral_version_;
}

void directory::publish(const service_view_ptr& view) {
  auto key = view->key->view();
  auto& part = stripe_of(view->key->hash);
  bool was_listed = false;
  service_view_ptr old; // freed outside the lock
  {
    std::unique_lock guard(part.lock);
    auto i = part.services.find(view->key);
    if (i == part.services.end())
      return;
    auto& known = i->second;
    old = std::exchange(known.view, view);
    note_change(*view->key, old.get(), view.get());
    if (known.stamp == 0 ? view->instances > 0 : view->own_revision != old->own_revision) {
      known.stamp = ++last_stamp_;
      known.unlink();
      part.stamped.push_front(known);
    }
    ++part.version;
    was_listed = old && old->listed;
  }
  bool has_instances = view->has_instances();
  if (host_names_ && view->listed && (!was_listed || has_instances != old->has_instances())) {
    host_names_->set(view->key, has_instances);
    ++names_version_;
  }
  if (view->listed && !was_listed)
    list(view->key);
  else if (!view->listed && was_listed)
    unlist(key);
}

void directory::replace_actor(const service_key_view& name, const service_actor& actor) {
  hashed_service_key key(name);
  auto& part = stripe_of(key.hash);
  std::unique_lock guard(part.lock);
  if (auto i = part.services.find(key); i != part.services.end())
    i->second.actor = actor;
}

std::vector<service_view_ptr> directory::listed_views(std::string_view namespace_id) const {
  // Looking up each service is only faster than a full scan if the namespace is small.
  if (!namespace_id.empty() && listed_in(namespace_id) * 8 < size_) {
    std::vector<service_view_ptr> views;
    for_each_listed({namespace_id, "", ""}, [&](const service_ref& key) {
      if (auto view = find(key->view()); view && view->listed)
        views.push_back(std::move(view));
      return true;
    });
    return views;
  }
  return views_if([&](const service_view& x) {
    return x.listed && (namespace_id.empty() || x.key->namespace_id == namespace_id);
  });
}

std::vector<service_view_ptr> directory::doubtful_views() const {
  auto is_doubtful = [](const service_view& x) {
    return x.overrides || x.disabled > 0
           || (x.unhealthy >= x.instances && x.foreign_instances() == 0);
  };
  std::vector<service_view_ptr> result;
  std::lock_guard searching(doubtful_lock_);
  for (const auto& part : stripes_) {
    std::shared_lock guard(part.lock);
    if (part.doubtful_version != part.version) {
      part.doubtful.clear();
      for (const auto& [key, x] : part.services)
        if (x.view && is_doubtful(*x.view))
          part.doubtful.push_back(&x);
      part.doubtful_version = part.version;
    }
    for (const auto* x : part.doubtful)
      result.push_back(x->view);
  }
  return result;
}

std::vector<directory::stamped_view> directory::changed_after(std::uint64_t position) const {
  std::vector<stamped_view> result;
  for (auto& part : stripes_) {
    std::shared_lock guard(part.lock);
    for (auto i = part.stamped.begin(); i != part.stamped.end() && i->stamp > position; ++i)
      result.emplace_back(i->stamp, i->view);
  }
  return result;
}

std::uint64_t directory::version() const {
  std::uint64_t sum = names_version_;
  for (auto& part : stripes_) {
    std::shared_lock guard(part.lock);
    sum += part.version;
  }
  return sum;
}

void directory::list(const service_ref& key) {
  std::unique_lock guard(names_lock_);
  auto& group = names_[key->namespace_id][key->group];
  listed_ += group.insert(key).second ? 1 : 0;
  if (names_in(awaited_names_, key->namespace_id, key->group).contains(key))
    awaited_names_[key->namespace_id][key->group].erase(key);
}

void directory::await(const service_ref& key) {
  if (host_names_)
    host_names_->await(key);
  std::unique_lock guard(names_lock_);
  awaited_names_[key->namespace_id][key->group].insert(key);
}

void directory::stop_awaiting() {
  if (host_names_)
    host_names_->stop_awaiting();
  namespace_map old; // freed outside the lock
  std::unique_lock guard(names_lock_);
  old.swap(awaited_names_);
}

const directory::name_set& directory::names_in(const namespace_map& all,
                                               std::string_view namespace_id,
                                               std::string_view group) {
  static const name_set none;
  auto ns = all.find(namespace_id);
  if (ns == all.end())
    return none;
  auto found = ns->second.find(group);
  return found == ns->second.end() ? none : found->second;
}

void directory::unlist(const service_key_view& key) {
  if (host_names_) {
    host_names_->remove(key);
    ++names_version_;
  }
  std::unique_lock guard(names_lock_);
  auto ns = names_.find(key.namespace_id);
  if (ns == names_.end())
    return;
  auto group = ns->second.find(key.group);
  if (group == ns->second.end())
    return;
  if (auto name = group->second.find(key.name); name != group->second.end()) {
    group->second.erase(name);
    --listed_;
  }
  if (group->second.empty())
    ns->second.erase(group);
  if (ns->second.empty())
    names_.erase(ns);
}

std::vector<std::string> directory::namespaces() const {
  std::shared_lock guard(names_lock_);
  std::vector<std::string> result;
  for (auto& [name, groups] : names_)
    result.push_back(name);
  return result;
}

std::size_t directory::listed_in(std::string_view namespace_id) const {
  std::shared_lock guard(names_lock_);
  std::size_t count = 0;
  if (auto ns = names_.find(namespace_id); ns != names_.end())
    for (auto& [group, names] : ns->second)
      count += names.size();
  return count;
}

directory::page directory::page::of(std::int32_t number, std::int32_t size) {
  auto bounded = static_cast<std::size_t>(std::max(size, 0));
  return {static_cast<std::size_t>(std::max(number, 1) - 1) * bounded, bounded};
}

bool directory::is_long_page(std::string_view namespace_id, std::string_view group,
                             const page& wanted) const {
  constexpr std::size_t many = 5'000;
  if (wanted.offset + wanted.size <= many)
    return false;
  std::size_t total = 0;
  names(namespace_id, group, {}, total);
  return total > many;
}

std::vector<std::string> directory::names(std::string_view namespace_id, std::string_view group,
                                          const page& wanted, std::size_t& total) const {
  std::shared_lock guard(names_lock_);
  auto& listed = names_in(names_, namespace_id, group);
  auto& awaited = names_in(awaited_names_, namespace_id, group);
  total = listed.size() + awaited.size();
  if (wanted.offset >= total)
    return {};
  auto count = std::min(wanted.size, total - wanted.offset);
  std::vector<std::string> result;
  result.reserve(count);
  auto i = listed.begin(), j = awaited.begin();
  for (std::size_t at = 0; result.size() < count; ++at) {
    bool is_listed = j == awaited.end() || (i != listed.end() && by_name()(*i, *j));
    auto& key = is_listed ? *i++ : *j++;
    if (at >= wanted.offset)
      result.push_back(key->name);
  }
  return result;
}

std::vector<service_ref> directory::read_on(const name_range& range, name_cursor& at) const {
  constexpr std::size_t steps_max = 1'024;
  std::size_t steps = 0;
  std::vector<service_ref> result;
  std::shared_lock guard(names_lock_);
  auto ns = names_.find(range.namespace_id);
  at.ended = ns == names_.end();
  if (at.ended)
    return result;
  auto group = ns->second.lower_bound(at.group);
  for (; group != ns->second.end() && group->first.starts_with(range.group_begin); ++group) {
    auto& [group_name, names] = *group;
    if (group_name != at.group)
      at = {group_name, std::string(range.name_begin)};
    if (++steps > steps_max)
      return result;
    for (auto i = names.lower_bound(at.name); i != names.end(); ++i) {
      if (!(*i)->name.starts_with(range.name_begin))
        break;
      if (++steps > steps_max) {
        at.name = (*i)->name;
        return result;
      }
      result.push_back(*i);
    }
  }
  at.ended = true;
  return result;
}

} // namespace nacre
