#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "import/config_zip.hpp"
#include "import/sql_input.hpp"
#include "protocol/import/import_set.hpp"

/// Files on this machine. All functions throw `import_error`, so that a failed read never looks
/// like an empty file or folder.
namespace nacre {

/// Also reads pipes. `-` is the standard input.
byte_source open_bytes(const std::filesystem::path& file);

std::string read_bytes(const std::filesystem::path& file, std::size_t bytes_max);

/// Puts a name in front of the errors of `read`.
template <class Read>
auto naming_errors(const std::string& name, Read read) {
  try {
    return read();
  } catch (const import_error& failed) {
    throw import_error(name + ": " + failed.what());
  }
}

/// @param path relative to the folder. Errors start with it
packed_file read_file_in(const std::filesystem::path& folder, const std::string& path);

/// The paths of all files in a folder and below it, relative to it and sorted. Follows links.
/// Leaves out hidden folders, such as the copies in a volume of Kubernetes.
std::vector<std::string> list_files(const std::filesystem::path& folder);

} // namespace nacre
