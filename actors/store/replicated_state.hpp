#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "actors/base/error.hpp"
#include "protocol/wire/replicated_change.hpp"

namespace nacre {

using switch_domain_ptr = std::shared_ptr<const switch_domain>;

/// The replicated state. Only commands change it, and their effect depends on nothing else, so all
/// nodes reach the same state. Nacos uses five Raft groups for this data; here a single log orders
/// all changes. One thread at a time.
class replicated_state {
public:
  /// IP address and port.
  using instance_key = std::pair<std::string, std::uint16_t>;
  struct stored_instance {
    std::shared_ptr<const instance> what;
    /// Milliseconds since 1970; 0 if the instance is healthy.
    std::int64_t unhealthy_since_ms = 0;
  };

  struct service_record {
    service_metadata_ptr metadata;
    override_table_ptr overrides;
    std::map<instance_key, stored_instance> instances;

    bool empty() const { return !metadata && !overrides && instances.empty(); }
  };

  struct applied {
    outcome done;
    /// The change to publish, if there is one.
    std::optional<replicated::change> change;
    /// Or several changes. Each is published when the previous one is visible.
    std::vector<replicated::change> steps{};
  };

  /// @param index the position of the command in the log
  applied apply(const replicated::request& x, std::uint64_t index);

  const std::map<replicated::service_name, service_record>& services() const { return services_; }
  /// Null if the state has nothing about this service.
  const service_record* find(const replicated::service_name& x) const;
  const std::map<std::string, namespace_record>& namespaces() const { return namespaces_; }
  switch_domain_ptr switches() const { return switches_; }
  const access_state& access() const { return *access_; }
  const config_state& configs() const { return configs_; }
  const bridge_state& bridges() const { return *bridges_; }
  const review_state& reviews() const { return *reviews_; }
  const site_state& sites() const { return *sites_; }
  const mirror_state& mirrors() const { return *mirrors_; }
  const first_import& import() const { return import_; }
  std::size_t instances() const { return instances_; }
  /// A level that all members had when this state was written. Snapshots don't store it, so one
  /// above the baseline also needs a new format.
  wire_level used_level() const { return used_level_; }
  /// Whether a cluster loses nothing if it adopts the state of another one. So this must ignore
  /// anything that nodes write on their own in a new group.
  bool is_empty() const {
    return services_.empty() && namespaces_.empty() && switch_settings_.empty()
           && access_->users.empty() && configs_.empty() && bridges_->empty() && reviews_->empty()
           && sites_->empty();
  }

  /// Returns changes that create this state from an empty one.
  std::vector<replicated::change> everything() const;

  std::string save() const;
  /// @throws unreadable_frame
  static replicated_state load(std::string_view bytes);

private:
  /// The results of the latest requests of one `store` actor. A repeated request gets the same
  /// result without taking effect again (dissertation §6.3).
  struct session {
    std::uint64_t used_last = 0;
    std::uint64_t answered_below = 0;
    std::map<std::uint64_t, outcome> done;
  };

  class applier;
  class release_applier;

  configs::result apply_config(configs::change x, const replicated::request& from);

  /// @param steps receives the changes
  outcome apply_release(replicated::change_release x, const replicated::request& from,
                        std::vector<replicated::change>& steps);

  outcome apply_sites(const sites::change& x, const replicated::request& from, std::uint64_t index,
                      applied& out);
  outcome apply_copies(replicated::copy_configs x, const replicated::request& from,
                       std::uint64_t index, applied& out);

  outcome apply_import(const replicated::begin_import& x, applied& out);
  outcome apply_import(replicated::import_config x, const replicated::request& from, applied& out);
  outcome apply_import(const replicated::finish_import& x, applied& out);
  /// Whether `x` has to wait for the end of the first import, which would undo it.
  bool must_wait_for_import(const replicated::command& x) const;

  void forget_old_sessions();

  std::map<replicated::service_name, service_record> services_;
  std::map<std::string, namespace_record> namespaces_;
  /// The settings in the order in which they were made. `switches_` results from them.
  std::vector<std::pair<std::string, std::string>> switch_settings_;
  switch_domain_ptr switches_ = std::make_shared<const switch_domain>();
  std::shared_ptr<const access_state> access_ = std::make_shared<const access_state>();
  config_state configs_;
  std::shared_ptr<const bridge_state> bridges_ = std::make_shared<const bridge_state>();
  std::shared_ptr<const review_state> reviews_ = std::make_shared<const review_state>();
  std::shared_ptr<const site_state> sites_ = std::make_shared<const site_state>();
  std::shared_ptr<const mirror_state> mirrors_ = std::make_shared<const mirror_state>();
  first_import import_;
  std::map<std::uint64_t, session> sessions_;
  std::size_t instances_ = 0;
  wire_level used_level_ = baseline_level;
};

} // namespace nacre
