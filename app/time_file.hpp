#pragma once

#include <filesystem>

#include "actors/node_context.hpp"

namespace nacre {

/// Keeps the common time over restarts, in the file `time` of the data folder.
class time_file {
public:
  /// Restores the time of the last run. Call it before the actors start.
  explicit time_file(node_context_ptr node);
  ~time_file() { save(); }
  time_file(const time_file&) = delete;
  time_file& operator=(const time_file&) = delete;

  /// One thread at a time.
  void save();

private:
  const node_context_ptr node_;
  const std::filesystem::path file_;
  bool fails_ = false;
};

} // namespace nacre
