#pragma once

#include <string>

namespace nacre {

/// A file in an archive or a folder, with `/` between the parts of its path.
struct packed_file {
  std::string path;
  std::string content;
};

} // namespace nacre
