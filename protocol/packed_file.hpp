#pragma once

#include <string>

namespace nacre {

/// A file in an archive or a folder, with `/` between the parts of its path.
struct packed_file {
  std::string path;
  std::string content;
  /// The path was read as GBK, but it has rare characters, as names in other code pages do.
  bool has_uncertain_path = false;
};

} // namespace nacre
