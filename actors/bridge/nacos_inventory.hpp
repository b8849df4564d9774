#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "actors/bridge/read_list.hpp"
#include "protocol/configs/config_entry.hpp"
#include "protocol/model/service_key.hpp"
#include "protocol/model/service_metadata.hpp"

namespace nacre {

/// The namespaces of a Nacos cluster, and the names of its services or of its configurations.
struct nacos_inventory {
  /// Why it is incomplete. Empty if it is not.
  std::string problem;
  nacos_api api = nacos_api::v2;
  /// Those that were created in Nacos.
  std::vector<namespace_record> namespaces;
  /// The ids of all that were searched.
  std::vector<std::string> searched;
  std::vector<service_ref> services;
  std::vector<config_key> configs;
  /// Before 2.3, Nacos keeps the tenant `public` apart from the empty one, which `configs` has.
  std::vector<config_key> in_tenant_public;

  std::set<config_key> in_both_tenants() const;
};

using inventory_user = std::function<void(const nacos_inventory&)>;

/// This needs Nacos' database.
void read_namespaces(const page_source& from, inventory_user done);

/// This works without Nacos' database. Nacos 2 also reports the services of other namespaces.
void read_service_names(const page_source& from, std::vector<std::string> namespaces,
                        inventory_user done);

/// Reads the namespaces, and then their services.
/// @param more namespaces to search even if Nacos doesn't list them
void read_all_service_names(const page_source& from, std::vector<std::string> more,
                            inventory_user done);

void read_config_names(const page_source& from, std::vector<std::string> more, inventory_user done);

} // namespace nacre
