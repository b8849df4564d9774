#include "actors/store/restore_space.hpp"

#include <algorithm>
#include <string>

#include <sys/stat.h>
#include <unistd.h>

#include "actors/store/store_disk.hpp"

namespace nacre {

namespace fs = std::filesystem;

namespace {

constexpr std::uintmax_t mebibyte = 1024 * 1024;

/// SQLite's WAL grows to about this size before a checkpoint empties it.
constexpr std::uintmax_t longest_wal = 12 * mebibyte;

/// Some file systems report no size, and must not prevent a restore.
std::uintmax_t free_bytes_in(const fs::path& folder) {
  std::error_code unknown;
  auto space = fs::space(folder, unknown);
  return unknown || space.capacity == 0 ? UINTMAX_MAX : space.available;
}

bool has_room_elsewhere(std::uintmax_t bytes, const fs::path& folder) {
  std::error_code missing;
  auto other = fs::temp_directory_path(missing);
  struct stat here{};
  struct stat there{};
  return !missing && stat(folder.c_str(), &here) == 0 && stat(other.c_str(), &there) == 0
         && here.st_dev != there.st_dev && ::access(other.c_str(), W_OK) == 0
         && free_bytes_in(other) >= bytes;
}

std::string rounded_up(std::uintmax_t bytes) {
  return std::to_string((bytes + mebibyte - 1) / mebibyte) + " MiB";
}

} // namespace

bool require_space_to_restore(std::uintmax_t backup_bytes, const fs::path& folder) {
  auto free = free_bytes_in(folder);
  auto needed = backup_bytes + std::min(backup_bytes, longest_wal);
  if (free >= needed + backup_bytes)
    return true;
  if (free >= needed && has_room_elsewhere(backup_bytes, folder))
    return false;
  throw store_error("the restore needs " + rounded_up(needed) + " of free space in "
                    + folder.string() + ", which has " + std::to_string(free / mebibyte)
                    + " MiB, and " + rounded_up(backup_bytes)
                    + " more there or in TMPDIR on another disk. Nothing was changed. An old store "
                      "keeps its space, so move it to another disk if necessary");
}

} // namespace nacre
