#pragma once

#include <functional>
#include <string>

namespace nacre::cli {

struct check_result {
  /// Such as `exited with status 1`. Empty if it has succeeded.
  std::string problem;
  /// The end of its standard output and error.
  std::string output;
};

/// Runs the operator's check with the shell, in a process group of its own.
/// @param variable `NAME=value`, for its environment
/// @param is_over is called regularly. Once it returns true, the whole group is killed
check_result run_check_process(const std::string& command, std::string variable,
                               const std::function<bool()>& is_over);

} // namespace nacre::cli
