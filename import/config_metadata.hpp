#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "import/config_zip.hpp"
#include "protocol/model/naming_rules.hpp"

/// The metadata files in archives of configurations. Pure, any thread.
namespace nacre {

/// One line `<group>.<dataId>.app=<name>` for each configuration with an application. In the data
/// id, the last dot becomes `~`. An encrypted configuration has a line that only nacre knows:
/// `<group>/<dataId>.encryptedDataKey=<key, encoded as in a URL>`.
std::string write_metadata_v1(const std::vector<archived_config>& all);

/// @returns why `text` is invalid
complaint read_metadata_v1(std::string_view text, std::vector<archived_config>& all);

/// YAML with a list of all configurations.
std::string write_metadata_v2(const std::vector<archived_config>& all);

/// Only keeps the configurations that `text` lists, as Nacos does, and adds their details. Ignores
/// an empty list.
/// @returns why `text` is invalid
complaint read_metadata_v2(std::string text, config_archive_contents& archive);

} // namespace nacre
