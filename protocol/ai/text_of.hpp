#pragma once

#include <string>

#include "protocol/text/json_reader.hpp"

namespace nacre::ai {

/// A scalar as text. Empty if there is none.
inline std::string text_of(const json_value& x) { return x.scalar_text().value_or(""); }

} // namespace nacre::ai
