#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace nacre {

/// The fields between the two lines `---` at the start of a `SKILL.md`. Missing ones are empty.
struct skill_header {
  std::string name;
  std::string description;
  std::string version;
  std::string metadata_version;
  /// Whether a text follows.
  bool has_body = false;
};

/// Reads YAML, or else line by line as Nacos does: many real descriptions contain a colon. Pure,
/// any thread. @returns nothing if there is no header. All texts are UTF-8
std::optional<skill_header> read_skill_header(std::string_view text);

} // namespace nacre
