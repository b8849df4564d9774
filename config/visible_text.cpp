#include "config/visible_text.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdio>

namespace nacre {

namespace {

enum class look : std::uint8_t { visible, space, invisible };

struct character {
  std::uint32_t code = 0;
  std::size_t bytes = 1;
  look kind = look::visible;
};

look look_of(std::uint32_t code) {
  struct range {
    std::uint32_t first, last;
  };
  constexpr range spaces[] = {
    {0x09, 0x0D},     {0x20, 0x20},     {0x85, 0x85},     {0xA0, 0xA0},     {0x1680, 0x1680},
    {0x2000, 0x200A}, {0x2028, 0x2029}, {0x202F, 0x202F}, {0x205F, 0x205F}, {0x3000, 0x3000}};
  constexpr range invisible[] = {{0x80, 0x9F},     {0xAD, 0xAD},      {0x180E, 0x180E},
                                 {0x200B, 0x200F}, {0x202A, 0x202E},  {0x2060, 0x206F},
                                 {0xFEFF, 0xFEFF}, {0xE0000, 0xE0FFF}};
  auto holds = [code](const range& x) { return code >= x.first && code <= x.last; };
  if (std::ranges::any_of(spaces, holds))
    return look::space;
  if (std::ranges::any_of(invisible, holds))
    return look::invisible;
  return look::visible;
}

/// Returns the first character of `text`, which must not be empty. Bytes that are not UTF-8 count
/// as visible.
character first_of(std::string_view text) {
  auto byte = [text](std::size_t i) -> std::uint32_t {
    return i < text.size() ? static_cast<unsigned char>(text[i]) : 0;
  };
  auto is_tail = [&](std::size_t i) { return (byte(i) & 0xC0) == 0x80; };
  character x{byte(0)};
  if ((byte(0) & 0xE0) == 0xC0 && is_tail(1))
    x = {(byte(0) & 0x1F) << 6 | (byte(1) & 0x3F), 2};
  else if ((byte(0) & 0xF0) == 0xE0 && is_tail(1) && is_tail(2))
    x = {(byte(0) & 0x0F) << 12 | (byte(1) & 0x3F) << 6 | (byte(2) & 0x3F), 3};
  else if ((byte(0) & 0xF8) == 0xF0 && is_tail(1) && is_tail(2) && is_tail(3))
    x = {(byte(0) & 0x07) << 18 | (byte(1) & 0x3F) << 12 | (byte(2) & 0x3F) << 6 | (byte(3) & 0x3F),
         4};
  else if (byte(0) >= 0x80)
    return x;
  x.kind = look_of(x.code);
  return x;
}

} // namespace

std::string_view without_leading_space(std::string_view text) {
  while (!text.empty()) {
    auto x = first_of(text);
    if (x.kind == look::visible)
      break;
    text.remove_prefix(x.bytes);
  }
  return text;
}

std::string_view trimmed(std::string_view text) {
  text = without_leading_space(text);
  std::size_t end = 0;
  for (std::size_t i = 0; i < text.size();) {
    auto x = first_of(text.substr(i));
    i += x.bytes;
    if (x.kind == look::visible)
      end = i;
  }
  return text.substr(0, end);
}

std::string_view without_quotes(std::string_view text) {
  bool quoted =
    text.size() > 1 && text.front() == text.back() && (text.front() == '"' || text.front() == '\'');
  return quoted ? trimmed(text.substr(1, text.size() - 2)) : text;
}

bool is_utf16(std::string_view text) {
  return text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF");
}

std::string with_plain_spaces(std::string_view text) {
  std::string result;
  while (!text.empty()) {
    auto x = first_of(text);
    if (x.kind == look::space)
      result += ' ';
    else if (x.kind == look::visible)
      result += text.substr(0, x.bytes);
    text.remove_prefix(x.bytes);
  }
  return result;
}

std::string with_visible_characters(std::string_view text) {
  std::string result;
  while (!text.empty()) {
    auto x = first_of(text);
    if (x.bytes == 1) {
      result += x.code < 0x20 || x.code == 0x7F ? '?' : text[0];
    } else if (x.kind == look::visible) {
      result += text.substr(0, x.bytes);
    } else {
      std::array<char, 16> number{};
      std::snprintf(number.data(), number.size(), "<U+%04X>", x.code);
      result += number.data();
    }
    text.remove_prefix(x.bytes);
  }
  return result;
}

} // namespace nacre
