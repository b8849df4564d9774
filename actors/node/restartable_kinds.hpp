#pragma once

#include <string>
#include <string_view>

namespace nacre {

/// Whether operators may make actors of this kind fail.
bool can_restart(std::string_view kind);

/// The error text for any other kind.
std::string why_no_restart(std::string_view kind);

} // namespace nacre
