#pragma once

#include <cstdint>
#include <expected>
#include <string>

#include "protocol/model/naming_rules.hpp"

/// The checks of instances in requests, shared by all APIs. Pure, any thread.
namespace nacre {

/// An instance as a request describes it, not checked yet.
struct instance_fields {
  std::string ip{};
  std::int32_t port = 0;
  std::string cluster{default_cluster};
  double weight = 1.0;
  bool healthy = true;
  bool enabled = true;
  bool ephemeral = true;
  metadata_map metadata{};
  /// Set if the client chose the instance's id itself, which only gRPC allows.
  std::string id{};
};

/// Rules that only some requests must follow. The others have to pass, as in Nacos.
struct instance_rules {
  /// The weight is in range. Nacos doesn't check this over gRPC.
  bool weight = true;
  /// Lease terms and cluster name are legal (Nacos `NamingUtils.checkInstanceIsLegal`). Needed to
  /// register an instance, but not to find one.
  bool legal = true;
};

/// Why an instance was rejected.
struct rejected {
  enum class reason : std::uint8_t {
    /// A name, the port, the id or the size of the metadata (Nacos `AbstractParamChecker`).
    parameter,
    weight,
    /// Lease terms or cluster name.
    illegal,
  };
  reason why;
  /// Nacos' text.
  std::string detail;
};

/// Checks `x` and makes an instance of it, with an id only if the client chose one. If `x` has
/// several errors, the first in the order of `rejected::reason` is reported.
std::expected<instance, rejected> make_instance(instance_fields&& x, const param_check& checks,
                                                const instance_rules& rules = {});

} // namespace nacre
