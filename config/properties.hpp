#pragma once

#include <cstddef>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace nacre {

/// An entry of a Java .properties file.
struct property {
  std::string key;
  /// The value with escapes replaced, but not placeholders. As in Java, it includes trailing
  /// blanks.
  std::string value;
  /// The line on which the entry starts, counted from 1.
  std::size_t line = 0;
  /// The further lines of an entry whose first line ends with a backslash, as they were written.
  std::vector<std::string> continuations = {};
};

/// A malformed .properties file. `what()` does not repeat the text, which may be secret.
class properties_error : public std::runtime_error {
public:
  properties_error(std::size_t line, const std::string& what)
    : std::runtime_error(what), line(line) {}
  /// The line of the malformed entry. 0: the problem concerns the whole text.
  std::size_t line;
};

/// Maximum size of a .properties file. Longer ones are rejected.
inline constexpr std::size_t properties_bytes_max = 1024 * 1024;

/// Removes the first line from `text` and returns it. Lines end with LF, CR or CR LF.
std::string_view take_line(std::string_view& text);

/// Returns all entries in order, including repeated keys. Reads UTF-8, and otherwise the same
/// format as `java.util.Properties`. Two exceptions: half a surrogate pair is an error, and a
/// backslash alone on the last line is no entry. Throws `properties_error`.
std::vector<property> parse_properties(std::string_view text);

} // namespace nacre
