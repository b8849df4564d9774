#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/copies.hpp"
#include "core/copy_time.hpp"
#include "core/link.hpp"
#include "core/timers.hpp"
#include "messages/naming_messages.hpp"
#include "messages/service_list.hpp"

namespace nacre::sdk {

class line_subscriptions;

class list_events {
public:
  virtual ~list_events() = default;
  /// The first list, or one with other instances.
  virtual void on_list(std::shared_ptr<const service_list> list) = 0;
  /// @param is_current whether a server reports changes
  /// @param problem why not, if known
  virtual void on_source(bool is_current, const error& problem) = 0;
};

/// The lists of all services that this process follows. Each connected server gets a
/// `line_subscriptions`, which passes on what the server sends.
class followed_services {
public:
  /// @param copies may be null
  /// @param keeps_last_instances see `settings`
  followed_services(surroundings& outside, timers& timers, copies* copies, std::string own_cluster,
                    const copy_time& when, bool keeps_last_instances)
    : outside_(outside),
      timers_(timers),
      copies_(copies),
      own_cluster_(std::move(own_cluster)),
      copy_time_(when),
      keeps_last_instances_(keeps_last_instances) {}

  void add(const service_key& service, std::shared_ptr<list_events> follower);
  void remove(const service_key& service, const list_events& follower);

  /// Uses the copy on disk after this time, unless a server answers before.
  void use_copy_within(const service_key& service, milliseconds time);

  /// Call this after changes of failover files.
  void on_failover();

  /// Writes copies that are not written yet.
  void save_all();

  bool contains(const std::string& service) const { return services_.count(service); }

  // For `line_subscriptions`.
  void attach(line_subscriptions& line);
  void detach(line_subscriptions& line);
  /// @param line increases with each connection, so that old ones can't replace newer lists
  /// @param is_answer false for a push
  void take(std::uint64_t line, sent_list list, bool is_answer = false);
  void report(const std::string& service);

private:
  using list_ptr = std::shared_ptr<const service_list>;

  struct service {
    service_key key;
    std::vector<std::shared_ptr<list_events>> followers = {};
    /// From a server or from a copy.
    list_ptr known = {};
    /// What followers got: `known`, or the list in a failover file.
    list_ptr shown = {};
    std::uint64_t line = 0;
    std::int64_t last_ref_time = 0;
    /// A list seemed older than the one before it. The server's clock may have been set back.
    bool doubts_clock = false;
    /// The server of `line` has listed instances, and can't have restarted since then.
    bool is_known_there = false;
    /// Since when the server says that there are no instances any more.
    std::optional<steady_time> doubtful_since = {};
    timer ask_again = {};
    timer use_copy = {};
    timer save = {};
    bool is_unsaved = false;
  };

  void take_placeholder(service& x);
  bool is_doubtful(service& x, const sent_list& list);
  void ask_again(const service& x);
  void show(service& x);
  void use_copy(service& x);
  void save(service& x);
  list_ptr list_of(std::vector<instance> instances) const;

  surroundings& outside_;
  timers& timers_;
  copies* const copies_;
  const std::string own_cluster_;
  const copy_time& copy_time_;
  const bool keeps_last_instances_;
  std::map<std::string, service> services_;
  std::vector<line_subscriptions*> lines_;
};

} // namespace nacre::sdk
