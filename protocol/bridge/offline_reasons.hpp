#pragma once

#include <string_view>

/// The reasons of the overrides that a bridge sets for instances that are offline in Nacos.
namespace nacre {

/// nacre has no copy of such an instance. The override doesn't expire as long as there is a bridge.
inline constexpr std::string_view offline_in_nacos = "offline in Nacos";

/// Nacos no longer lists the instance. The override expires unless it registers in nacre.
inline constexpr std::string_view was_offline_in_nacos = "was offline in Nacos";

} // namespace nacre
