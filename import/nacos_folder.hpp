#pragma once

#include <filesystem>

#include "protocol/import/import_set.hpp"

/// The data folder of Nacos, which has a plain copy of each configuration.
namespace nacre {

/// Whether Nacos has kept configurations in this folder, as copies or in its own database.
bool is_nacos_folder(const std::filesystem::path& folder);

/// Whether Nacos has written a copy after this time. False if the copies can't be read.
bool has_copies_after(const std::filesystem::path& folder, std::filesystem::file_time_type time);

/// Reads the copies. They have no details, and no keys of encrypted contents.
/// @param bytes_max for all contents
/// @throws import_error
import_set read_nacos_folder(const std::filesystem::path& folder, std::size_t bytes_max);

} // namespace nacre
