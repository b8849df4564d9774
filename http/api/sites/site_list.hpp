#pragma once

#include <optional>

#include "http/server/http_call.hpp"

namespace nacre {

/// Answers with the followed sites, the mirrors and the rules. Ages are those of the worst node.
std::optional<reply> list_sites(http_call& c);

} // namespace nacre
