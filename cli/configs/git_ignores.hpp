#pragma once

#include <filesystem>
#include <set>
#include <string>

namespace nacre::cli {

/// Those of these paths in the folder that `git add` would pass over. None without Git, outside a
/// repository, or if it ignores the whole folder.
std::set<std::string> ignored_by_git(const std::filesystem::path& folder,
                                     std::set<std::string> paths);

} // namespace nacre::cli
