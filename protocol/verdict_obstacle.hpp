#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/text/json_writer.hpp"

namespace nacre {

/// One reason why a verdict is negative. Commands print the text, and the console translates the
/// code with its values. Pure, any thread.
struct verdict_obstacle {
  /// Scripts depend on it.
  std::string_view code;
  std::string text;
  std::int64_t count = 0;
  /// The node of nacre or Nacos that it is about.
  std::string node{};
  /// The words of another part or program, which can't be translated.
  std::string detail{};
};

/// Writes the field `obstacles`.
inline void write_obstacles(json_writer& out, const std::vector<verdict_obstacle>& all) {
  out.key("obstacles").begin_array();
  for (const auto& x : all) {
    out.begin_object().field("code", x.code).field("text", x.text).field("count", x.count);
    out.field("node", x.node).field("detail", x.detail).end_object();
  }
  out.end_array();
}

} // namespace nacre
