#pragma once

#include <filesystem>

#include <spdlog/formatter.h>

namespace nacre {

/// Where a `background_file` writes. Not thread-safe.
class log_destination {
public:
  virtual ~log_destination() = default;

  virtual const std::filesystem::path& path() const = 0;

  /// Writes a line. @throws spdlog::spdlog_ex if that fails, for example because the disk is full
  virtual void write(const spdlog::details::log_msg& line, bool flush) = 0;
};

} // namespace nacre
