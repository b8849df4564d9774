#pragma once

#include <string>
#include <string_view>

namespace nacre {

/// Whether operators may make actors of this kind fail.
bool can_restart(std::string_view kind);

struct restart_case {
  std::string_view kind;
  /// The answer has to go back through another node.
  bool is_relayed = false;
  /// The actor has failed so often that its next restart would keep callers waiting.
  bool is_looping = false;
};

/// The error text, or an empty one if the restart is allowed.
std::string why_no_restart(const restart_case& x);

} // namespace nacre
