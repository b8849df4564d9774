#include "actors/connection_table.hpp"

namespace nacre {

connection_table::admission connection_table::add(const connection_ptr& x, std::size_t max,
                                                  std::size_t max_per_ip) {
  std::lock_guard guard(lock_);
  if (by_id_.size() - moved_ >= max)
    return admission::too_many;
  auto& count = per_ip_[x->info.remote_ip];
  if (count >= max_per_ip)
    return admission::too_many_of_address;
  if (by_id_.emplace(x->info.id, x).second) {
    ++count;
    x->version_place = clients_.versions.add(x->info.client_version);
    if (auto counter = module_counter(*x))
      ++*counter;
  }
  return admission::admitted;
}

connection_ptr connection_table::find(std::string_view id) const {
  std::lock_guard guard(lock_);
  auto i = by_id_.find(id);
  return i == by_id_.end() ? nullptr : i->second;
}

void connection_table::remove(std::string_view id) {
  connection_ptr gone; // freed outside the lock
  std::lock_guard guard(lock_);
  auto i = by_id_.find(id);
  if (i == by_id_.end())
    return;
  gone = std::move(i->second);
  by_id_.erase(i);
  if (gone->moved)
    --moved_;
  else
    stop_counting(*gone);
}

void connection_table::set_moved(connection& x) {
  std::lock_guard guard(lock_);
  if (x.moved || !by_id_.contains(x.info.id))
    return;
  x.moved = true;
  ++moved_;
  stop_counting(x);
}

void connection_table::stop_counting(const connection& x) {
  clients_.versions.remove(x.version_place);
  if (auto counter = module_counter(x))
    --*counter;
  auto count = per_ip_.find(x.info.remote_ip);
  if (--count->second == 0)
    per_ip_.erase(count);
}

std::vector<connection_ptr> connection_table::all() const { return copy(false); }
std::vector<connection_ptr> connection_table::with_moved() const { return copy(true); }

std::vector<connection_ptr> connection_table::copy(bool with_moved) const {
  std::vector<connection_ptr> result;
  std::lock_guard guard(lock_);
  result.reserve(by_id_.size());
  for (auto& [id, x] : by_id_)
    if (with_moved || !x->moved)
      result.push_back(x);
  return result;
}

std::size_t connection_table::size() const {
  std::lock_guard guard(lock_);
  return by_id_.size() - moved_;
}

connected_clients connection_table::clients() const {
  std::lock_guard guard(lock_);
  return clients_;
}

std::size_t* connection_table::module_counter(const connection& x) {
  auto module = find_metadata(x.info.labels, "module");
  return !module               ? nullptr
         : *module == "naming" ? &clients_.naming
         : *module == "config" ? &clients_.config
                               : nullptr;
}

} // namespace nacre
