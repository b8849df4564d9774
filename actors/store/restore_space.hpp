#pragma once

#include <cstdint>
#include <filesystem>

namespace nacre {

/// A restore reads a copy of the backup, and writes the new store to the data folder.
/// @returns whether the copy fits there too. If not, it fits into the temporary folder
/// @throws store_error that names the missing space
bool require_space_to_restore(std::uintmax_t backup_bytes, const std::filesystem::path& folder);

} // namespace nacre
