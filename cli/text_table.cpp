#include "cli/text_table.hpp"

#include <algorithm>
#include <regex>

#include "config/visible_text.hpp"
#include "protocol/text/letters.hpp"

namespace nacre::cli {

namespace {

struct character_range {
  char32_t first;
  char32_t last;
  std::size_t columns;
};

/// Characters that don't take one column. `wcwidth` only knows them if the system has a locale with
/// UTF-8. Rare combining marks, and emoji among the older symbols, are left out.
constexpr character_range other_widths[] = {
  {0x0300, 0x036F, 0},   // combining accents
  {0x1100, 0x115F, 2},   // Hangul initials
  {0x1160, 0x11FF, 0},   // Hangul vowels and finals
  {0x200B, 0x200F, 0},   // joiners and marks of direction
  {0x20D0, 0x20FF, 0},   // combining marks for symbols
  {0x3099, 0x309A, 0},   // voicing marks of Kana, which the next range contains
  {0x2E80, 0xA4CF, 2},   // Chinese and Japanese, with their punctuation
  {0xAC00, 0xD7A3, 2},   // Hangul syllables
  {0xF900, 0xFAFF, 2},   // compatibility ideographs
  {0xFE00, 0xFE0F, 0},   // variation selectors
  {0xFE30, 0xFE6F, 2},   // compatibility forms
  {0xFF01, 0xFF60, 2},   // full-width forms
  {0xFFE0, 0xFFE6, 2},   // full-width signs
  {0x1F300, 0x1FAFF, 2}, // emoji
  {0x20000, 0x3FFFD, 2}, // rare ideographs
};

std::size_t width_of(char32_t x) {
  for (auto& range : other_widths)
    if (range.first <= x && x <= range.last)
      return range.columns;
  return 1;
}

/// Numbers, also with the units of `units.hpp`.
bool is_number(const std::string& text) {
  static const std::regex number(
    R"(-?[0-9]*(\.[0-9]+)?( (B|kB|MB|GB|TB|ms|s|min|h|days)( ago)?)?)");
  constexpr std::size_t size_max = 30; // longer texts are no numbers, and exhaust the stack
  return text.size() <= size_max && std::regex_match(text, number);
}

} // namespace

std::string cell(const json_value& x) { return x.scalar_text().value_or("-"); }

std::string grouped_name(const json_value& group, const json_value& name) {
  return cell(group) == "DEFAULT_GROUP" ? cell(name) : cell(group) + "@@" + cell(name);
}

std::size_t columns_of(std::string_view text) {
  std::size_t result = 0;
  for (auto x : code_points(text))
    result += width_of(x);
  return result;
}

void text_table::print(std::ostream& out) const {
  std::vector<cells> lines{header_};
  for (auto& row : rows_) {
    auto& line = lines.emplace_back();
    for (auto& cell : row)
      line.push_back(with_visible_characters(cell));
  }
  std::vector<std::size_t> widths(header_.size());
  std::vector<bool> is_numeric(header_.size(), !rows_.empty());
  for (auto& line : lines)
    for (std::size_t i = 0; i < header_.size(); ++i) {
      widths[i] = std::max(widths[i], columns_of(line[i]));
      is_numeric[i] = is_numeric[i] && (&line == &lines[0] || is_number(line[i]));
    }
  for (auto& line : lines) {
    std::string text;
    for (std::size_t i = 0; i < header_.size(); ++i) {
      std::string space(widths[i] - columns_of(line[i]), ' ');
      text += (i == 0 ? "" : "  ") + (is_numeric[i] ? space + line[i] : line[i] + space);
    }
    out << text.substr(0, text.find_last_not_of(' ') + 1) << '\n';
  }
}

void text_table::print_names(std::ostream& out) const {
  for (auto& row : rows_)
    out << with_visible_characters(row[0]) << '\n';
}

} // namespace nacre::cli
