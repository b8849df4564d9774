#pragma once

#include <filesystem>

#include "import/loose_files.hpp"
#include "protocol/import/import_set.hpp"

namespace nacre {

/// The configurations that one path can have. They are all in memory.
inline constexpr std::size_t import_bytes_max = 1024 * 1024 * 1024;

/// Reads an SQL file, an archive, a configuration, a folder of these, or a data folder of Nacos.
/// `-` is SQL on the standard input. Errors and notes start with the path.
/// @throws import_error
import_set read_path(const std::filesystem::path& path, const import_place& place);

} // namespace nacre
