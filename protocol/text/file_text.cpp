#include "protocol/text/file_text.hpp"

#include <boost/locale/encoding_utf.hpp>

#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// @param high the place of the more significant byte in each unit
std::optional<std::string> from_utf16(std::string_view bytes, std::size_t high) {
  if (bytes.size() % 2 != 0)
    return std::nullopt;
  std::u16string units;
  units.reserve(bytes.size() / 2);
  for (std::size_t i = 0; i < bytes.size(); i += 2)
    units += static_cast<char16_t>(static_cast<unsigned char>(bytes[i + high]) << 8
                                   | static_cast<unsigned char>(bytes[i + 1 - high]));
  try {
    return boost::locale::conv::utf_to_utf<char>(units, boost::locale::conv::stop);
  } catch (const boost::locale::conv::conversion_error&) {
    return std::nullopt;
  }
}

} // namespace

std::optional<std::string> file_text(std::string bytes) {
  std::optional<std::string> text;
  std::string_view all = bytes;
  if (all.starts_with("\xFF\xFE"))
    text = from_utf16(all.substr(2), 1);
  else if (all.starts_with("\xFE\xFF"))
    text = from_utf16(all.substr(2), 0);
  else if (is_valid_utf8(all))
    text = std::move(bytes);
  // Without a byte order mark, UTF-16 looks like UTF-8 with a zero byte in each character.
  if (text && text->contains('\0'))
    return std::nullopt;
  return text;
}

} // namespace nacre
