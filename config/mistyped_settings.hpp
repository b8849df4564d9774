#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "config/options.hpp"

/// Finds settings that were meant to set an option, but don't. docs/reference/options.md has the
/// rule. Pure, any thread.
namespace nacre {

/// Why a key that is no option has to stop the start. Empty if it is probably meant for Nacos,
/// Spring or a plug-in. The text never contains the value, which may be secret.
std::string mistake_in_line(std::string_view key, std::string_view value);

/// The key of an option at the start of a line that only continues a value. Empty if there is none.
std::string key_in_continuation(std::string_view continuation);

/// The protection that a setting switches on in so many words, although it is off in `values`.
/// Empty if there is none. Case and separators don't matter. The words start with the name, whose
/// "nacos" may have a typo, or with any "nacos" in the name or value.
std::string_view missing_protection(std::string_view name, std::string_view value,
                                    const options& values);

/// The same for a variable that is no option, unless it is meant for another program.
std::string_view missing_protection_in_variable(std::string_view name, std::string_view value,
                                                const options& values);

/// Whether a variable is `true`, and names Nacos and a protection, among any other words.
bool mentions_protection(std::string_view name, std::string_view value);

/// A switch at the end of a comment, without a space before it. Appending to a file that doesn't
/// end with a line break has this result.
struct joined_switch {
  std::size_t line = 0;
  std::string key;
  /// Whether it follows a colon, or a script without spaces, such as Chinese.
  bool may_be_prose = false;
};

std::vector<joined_switch> switches_in_comments(std::string_view text);

} // namespace nacre
