#pragma once

#include <string_view>
#include <vector>

namespace nacre::openapi {

struct data_file {
  std::string_view name;
  std::string_view text;
};

/// The files of `data/`. Defined by `embed.cmake`.
std::vector<data_file> data_files();

} // namespace nacre::openapi
