#pragma once

#include <functional>
#include <map>
#include <set>
#include <shared_mutex>
#include <string>
#include <string_view>
#include <vector>

#include "config/options.hpp"
#include "protocol/model/service_key.hpp"

namespace nacre {

/// A name that could mean two services.
struct ambiguous_name {
  /// Without the suffix.
  std::string name;
  /// Null if it counts as a full name, and no service has that.
  service_ref meant;
  service_ref other;
};

/// The services that DNS and xDS show, by their names without the suffix. The `directory` adds and
/// removes them. Thread-safe.
class host_names {
public:
  explicit host_names(const options& opts);

  /// Whether any namespace is visible.
  bool shows_any() const { return shows_all_ || !namespaces_.empty(); }
  bool shows(std::string_view namespace_id) const {
    return shows_all_ || namespaces_.contains(namespace_id);
  }

  /// Adds or updates a service, unless it is not visible or has no valid name.
  void set(const service_ref& service, bool has_instances);
  void remove(const service_key_view& service);

  /// The service with this full or short name. Null if there is none.
  service_ref find(std::string_view name) const;

  /// The service of `_FIRST._tcp.REST`, or null. `FIRST.REST` is more specific than `REST`, and
  /// wins, except after a full name or for `http`: no service may take over the names of the guide.
  service_ref find_for_srv(std::string_view first, std::string_view rest) const;

  /// Whether the name of any service ends with a dot and `name`.
  bool has_below(std::string_view name) const;

  /// The services that `find` returns for their full names, always in the same order.
  std::vector<service_ref> services() const;

  /// The number of names that several services with instances have.
  std::size_t shared_count() const;

  /// The ambiguous ones among the names of a service. @param with_srv also those for SRV records
  std::vector<ambiguous_name> ambiguous_names(const service_key_view& service, bool with_srv) const;
  /// One for each service that has any, up to `max`.
  std::vector<ambiguous_name> ambiguous_names(std::size_t max, bool with_srv) const;

private:
  /// Services with the same key, and whether each has instances.
  using namesakes = std::map<service_ref, bool>;

  /// The first one with instances, so that a forgotten service hides none. Otherwise the first.
  static const service_ref& owner_of(const namesakes& all);

  static bool is_shared(const namesakes& all);

  // These need the lock.
  /// Calls `f` with each key that `name` may stand for, until it returns true.
  template <class F>
  bool any_key_of(std::string_view name, F f) const;
  bool is_full_key(std::string_view key) const;
  bool has_key_below(std::string_view key) const;
  service_ref look_up(std::string_view name) const;
  std::vector<ambiguous_name> ambiguous_names_of(const std::string& key, bool with_srv) const;

  std::set<std::string, std::less<>> namespaces_;
  /// The keys of `namespaces_`.
  std::set<std::string, std::less<>> namespace_keys_;
  const bool shows_all_;
  /// Key prefixes for short names: the default namespace, without and with the default group.
  const std::string in_namespace_;
  const std::string in_group_;

  mutable std::shared_mutex lock_;
  /// By `name_key`.
  std::map<std::string, namesakes, std::less<>> services_;
  std::size_t shared_count_ = 0;
};

} // namespace nacre
