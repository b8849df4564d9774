#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "protocol/configs/config_entry.hpp"
#include "protocol/model/naming_rules.hpp"
#include "protocol/packed_file.hpp"

/// The archives in which consoles export and import configurations. Pure, any thread.
namespace nacre {

/// Limits of one archive, and of one clone.
inline constexpr std::size_t archive_files_max = 100'000;
inline constexpr std::size_t archive_bytes_max = 256 * 1024 * 1024;
inline constexpr std::size_t packed_file_bytes_max = 64 * 1024 * 1024;

/// The files with the details of configurations.
inline constexpr std::string_view meta_v1 = ".meta.yml";
inline constexpr std::string_view meta_v2 = ".metadata.yml";

struct archived_config {
  std::string group;
  std::string data_id;
  std::string content;
  /// Those that the archive has, which can be empty.
  config_details details{};
  std::string encrypted_key{};

  std::string path() const { return group + '/' + data_id; }
};

enum class archive_format {
  /// `.meta.yml`, which only has names of applications.
  v1,
  /// `.metadata.yml`
  v2,
};

/// @throws std::runtime_error if there is not enough memory
std::string write_config_zip(const std::vector<archived_config>& all, archive_format format);

/// Without compression and with a fixed time, so the same files always give the same bytes.
/// @param files at least one
std::string write_plain_zip(const std::vector<packed_file>& files);

/// A file that is not imported.
struct ignored_file {
  std::string path;
  std::string why;
};

struct config_archive_contents {
  std::vector<archived_config> configs;
  /// Whether `.metadata.yml` lists them.
  bool are_listed = false;
  std::vector<ignored_file> ignored;
};

/// Why an archive can't be imported at all.
struct invalid_archive {
  bool has_invalid_metadata = false;
  std::string why;
};

/// Reads archives with and without metadata, also those that people pack themselves: accepts the
/// paths that Windows writes, folders around the groups, and files that editors and systems add.
/// @param reserve is called before anything is unpacked, and may throw
std::variant<config_archive_contents, invalid_archive>
read_config_zip(std::string_view bytes,
                const std::function<void(std::size_t files, std::size_t bytes)>& reserve = {});

// --- the two steps of `read_config_zip` ---

struct zip_options {
  /// For all files together, if that is less than the limits above.
  std::size_t bytes_max = SIZE_MAX;
  /// Windows writes names in the code page of its language, without saying which one.
  bool accepts_gbk_names = false;
};

/// @returns why the archive can't be read
complaint
read_zip_files(std::string_view bytes, std::vector<packed_file>& files,
               std::vector<ignored_file>& ignored,
               const std::function<void(std::size_t files, std::size_t bytes)>& reserve = {},
               zip_options options = {});

std::variant<config_archive_contents, invalid_archive>
read_export(std::vector<packed_file> files, std::vector<ignored_file> ignored);

/// Whether editors, version control or Windows probably added the file.
bool is_hidden_path(std::string_view path);

} // namespace nacre
