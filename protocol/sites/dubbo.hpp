#pragma once

#include <optional>
#include <string_view>

#include "protocol/configs/config_entry.hpp"
#include "protocol/model/instance.hpp"

/// The configurations that Dubbo's discovery by application needs. Pure, any thread.
namespace nacre {

/// Each configuration of this group lists the applications that provide an interface.
inline constexpr std::string_view dubbo_mapping_group = "mapping";

/// The configuration with the metadata of a Dubbo application. Nothing if its providers answer
/// themselves.
std::optional<config_key> metadata_config(const service_key& service, const instance& x);

/// Whether a group can be a revision. Otherwise, an instance could name any configuration.
bool is_dubbo_revision(std::string_view group);

} // namespace nacre
