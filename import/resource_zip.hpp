#pragma once

#include <expected>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/ai/version_content.hpp"

namespace nacre::ai {

/// An uploaded skill or AgentSpec.
struct uploaded_resource {
  std::string name;
  std::string description;
  /// JSON. Empty if the archive names none.
  std::string biz_tags = {};
  /// The versions that the archive names, the preferred one first. They may be invalid.
  std::vector<std::string> versions = {};
  /// With paths below the folder of the main file.
  std::vector<packed_file> files = {};
};

/// Pure, any thread. @param bytes_max for all files. A larger archive is not unpacked
std::expected<uploaded_resource, error>
read_resource_zip(resource_kind kind, std::string_view bytes, std::size_t bytes_max);

} // namespace nacre::ai
