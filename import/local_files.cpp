#include "import/local_files.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <memory>
#include <system_error>

namespace nacre {

namespace {

import_error unreadable(std::error_code why) {
  return import_error("it can't be read: " + why.message());
}

std::error_code last_error() { return {errno, std::generic_category()}; }

} // namespace

byte_source open_bytes(const std::filesystem::path& file) {
  auto* opened = file == "-" ? stdin : std::fopen(file.c_str(), "rbe");
  if (!opened)
    throw unreadable(last_error());
  std::shared_ptr<std::FILE> stream(opened,
                                    [](std::FILE* x) { return x == stdin ? 0 : std::fclose(x); });
  return [stream](char* buffer, std::size_t size) {
    auto count = std::fread(buffer, 1, size, stream.get());
    if (std::ferror(stream.get()) != 0)
      throw unreadable(last_error());
    return count;
  };
}

std::string read_bytes(const std::filesystem::path& file, std::size_t bytes_max) {
  auto source = open_bytes(file);
  std::string bytes;
  char part[16 * 1024];
  while (auto count = source(part, sizeof part)) {
    if (bytes.size() + count > bytes_max)
      throw import_error("it has more than " + std::to_string(bytes_max) + " bytes");
    bytes.append(part, count);
  }
  return bytes;
}

packed_file read_file_in(const std::filesystem::path& folder, const std::string& path) {
  return {path,
          naming_errors(path, [&] { return read_bytes(folder / path, packed_file_bytes_max); })};
}

std::vector<std::string> list_files(const std::filesystem::path& folder) {
  namespace fs = std::filesystem;
  constexpr int depth_max = 16;
  std::vector<std::string> all;
  std::size_t entries = 0;
  std::error_code failed;
  for (fs::recursive_directory_iterator i(folder, fs::directory_options::follow_directory_symlink,
                                          failed);
       !failed && i != fs::recursive_directory_iterator(); i.increment(failed)) {
    if (++entries > archive_files_max || i.depth() > depth_max)
      throw import_error("it has more than " + std::to_string(archive_files_max) + " files or "
                         + std::to_string(depth_max) + " levels of folders");
    auto name = i->path().filename().string();
    std::error_code broken_link; // reading it reports that
    if (!i->is_directory(broken_link) && !i->is_other(broken_link))
      all.push_back(i->path().lexically_relative(folder).string());
    else if (name.starts_with('.') || name == "lost+found" || name == "__MACOSX")
      i.disable_recursion_pending();
  }
  if (failed)
    throw unreadable(failed);
  std::ranges::sort(all);
  return all;
}

} // namespace nacre
