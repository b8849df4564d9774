#pragma once

#include <string>
#include <vector>

#include "actors/bridge/copy_import.hpp"
#include "actors/bridge/nacos_catalog.hpp"
#include "actors/node_context.hpp"

namespace nacre {

/// Keeps instances that are offline in Nacos offline when they move. Never changes what an operator
/// has set in nacre.
/// @param theirs all services of Nacos
/// @param link the name of the link, for histories
void copy_offline_instances(const node_context& node, const std::vector<catalog_service>& theirs,
                            const std::string& link);

/// Asks Nacos whether an instance that is missing from a list is offline. Subscribers see offline
/// and deregistered instances alike, but an offline one must stay offline. Part of an actor.
class offline_lookup {
public:
  offline_lookup(const node_context& node, std::string link, nacos_requests& requests,
                 request_budget& budget, copy_import& copies)
    : node_(node), link_(std::move(link)), requests_(requests), budget_(budget), copies_(copies) {}

  /// Call this regularly while Nacos is connected.
  void check(steady_time now);

private:
  const node_context& node_;
  const std::string link_;
  nacos_requests& requests_;
  request_budget& budget_;
  copy_import& copies_;
  bool is_reading_ = false;
};

} // namespace nacre
