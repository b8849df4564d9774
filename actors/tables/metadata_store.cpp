#include "actors/tables/metadata_store.hpp"

namespace nacre {

override_table_ptr metadata_store::overrides(const service_key_view& service) const {
  std::shared_lock guard(lock_);
  auto i = services_.find(service);
  return i == services_.end() ? nullptr : i->second.overrides;
}

service_metadata_ptr metadata_store::metadata(const service_key_view& service) const {
  std::shared_lock guard(lock_);
  auto i = services_.find(service);
  return i == services_.end() ? nullptr : i->second.metadata;
}

namespace {

/// When the first override ends, 0 if none does.
std::int64_t first_end(const override_table& overrides) {
  std::int64_t first = 0;
  auto note = [&](std::int64_t end) {
    if (end != 0 && (first == 0 || end < first))
      first = end;
  };
  for (auto& [id, x] : overrides) {
    note(x->until_ms);
    for (auto& part : x->parts)
      note(part.until_ms);
  }
  return first;
}

} // namespace

template <class Value>
void metadata_store::set(const service_ref& service, Value entry::* field, Value value) {
  std::unique_lock guard(lock_);
  auto i = services_.try_emplace(service).first;
  i->second.*field = std::move(value);
  auto& x = i->second;
  bytes_ -= x.bytes;
  x.bytes = (x.overrides ? nacre::bytes_of(*x.overrides) : 0)
            + (x.metadata ? nacre::bytes_of(*x.metadata) : 0);
  bytes_ += x.bytes;
  ends_.erase({x.first_end_ms, service});
  x.first_end_ms = x.overrides ? first_end(*x.overrides) : 0;
  if (x.first_end_ms != 0)
    ends_.emplace(x.first_end_ms, service);
  if (!i->second.overrides && !i->second.metadata)
    services_.erase(i);
}

void metadata_store::set_overrides(const service_ref& service, override_table_ptr overrides) {
  if (overrides && overrides->empty())
    overrides = nullptr;
  set(service, &entry::overrides, std::move(overrides));
}

void metadata_store::set_metadata(const service_ref& service, service_metadata_ptr metadata) {
  set(service, &entry::metadata, std::move(metadata));
}

std::size_t metadata_store::bytes_of(const service_key_view& service) const {
  std::shared_lock guard(lock_);
  auto i = services_.find(service);
  return i == services_.end() ? 0 : i->second.bytes;
}

std::size_t metadata_store::bytes() const {
  std::shared_lock guard(lock_);
  return bytes_;
}

std::vector<service_ref> metadata_store::services() const {
  std::shared_lock guard(lock_);
  std::vector<service_ref> result;
  for (auto& [service, x] : services_)
    result.push_back(service);
  return result;
}

std::vector<service_ref> metadata_store::overridden_services() const {
  std::shared_lock guard(lock_);
  std::vector<service_ref> result;
  for (auto& [service, x] : services_)
    if (x.overrides)
      result.push_back(service);
  return result;
}

std::vector<service_ref> metadata_store::services_with_ended_overrides(std::int64_t now_ms) const {
  std::shared_lock guard(lock_);
  std::vector<service_ref> result;
  for (auto& [end_ms, service] : ends_) {
    if (end_ms > now_ms)
      break;
    result.push_back(service);
  }
  return result;
}

std::optional<std::int64_t> metadata_store::first_override_end() const {
  std::shared_lock guard(lock_);
  return ends_.empty() ? std::nullopt : std::optional(ends_.begin()->first);
}

std::vector<namespace_record> metadata_store::namespaces() const {
  std::shared_lock guard(lock_);
  std::vector<namespace_record> result;
  for (auto& [id, record] : namespaces_)
    result.push_back(record);
  return result;
}

std::size_t metadata_store::namespaces_count() const {
  std::shared_lock guard(lock_);
  return namespaces_.size();
}

std::optional<namespace_record> metadata_store::find_namespace(std::string_view id) const {
  std::shared_lock guard(lock_);
  auto i = namespaces_.find(id);
  return i == namespaces_.end() ? std::nullopt : std::optional(i->second);
}

void metadata_store::set_namespace(namespace_record record) {
  std::unique_lock guard(lock_);
  auto id = record.id;
  namespaces_[id] = std::move(record);
}

bool metadata_store::remove_namespace(std::string_view id) {
  std::unique_lock guard(lock_);
  auto i = namespaces_.find(id);
  if (i == namespaces_.end())
    return false;
  namespaces_.erase(i);
  return true;
}

} // namespace nacre
