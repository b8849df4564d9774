#pragma once

#include <string>
#include <vector>

#include "actors/bridge/copy_import.hpp"

namespace nacre {

/// Puts a hold on instances that are offline in Nacos, so that one that an operator has taken
/// offline gets no call when it moves. `moved_instances` ends holds. Never changes what an operator
/// has set in nacre. Part of an actor.
class offline_instances {
public:
  offline_instances(const node_context& node, const std::string& link, nacos_requests& requests,
                    request_budget& budget, copy_import& copies)
    : node_(node),
      by_(user_of_bridge(link)),
      requests_(requests),
      budget_(budget),
      copies_(copies) {}

  /// Asks whether instances that are missing from a list are offline, as subscribers see offline
  /// and deregistered ones alike. Call this regularly while Nacos is connected.
  void check(steady_time now);

  /// @param theirs all services of Nacos
  void take_catalog(const std::vector<catalog_service>& theirs);

private:
  void take(const catalog_service& x);
  void hold(const service_key& service, const std::string& id, double weight,
            std::int64_t until_ms) const;

  const node_context& node_;
  const std::string by_;
  nacos_requests& requests_;
  request_budget& budget_;
  copy_import& copies_;
  bool is_reading_ = false;
};

} // namespace nacre
