#include "import/gbk.hpp"

#include <iterator>

#include "protocol/text/letters.hpp"

namespace nacre {

namespace {

constexpr std::size_t gbk_rows = 126, gbk_columns = 190;
constexpr char32_t gbk_characters[] = {
#include <gbk_table.inc>
};
static_assert(std::size(gbk_characters) == gbk_rows * gbk_columns);

} // namespace

std::optional<std::string> from_gbk(std::string_view text) {
  std::string result;
  for (std::size_t i = 0; i < text.size(); ++i) {
    std::size_t first = static_cast<unsigned char>(text[i]);
    if (first < 0x80) {
      result += text[i];
      continue;
    }
    std::size_t second = ++i < text.size() ? static_cast<unsigned char>(text[i]) : 0;
    if (first == 0x80 || first == 0xFF || second < 0x40 || second == 0x7F || second == 0xFF)
      return std::nullopt;
    auto column = second - (second < 0x7F ? 0x40 : 0x41);
    append_code_point(result, gbk_characters[(first - 0x81) * gbk_columns + column]);
  }
  return result;
}

} // namespace nacre
