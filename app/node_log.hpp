#pragma once

#include <vector>

#include "config/options.hpp"
#include "logging/background_file.hpp"

namespace nacre {

/// Applies the options of the log. When this is destroyed, everything is in the log file, and
/// further events go only to standard output.
class node_log {
public:
  explicit node_log(const log_options& opts);
  ~node_log();

private:
  std::vector<spdlog::sink_ptr> sinks_before_;
  /// They must not be destroyed under the lock of the log, because their threads log too.
  std::vector<spdlog::sink_ptr> own_sinks_;
};

} // namespace nacre
