#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/configs/config_entry.hpp"

/// Contents that the replicated state names, and that every node must have. Pure, any thread.
namespace nacre {

/// The content of the formal or a gray version of a configuration.
struct named_content {
  config_entry_ptr entry;
  /// The number of one of its versions.
  std::uint64_t number = 0;

  const config_version& version() const { return *entry->version(number); }
  /// The configuration, and the name of the version if it is a gray one.
  std::string text() const;
};

std::vector<named_content> contents_named_by(const config_entry_ptr& x);

bool is_content_of(const config_version& version, std::string_view content);

} // namespace nacre
