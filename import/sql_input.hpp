#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>

namespace nacre {

/// Fills a buffer with the next bytes of a file. Returns their number, which is 0 only at the end.
using byte_source = std::function<std::size_t(char* buffer, std::size_t size)>;

/// The text of an SQL file as UTF-8, of which only a small part is in memory. Converts UTF-16 if a
/// byte order mark says so. Functions that read throw `import_error`.
class sql_input {
public:
  explicit sql_input(byte_source source) : source_(std::move(source)) {}

  /// The next bytes: at least this many, unless the file ends. Valid until the next call.
  std::string_view ahead(std::size_t bytes = 1) {
    if (text_.size() - at_ < bytes)
      fill(bytes);
    return std::string_view(text_).substr(at_);
  }

  /// @param bytes at most those that `ahead` has returned
  void skip(std::size_t bytes) { at_ += bytes; }

  /// Skips `text` if it comes next.
  bool take(std::string_view text);

  /// The number of the line of the next byte.
  std::size_t line();

  /// Whether the file contains the name of Nacos' main table anywhere. May read it to its end.
  bool mentions_configs();

private:
  enum class encoding { unknown, utf8, utf16_little, utf16_big };

  void fill(std::size_t bytes);
  /// Moves the complete characters from `raw_` to `text_`.
  void decode();

  const byte_source source_;
  encoding encoding_ = encoding::unknown;
  bool has_ended_ = false;
  std::string raw_;
  std::string text_;
  std::size_t at_ = 0;
  /// The line at `counted_`.
  std::size_t line_ = 1;
  std::size_t counted_ = 0;
  bool mentions_configs_ = false;
  /// The end of the text so far, as a name may continue in the next part.
  std::string tail_;
};

} // namespace nacre
