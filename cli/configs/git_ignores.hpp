#pragma once

#include <filesystem>
#include <set>
#include <string>

namespace nacre::cli {

/// Those of these paths in the folder that `git add` would pass over. None without Git, or outside
/// a repository.
std::set<std::string> ignored_by_git(const std::filesystem::path& folder,
                                     const std::set<std::string>& paths);

} // namespace nacre::cli
