#pragma once

#include <filesystem>
#include <string_view>
#include <vector>

#include "import/loose_files.hpp"

namespace nacre {

struct import_path {
  std::filesystem::path path;
  import_place place;
};

/// Reads the value of `nacre.import.initial`, such as `/init/nacos.sql, /init/files -n dev`.
std::vector<import_path> read_import_paths(std::string_view list);

} // namespace nacre
