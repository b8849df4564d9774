#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "http/server/http_call.hpp"

namespace nacre {

/// Something that an operator has to look at.
struct problem {
  /// Stable, so that scripts can look for it.
  std::string name;
  /// Whether the cluster needs help now. Otherwise, this is a warning.
  bool is_error = true;
  /// The address of the node with the problem.
  std::string node;
  std::string what;
  std::string remedy;
};

/// The problems that this node sees itself. Errors come first. Fast, and
/// works while the node starts.
std::vector<problem> find_problems(const http_call& c);

} // namespace nacre
