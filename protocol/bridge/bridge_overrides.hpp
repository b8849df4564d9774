#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "protocol/model/instance.hpp"
#include "protocol/model/instance_request.hpp"

/// The overrides that a bridge makes. Pure, any thread.
namespace nacre {

/// An operator has set these values in Nacos.
inline constexpr std::string_view set_in_nacos = "set in Nacos";

/// A *hold*: the instance is offline in Nacos, and it is not known yet whether an operator or the
/// application has done that. Its next registration decides.
inline constexpr std::string_view hold_reason = "offline in Nacos, until it registers again";

bool is_hold(const instance_override& x);

/// Returns an operator's values if the copy in Nacos differs from the one that was published.
std::optional<instance_override> values_of_operator(const instance& published,
                                                    const instance_fields& shown);

/// Describes the values that an instance lost in its move. Empty if it lost none.
std::string lost_values(const instance& before, const instance& now);

/// Such as `offline, weight 3, metadata lane`.
std::string override_text(const instance_override& x);

} // namespace nacre
