#pragma once

#include <string>

namespace nacre {

/// Why a node runs alone although members are configured.
struct ignored_members {
  /// Where they are configured, such as `the file conf/cluster.conf`.
  std::string source;
  std::string why;
  std::string remedy;
  /// Whether other nodes may miss what is registered here. Otherwise, an operator has chosen this.
  bool is_error = true;
  /// The node would join the others if it started now.
  bool can_join = false;

  std::string what() const { return "this node runs alone: " + why; }

  friend bool operator==(const ignored_members&, const ignored_members&) = default;
};

} // namespace nacre
