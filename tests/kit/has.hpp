#pragma once

#include <string_view>

namespace nacre::test {

inline bool has(std::string_view text, std::string_view part) {
  return text.find(part) != text.npos;
}

} // namespace nacre::test
