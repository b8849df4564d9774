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

/// The same for a new secret, only in the image: a properties file would have to contain it.
/// @param options end with the name of the secret's variable
inline std::string pasted_secret(const std::string& options, const std::string& file) {
  if (!runs_in_image())
    return {};
  return ". A cluster that is in use must rotate it with the release that still starts. "
         "Otherwise, this line keeps a new one in "
         + file + ", which all nodes need, but not Git"
         + pasted_line(options + "=\"$(grep . " + file
                         + " 2>/dev/null || (umask 077; head -c 32 /dev/urandom | base64 | tee "
                         + file + "))\"",
                       "");
}

} // namespace nacre
