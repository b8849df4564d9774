#pragma once

#include <filesystem>
#include <string_view>
#include <vector>

/// File operations that survive a power failure. Closing or renaming a file does not put it on the
/// disk, and a new file also needs its folder to be synchronised (fsync(2)). All functions throw
/// `store_error`.
namespace nacre {

/// Waits until a file or a folder's list of entries is on the disk.
void sync_to_disk(const std::filesystem::path& path);

/// Renames a file that is already on the disk, replacing `to`.
void rename_durably(const std::filesystem::path& from, const std::filesystem::path& to);

/// Leaves either the old file or the new one, whenever the machine fails.
void replace_durably(const std::filesystem::path& file, std::string_view bytes);

/// Creates a folder and the missing ones above it. @returns those it created, outermost first
std::vector<std::filesystem::path> create_folders(const std::filesystem::path& folder);

} // namespace nacre
