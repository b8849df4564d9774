#pragma once

#include <array>
#include <atomic>
#include <functional>
#include <map>
#include <mutex>
#include <set>
#include <shared_mutex>
#include <string>
#include <string_view>
#include <vector>

#include "config/options.hpp"
#include "protocol/model/service_key.hpp"

namespace nacre {

/// The result of looking up a host name.
struct name_match {
  /// Null if no service has the name.
  service_ref service;
  /// Whether `service` has instances, or is expected to get them back.
  bool is_running = false;
  /// Another running service that callers may mean.
  service_ref rival = {};

  /// Such a name gets no answer, because either one may misroute callers. Nodes can't agree on
  /// which service was first.
  bool is_disputed() const { return rival != nullptr; }
};

/// A name that could mean two services.
struct ambiguous_name {
  /// Without the suffix.
  std::string name;
  /// Null if it counts as a full name, and no service has that.
  service_ref meant;
  service_ref other;
  /// If so, neither gets it.
  bool is_disputed = false;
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

  /// Counts a service from before the start as running, so that a namesake can't take its name by
  /// returning first. This ends with its first instance, or with `stop_awaiting`.
  void await(const service_ref& service);
  void stop_awaiting();

  /// A full or short name. Only a service with the same full name can dispute that of another one.
  name_match find(std::string_view name) const;

  /// `_FIRST._tcp.REST`, which stands for `REST` or, unless `FIRST` is `http`, for `FIRST.REST`.
  name_match find_for_srv(std::string_view first, std::string_view rest) const;

  /// Whether the name of any service ends with a dot and `name`.
  bool has_below(std::string_view name) const;

  /// Whether `name` is the end of a full name, but not one itself.
  bool is_domain(std::string_view name) const;

  struct listed_service {
    service_ref service;
    /// Another service with instances has the same full name.
    bool is_shared = false;
  };

  /// For each full name, its service, or all that share it. Always in the same order.
  std::vector<listed_service> services() const;

  /// The number of names that several services with instances have.
  std::size_t shared_count() const;

  /// The ambiguous ones among the names of a service. @param with_srv also those for SRV records
  std::vector<ambiguous_name> ambiguous_names(const service_key_view& service, bool with_srv) const;
  /// One for each service that has any, up to `max`.
  std::vector<ambiguous_name> ambiguous_names(std::size_t max, bool with_srv) const;

private:
  /// Services with the same key, and whether each has instances.
  using namesakes = std::map<service_ref, bool>;

  using name_map = std::map<std::string, namesakes, std::less<>>;

  /// The first one with instances, so that a forgotten service hides none. Otherwise the first.
  static name_match match_of(const namesakes& all);

  static bool is_shared(const namesakes& all);

  std::unique_lock<std::shared_mutex> lock_for_change();

  // These need the lock.
  bool is_full_key(std::string_view key) const;
  bool has_key_below(std::string_view key) const;
  name_match look_up_key(const std::string& key) const;
  name_match look_up_short(const std::string& key) const;
  name_match look_up(std::string_view name) const;
  name_match look_up_srv(std::string_view first, std::string_view rest) const;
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
  name_map services_;
  name_map awaited_;
  std::size_t shared_count_ = 0;
  /// Whether a search has found no ambiguous name since the last change, without and with SRV
  /// names. Every page of the console asks for them.
  mutable std::array<std::atomic<bool>, 2> is_unambiguous_{};
};

} // namespace nacre
