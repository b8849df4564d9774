#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <variant>

#include "protocol/import/first_import.hpp"
#include "protocol/model/switch_domain.hpp"
#include "protocol/wire/replicated_command.hpp"

/// The effects of committed commands, for publication. Each contains the new state. Pure, any
/// thread.
namespace nacre::replicated {

struct overrides_changed {
  service_name service;
  /// The overrides after the change. Null if none are left.
  override_table_ptr now;
};

struct metadata_changed {
  service_name service;
  /// The settings after the change. A service with settings exists even without instances.
  service_metadata_ptr now;
};

struct service_removed {
  service_name service;
};

struct instance_put {
  service_name service;
  std::shared_ptr<const instance> now;
  /// When the instance became unhealthy. 0 if it is healthy.
  std::int64_t unhealthy_since_ms = 0;
  /// Whether the change comes from a health check, not from a client.
  bool checked = false;
};

struct instance_removed {
  service_name service;
  std::string ip;
  std::uint16_t port = 0;
};

struct namespace_put {
  namespace_record now;
};

struct namespace_removed {
  std::string id;
};

struct switches_changed {
  std::shared_ptr<const switch_domain> now;
};

struct access_changed {
  std::shared_ptr<const access_state> now;
};

struct bridges_changed {
  std::shared_ptr<const bridge_state> now;
};

struct reviews_changed {
  std::shared_ptr<const review_state> now;
  /// The draft that has changed, or 0.
  std::uint64_t draft = 0;
  /// The change of the configuration, if the draft was published.
  std::optional<configs::effect> published{};
};

struct sites_changed {
  std::shared_ptr<const site_state> now;
};

struct mirrors_changed {
  std::shared_ptr<const mirror_state> now;
};

struct import_changed {
  first_import now;
};

using change =
  std::variant<overrides_changed, metadata_changed, service_removed, instance_put, instance_removed,
               namespace_put, namespace_removed, switches_changed, access_changed, configs::effect,
               configs::capacity_effect, bridges_changed, reviews_changed, sites_changed,
               mirrors_changed, import_changed>;

} // namespace nacre::replicated
