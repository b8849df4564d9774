#include "cli/line_diff.hpp"

#include <algorithm>
#include <cstdint>
#include <span>
#include <vector>

#include "config/visible_text.hpp"

namespace nacre::cli {

namespace {

constexpr std::size_t diff_context_lines = 3;

/// Longer parts are split at a common line. Without one, all are shown as removed and added.
constexpr std::size_t diff_cells_max = 4'000'000;

struct diff_line {
  /// `-`, `+` or a blank.
  char sign;
  std::string_view text;
};

using line_span = std::span<const std::string_view>;

/// Each line includes its line break.
std::vector<std::string_view> lines_with_breaks(std::string_view text) {
  std::vector<std::string_view> lines;
  while (!text.empty()) {
    lines.push_back(text.substr(0, std::min(text.find('\n'), text.size() - 1) + 1));
    text.remove_prefix(lines.back().size());
  }
  return lines;
}

void add_lines(std::vector<diff_line>& out, char sign, line_span lines) {
  for (auto line : lines)
    out.push_back({sign, line});
}

/// Keeps a longest common subsequence.
void add_edits(std::vector<diff_line>& out, line_span a, line_span b) {
  std::size_t i = 0;
  std::size_t j = 0;
  if (auto width = b.size() + 1; (a.size() + 1) * width <= diff_cells_max) {
    std::vector<std::uint32_t> cells((a.size() + 1) * width);
    auto common = [&](std::size_t x, std::size_t y) -> auto& { return cells[x * width + y]; };
    for (auto x = a.size(); x-- > 0;)
      for (auto y = b.size(); y-- > 0;)
        common(x, y) =
          a[x] == b[y] ? common(x + 1, y + 1) + 1 : std::max(common(x + 1, y), common(x, y + 1));
    while (i < a.size() && j < b.size())
      if (a[i] == b[j]) {
        out.push_back({' ', a[i++]});
        ++j;
      } else if (common(i + 1, j) >= common(i, j + 1)) {
        out.push_back({'-', a[i++]});
      } else {
        out.push_back({'+', b[j++]});
      }
  }
  add_lines(out, '-', a.subspan(i));
  add_lines(out, '+', b.subspan(j));
}

void add_difference(std::vector<diff_line>& out, line_span a, line_span b);

/// Splits both at a line near the middle of `a` that `b` has only once. @returns whether there is
/// one
bool add_halves(std::vector<diff_line>& out, line_span a, line_span b) {
  constexpr std::size_t tries_max = 50;
  for (auto i = a.size() / 2; i < std::min(a.size(), a.size() / 2 + tries_max); ++i)
    if (std::ranges::count(b, a[i]) == 1) {
      auto j = static_cast<std::size_t>(std::ranges::find(b, a[i]) - b.begin());
      add_difference(out, a.first(i), b.first(j));
      add_difference(out, a.subspan(i), b.subspan(j));
      return true;
    }
  return false;
}

void add_difference(std::vector<diff_line>& out, line_span a, line_span b) {
  auto shorter = std::min(a.size(), b.size());
  std::size_t head = 0;
  while (head < shorter && a[head] == b[head])
    ++head;
  std::size_t tail = 0;
  while (head + tail < shorter && a[a.size() - 1 - tail] == b[b.size() - 1 - tail])
    ++tail;
  add_lines(out, ' ', a.first(head));
  auto old = a.subspan(head, a.size() - head - tail),
       next = b.subspan(head, b.size() - head - tail);
  if ((old.size() + 1) * (next.size() + 1) <= diff_cells_max || old.size() < 2
      || !add_halves(out, old, next))
    add_edits(out, old, next);
  add_lines(out, ' ', a.last(tail));
}

std::string shown_line(const diff_line& x) {
  std::string text;
  for (char c : x.text)
    if (c == '\t' || c == '\r')
      text += c == '\t' ? "<TAB>" : "<CR>";
    else if (c != '\n')
      text += c;
  return std::string{x.sign, ' '} + with_visible_characters(text)
         + (x.text.ends_with('\n') ? "\n" : "\n\\ no line break at the end\n");
}

} // namespace

std::string line_diff(std::string_view before, std::string_view after) {
  auto old_lines = lines_with_breaks(before);
  auto new_lines = lines_with_breaks(after);
  std::vector<diff_line> all;
  add_difference(all, old_lines, new_lines);
  std::string text;
  std::size_t line = 0; // in the new text
  bool skips = true;
  for (std::size_t i = 0; i < all.size(); ++i) {
    auto from = i - std::min(i, diff_context_lines);
    auto to = std::min(all.size(), i + diff_context_lines + 1);
    auto near = std::span(all).subspan(from, to - from);
    bool is_shown = std::ranges::any_of(near, [](auto& x) { return x.sign != ' '; });
    if (is_shown && skips)
      text += "@ line " + std::to_string(line + 1) + '\n';
    if (is_shown)
      text += shown_line(all[i]);
    skips = !is_shown;
    line += all[i].sign == '-' ? 0 : 1;
  }
  return text;
}

} // namespace nacre::cli
