#pragma once

#include <cstddef>
#include <filesystem>
#include <memory>
#include <optional>

#include <spdlog/formatter.h>
#include <spdlog/sinks/rotating_file_sink.h>

#include "logging/log_destination.hpp"

namespace nacre {

struct rotation {
  /// Size of a file. When it is full, a new one is started.
  std::size_t bytes_max = 0;
  /// Maximum number of files. The oldest one is removed.
  std::size_t files_max = 0;
};

/// A log file, with older ones next to it: `nacre.log`, `nacre.1.log`. spdlog never writes to a
/// file again after an error, so this opens it anew. Not thread-safe.
class rotating_file final : public log_destination {
public:
  /// The file is opened by the first line.
  /// @param readable_by_group whether log collectors that run as another user can read it
  rotating_file(std::filesystem::path path, rotation limits,
                std::unique_ptr<spdlog::formatter> formatter, bool readable_by_group);

  const std::filesystem::path& path() const override { return path_; }

  void write(const spdlog::details::log_msg& line, bool flush) override;
  void write(const spdlog::details::log_msg& line) { write(line, true); }

private:
  void open();

  const std::filesystem::path path_;
  const rotation limits_;
  const std::unique_ptr<spdlog::formatter> formatter_;
  const bool readable_by_group_;
  std::optional<spdlog::sinks::rotating_file_sink_st> out_;
};

/// Writes lines without anything before them.
std::unique_ptr<spdlog::formatter> plain_lines();

} // namespace nacre
