#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>

#include "cli/call.hpp"
#include "cli/configs/config_folder.hpp"

namespace nacre::cli {

/// The configurations of a namespace that the user may read, as a folder sees them.
struct folder_listing {
  folder_listing(call& c, const config_folder& folder);

  struct row {
    std::string md5;
    /// See `seen_version`.
    std::string version;
    bool has_mark = false;
    /// The folder has written or recorded it. Otherwise, it was changed by hand.
    bool is_known = false;
    /// Why an export leaves it out. Usually empty.
    std::string left_out;
  };

  /// The ID of the cluster.
  std::string store;
  std::map<file_name, row> rows;
};

/// Calls `f` with the current content of each configuration that still exists.
void read_contents(call& c, const std::set<file_name>& names,
                   const std::function<void(const file_name&, const std::string&)>& f);

} // namespace nacre::cli
