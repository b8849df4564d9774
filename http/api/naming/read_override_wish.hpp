#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "actors/node_context.hpp"
#include "http/api/naming/override_plan.hpp"

namespace nacre {

/// Returns the parameter with this name, or an empty text.
using wish_text = std::function<std::string(std::string_view)>;

/// Reads the parameters of a change of overrides. Refuses the call if one is invalid.
override_wish read_wish(const node_context& node, const wish_text& text_of, bool removes);

} // namespace nacre
