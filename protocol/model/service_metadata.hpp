#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "protocol/model/instance.hpp"
#include "protocol/model/metadata.hpp"

namespace nacre {

/// How the instances of a cluster are probed (Nacos `AbstractHealthChecker`).
struct health_checker {
  enum class kind : std::uint8_t { tcp, http, mysql, none };
  kind type = kind::tcp;
  // HTTP
  std::string path;
  std::string headers;
  std::int32_t expected_response_code = 200;
  // MYSQL
  std::string user;
  std::string password;
  std::string command;

  auto fields() {
    return std::tie(type, path, headers, expected_response_code, user, password, command);
  }
};

/// Shown instead of a password. A client that sends it back doesn't change the password.
inline constexpr std::string_view masked_password = "******";

std::string_view to_string(health_checker::kind type);

/// Reads texts such as `{"type":"TCP"}`. An unknown type counts as NONE. Returns nothing if the
/// text is not a JSON object.
std::optional<health_checker> parse_health_checker(std::string_view json);

/// The settings of a cluster of instances (Nacos `ClusterMetadata`).
struct cluster_metadata {
  std::uint16_t check_port = 80;
  bool use_instance_port = true;
  health_checker checker;
  metadata_map metadata;

  auto fields() { return std::tie(check_port, use_instance_port, checker, metadata); }
};

/// Selects instances by their labels (Nacos `Selector`). nacre has no CMDB, so it selects all.
struct selector {
  enum class kind : std::uint8_t { none, label };
  kind type = kind::none;
  std::string expression;
  std::vector<std::string> labels;

  auto fields() { return std::tie(type, expression, labels); }
};

/// The `selector` parameter. A blank one counts as `none`.
struct parsed_selector {
  bool is_json = true;
  /// Empty if the type is unknown.
  std::optional<selector> value;
};
parsed_selector parse_selector(std::string_view json);

/// The settings of a service (Nacos `ServiceMetadata`).
struct service_metadata {
  bool ephemeral = false;
  double protect_threshold = 0.0;
  nacre::selector selector;
  metadata_map metadata;
  std::map<std::string, cluster_metadata, std::less<>> clusters;

  auto fields() { return std::tie(ephemeral, protect_threshold, selector, metadata, clusters); }
};

using service_metadata_ptr = std::shared_ptr<const service_metadata>;

/// Returns the settings of a cluster, or the default ones if none are stored. The result is valid
/// as long as `service`, which may be null.
const cluster_metadata& cluster_of(const service_metadata_ptr& service, std::string_view name);

/// The overrides of a service, by `ip:port:cluster`. They are never null, and equal ones can be the
/// same object.
using override_table = std::map<std::string, std::shared_ptr<const instance_override>, std::less<>>;
using override_table_ptr = std::shared_ptr<const override_table>;

/// @param all may be null
/// @returns null if there is none
inline const instance_override* override_in(const override_table_ptr& all, std::string_view id) {
  if (all)
    if (auto i = all->find(id); i != all->end())
      return i->second.get();
  return nullptr;
}

/// A change of the override of one instance. `metadata_id` is `ip:port:cluster`.
struct override_change {
  enum class kind : std::uint8_t {
    /// Replaces the override by `content`.
    replace,
    /// Adds the metadata of `content` to the override. If there is none, stores `content`.
    add_metadata,
    /// Removes the keys of `content`'s metadata from the override.
    remove_metadata,
    // Each of these replaces one field of the override. If there is none, it stores `content`.
    set_weight,
    set_enabled,
    set_metadata,
  };
  std::string metadata_id;
  instance_override content;
  kind how = kind::replace;

  auto fields() { return std::tie(metadata_id, content, how); }
};

/// A namespace that was created with a name and description.
struct namespace_record {
  std::string id;
  std::string name;
  std::string description;

  auto fields() { return std::tie(id, name, description); }
};

/// Approximate memory use.
std::size_t bytes_of(const service_metadata& x);
std::size_t bytes_of(const override_table& x);

} // namespace nacre
