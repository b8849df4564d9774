#pragma once

#include <map>
#include <optional>
#include <string>
#include <unordered_map>

#include "actors/bridge/copy_import.hpp"

namespace nacre {

class copy_export;

/// The instance with this id, if an application has registered it in nacre. Without overrides.
std::optional<instance> registered_in_nacre(const node_context& node, const service_key& service,
                                            const std::string& id);

/// Keeps what an operator has set for an instance in Nacos, when its application moves to nacre
/// with the same address. Nacos applies such values to the bridge's copy too, while those of the
/// application have ended with its registration. Part of an actor.
class moved_instances {
public:
  moved_instances(const node_context& node, const std::string& link, nacos_requests& requests,
                  request_budget& budget, const copy_import& from_nacos);

  /// Call this after each change of a service for which this node is responsible.
  void look_at(const service_view& view, steady_time now);

  /// Call this regularly, also while the bridge is paused or Nacos can't be reached.
  void check(const copy_export& to_nacos, steady_time now);

  /// The values that were dropped in a move because their origin was unknown, by service and
  /// `ip:port:cluster`.
  using losses = std::map<std::pair<service_ref, std::string>, std::string>;
  const losses& dropped() const { return dropped_; }

private:
  struct in_nacos {
    instance last;
    /// `never` while it has a copy.
    steady_time forget_at = never;
    /// It is registered in nacre too.
    bool is_here = false;
    /// Its move has had a verdict, so later deployments in nacre need none.
    bool is_judged = false;
  };

  /// An instance that has registered in nacre, and waits for Nacos' verdict.
  struct arrival {
    std::optional<instance> before;
    instance registered = {};
    steady_time since = never;
    /// Since when Nacos has a copy with the values of `registered`.
    steady_time published = never;
  };
  struct arrivals {
    std::map<std::string, arrival> by_id;
    steady_time next_reading = never;
  };

  void note_judged(const service_ref& service, const std::string& id);
  void forget(steady_time now);
  void follow_overrides();
  /// @returns whether it still waits
  bool update(const service_ref& service, const std::string& id, arrival& x,
              const copy_export& to_nacos);
  void read(const service_ref& service, arrivals& all);
  /// @returns whether it still waits
  bool judge(const service_ref& service, const arrival& x,
             const std::vector<instance_fields>& shown, steady_time asked);
  void drop(const service_ref& service, const arrival& x);
  override_ptr override_of(const service_key& service, const std::string& id) const;
  void end_hold(const service_key& service, const std::string& id) const;
  void end_override(const service_key& service, const std::string& id,
                    const instance_override& x) const;

  template <class T>
  using by_service = std::unordered_map<service_ref, T, service_ref_hash, service_ref_equal>;

  const node_context& node_;
  const std::string link_;
  nacos_requests& requests_;
  request_budget& budget_;
  const copy_import& from_nacos_;
  by_service<std::map<std::string, in_nacos>> services_;
  by_service<arrivals> arrivals_;
  losses dropped_;
  steady_time next_check_ = never;
  steady_time next_forgetting_ = never;
  steady_time now_ = never;
};

} // namespace nacre
