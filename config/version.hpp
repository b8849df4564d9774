#pragma once

#include <string>
#include <string_view>

/// The version that the next release will have. `-dev` marks everything before it. CMake and
/// scripts/package read this line too.
#define NACRE_VERSION "0.4.0-dev"

namespace nacre {

/// A version and the commit that it was built from.
struct build_name {
  std::string version;
  /// Empty if it is not known.
  std::string commit;

  /// As in `0.3.0+2a0ce84c1b2f`, which is how nodes introduce themselves to others.
  std::string text() const;

  /// Whether both may be the same program.
  bool matches(const build_name& other) const;
};

/// This program.
build_name own_build();

/// Reads the result of `build_name::text`.
build_name parse_build_name(std::string_view text);

} // namespace nacre
