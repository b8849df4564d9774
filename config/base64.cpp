#include "config/base64.hpp"

#include <algorithm>
#include <array>
#include <cstdint>

#include "config/visible_text.hpp"

namespace nacre {

namespace {

constexpr std::uint8_t no_digit = 0xFF;

/// By character, for both alphabets.
constexpr auto base64_values = [] {
  constexpr std::string_view alphabet =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  std::array<std::uint8_t, 256> all{};
  all.fill(no_digit);
  for (std::size_t i = 0; i < alphabet.size(); ++i)
    all[static_cast<unsigned char>(alphabet[i])] = static_cast<std::uint8_t>(i);
  all['-'] = all['+'];
  all['_'] = all['/'];
  return all;
}();

} // namespace

std::optional<std::string> from_base64(std::string_view encoded) {
  auto digits = encoded.substr(0, encoded.find('='));
  if (encoded.find_first_not_of('=', digits.size()) != encoded.npos)
    return std::nullopt;
  std::string bytes(digits.size() * 6 / 8, '\0');
  char* next = bytes.data();
  std::uint32_t bits = 0;
  int waiting = 0; // how many of the lowest bits are not in `bytes` yet
  for (char c : digits) {
    auto value = base64_values[static_cast<unsigned char>(c)];
    if (value == no_digit)
      return std::nullopt;
    bits = bits << 6 | value;
    waiting += 6;
    if (waiting >= 8) {
      waiting -= 8;
      *next++ = static_cast<char>(bits >> waiting & 0xFF);
    }
  }
  return bytes;
}

bool is_public_token_key(std::string_view text) {
  auto is_known = [](std::string_view key) {
    return key.starts_with("SecretKey012345678")
           || std::ranges::contains(public_token_keys, trimmed(key));
  };
  return is_known(text) || is_known(from_base64(text).value_or(""));
}

std::optional<std::string> decode_token_key(std::string_view base64) {
  auto key = from_base64(base64);
  return key && key->size() >= token_key_bytes_min ? std::move(key) : std::nullopt;
}

} // namespace nacre
