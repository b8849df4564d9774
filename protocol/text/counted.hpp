#pragma once

#include <concepts>
#include <string>
#include <string_view>

namespace nacre {

/// `1 service`, but `2 services`. @param plural if it isn't the noun with an s
std::string counted(std::integral auto number, std::string_view noun,
                    std::string_view plural = {}) {
  auto text = std::to_string(number) + ' ';
  return number == 1      ? text.append(noun)
         : plural.empty() ? text.append(noun).append("s")
                          : text.append(plural);
}

} // namespace nacre
