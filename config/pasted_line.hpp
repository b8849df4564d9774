#pragma once

#include <string>
#include <string_view>

#include "config/load_options.hpp"

namespace nacre {

/// Ends a refusal with a line that the operator can paste: into `docker run` in the image, and
/// otherwise into the properties file.
inline std::string pasted_line(std::string_view in_image, std::string_view on_host) {
  auto line = runs_in_image() ? in_image : on_host;
  return line.empty() ? "" : ":\n    " + std::string(line);
}

} // namespace nacre
