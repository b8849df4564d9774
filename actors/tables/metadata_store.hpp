#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <shared_mutex>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "actors/runtime/cell.hpp"
#include "protocol/model/service_metadata.hpp"
#include "protocol/model/switch_domain.hpp"

namespace nacre {

using switch_domain_ptr = std::shared_ptr<const switch_domain>;

/// The committed settings that queries use: overrides of instances, metadata of services,
/// namespaces and switches. The `store` actor persists them, and only `state_publisher` writes them
/// here. Reads are thread-safe and return immutable values.
class metadata_store {
public:
  override_table_ptr overrides(const service_key_view& service) const;
  service_metadata_ptr metadata(const service_key_view& service) const;

  /// A null or empty value removes the entry.
  void set_overrides(const service_ref& service, override_table_ptr overrides);
  void set_metadata(const service_ref& service, service_metadata_ptr metadata);

  /// Size of the settings of one service, and of all services.
  std::size_t bytes_of(const service_key_view& service) const;
  std::size_t bytes() const;

  /// Services with any settings, and services with overrides of instances.
  std::vector<service_ref> services() const;
  std::vector<service_ref> overridden_services() const;
  /// Services with overrides that end at this time or earlier. Fast, however many there are.
  /// @param now_ms milliseconds since 1970
  std::vector<service_ref> services_with_ended_overrides(std::int64_t now_ms) const;
  /// The earliest end of an override, in milliseconds since 1970.
  std::optional<std::int64_t> first_override_end() const;

  /// Sorted by id, without the public namespace.
  std::vector<namespace_record> namespaces() const;
  std::size_t namespaces_count() const;
  std::optional<namespace_record> find_namespace(std::string_view id) const;
  void set_namespace(namespace_record record);
  bool remove_namespace(std::string_view id);

  switch_domain_ptr switches() const { return switches_.get(); }
  void set_switches(switch_domain_ptr x) { switches_.set(std::move(x)); }

private:
  struct entry {
    override_table_ptr overrides;
    service_metadata_ptr metadata;
    std::size_t bytes = 0;
    /// When the first of the overrides ends. 0: none does.
    std::int64_t first_end_ms = 0;
  };

  template <class Value>
  void set(const service_ref& service, Value entry::* field, Value value);

  mutable std::shared_mutex lock_;
  std::unordered_map<service_ref, entry, service_ref_hash, service_ref_equal> services_;
  std::size_t bytes_ = 0;
  /// The services whose `first_end_ms` is set.
  std::set<std::pair<std::int64_t, service_ref>> ends_;
  std::map<std::string, namespace_record, std::less<>> namespaces_;
  cell<switch_domain_ptr> switches_{std::make_shared<const switch_domain>()};
};

} // namespace nacre
