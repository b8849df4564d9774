#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

namespace nacre::openapi {

struct data_file {
  std::string_view name;
  /// Its text, compressed with gzip.
  std::string_view packed;
  std::size_t text_bytes;
};

/// The files of `data/`. Defined by `embed.cmake`.
std::vector<data_file> data_files();

} // namespace nacre::openapi
