#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace nacre::syntax {

/// Finds the tabs that libyaml accepts, but SnakeYAML rejects. Outside of scalars and comments, a
/// tab may only follow a plain scalar in its line. Positions are offsets of bytes.
class yaml_tab_finder {
public:
  static constexpr auto none = std::string_view::npos;

  enum class style : std::uint8_t { plain, single_quoted, double_quoted, block };

  struct scalar {
    std::size_t begin = 0;
    std::size_t end = 0;
    /// The number of anchors and tags at `begin`.
    int properties = 0;
    style written = style::plain;
  };

  explicit yaml_tab_finder(std::string_view text) : text_(text) {}

  /// Searches up to the end of the next scalar. Leave out plain scalars that are empty.
  /// @returns the first such tab, or `none`
  std::size_t find_through(const scalar& x);

  /// The same after the last scalar.
  std::size_t find_in_rest() const { return find_before(text_.size()); }

private:
  std::size_t find_before(std::size_t end) const;
  std::size_t find_in_indentation(std::size_t begin, std::size_t end) const;
  std::size_t find_escaped(std::size_t begin, std::size_t end) const;
  std::size_t skip_property(std::size_t at, std::size_t end) const;
  std::size_t end_of_line(std::size_t at, std::size_t end) const;

  std::string_view text_;
  std::size_t searched_ = 0;
};

} // namespace nacre::syntax
