#pragma once

#include <string>
#include <vector>

#include "import/config_zip.hpp"
#include "protocol/import/import_set.hpp"

/// Turns the files of an archive or a folder into configurations. Pure, any thread.
namespace nacre {

/// Where files belong that don't say it themselves.
struct import_place {
  /// Empty: the public namespace.
  std::string namespace_id{};
  /// Empty: the default group.
  std::string group{};
  /// The folder that contains a file is its group.
  bool folders_are_groups = false;
};

/// Whether this is the metadata of an export.
bool is_export_metadata(std::string_view path);

/// Why a file is not taken for a configuration, judging by its name. Empty if it is.
std::string_view why_no_config(std::string_view path);

/// @param is_archive folders are groups unless `place` has one, as in exports
/// @throws import_error
import_set read_loose_files(std::vector<packed_file> files, const import_place& place,
                            bool is_archive);

} // namespace nacre
