#include "actors/store/durable_files.hpp"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fstream>

#include <fcntl.h>
#include <unistd.h>

#include "actors/store/store_disk.hpp"

namespace nacre {

namespace fs = std::filesystem;

namespace {

[[noreturn]] void fail(const fs::path& path, int error) {
  throw store_error(path.string() + " can't be written: " + std::strerror(error));
}

fs::path folder_of(const fs::path& path) {
  auto folder = path.parent_path();
  return folder.empty() ? "." : folder;
}

} // namespace

void sync_to_disk(const fs::path& path) {
  int file = open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (file < 0)
    fail(path, errno);
  int error = fsync(file) == 0 ? 0 : errno;
  close(file);
  // Some file systems can't synchronise folders and return EINVAL.
  if (error != 0 && error != EINVAL)
    fail(path, error);
}

void rename_durably(const fs::path& from, const fs::path& to) {
  std::error_code failed;
  fs::rename(from, to, failed);
  if (failed)
    fail(to, failed.value());
  sync_to_disk(folder_of(to));
}

void replace_durably(const fs::path& file, std::string_view bytes) {
  auto next = file.string() + ".new";
  if (!(std::ofstream(next, std::ios::binary) << bytes << std::flush))
    fail(next, errno);
  sync_to_disk(next);
  rename_durably(next, file);
}

std::vector<fs::path> create_folders(const fs::path& folder) {
  std::vector<fs::path> missing;
  std::error_code failed;
  for (auto next = folder; !next.empty() && !fs::exists(next, failed); next = next.parent_path())
    missing.push_back(next);
  std::ranges::reverse(missing);
  for (auto& next : missing) {
    fs::create_directory(next, failed);
    if (failed)
      fail(next, failed.value());
    sync_to_disk(folder_of(next));
  }
  return missing;
}

} // namespace nacre
