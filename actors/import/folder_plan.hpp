#pragma once

#include <string>
#include <vector>

#include "actors/import/import_plan.hpp"

/// The plan of `nacre apply`: an import that replaces only what its folder has written or seen. Any
/// thread.
namespace nacre {

struct folder_terms {
  std::string id;
  std::string message{};
  /// For drafts, see `account_of`.
  std::string account{};
};

/// @param terms `overwrites` also replaces changes by hand
std::vector<import_step> plan_folder(node_context& node, import_set set, import_terms terms,
                                     const folder_terms& folder);

/// Why no folder gets a file for this configuration. Empty if it does.
std::string_view why_not_in_folder(const config_entry& x);

} // namespace nacre
