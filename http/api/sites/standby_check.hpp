#pragma once

#include <optional>
#include <string_view>

#include "http/server/http_call.hpp"

namespace nacre {

inline constexpr std::string_view standby_check_path = "/nacre/admin/sites/check";

/// Answers with all that would go wrong if this site took over from a followed one, or from each.
/// What can't be checked is a finding too. Changes nothing.
std::optional<reply> check_standby(http_call& c);

} // namespace nacre
