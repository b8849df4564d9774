#include "net/gzip.hpp"

#include <algorithm>
#include <stdexcept>

#include <zlib.h>

#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// The largest window, plus the flag for gzip's header and trailer.
constexpr int window_bits = 15 + 16;

Bytef* input_of(std::string_view bytes) {
  return reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data()));
}

void append_little_endian(std::string& out, std::size_t number, int bytes) {
  for (int i = 0; i < bytes; ++i)
    out += static_cast<char>(number >> (8 * i));
}

/// Appends uncompressed blocks of deflate (RFC 1951 §3.2.4).
void append_stored(std::string& out, std::string_view bytes, bool ends_stream) {
  constexpr std::size_t block_bytes_max = 0xffff;
  do {
    auto block = bytes.substr(0, block_bytes_max);
    bytes.remove_prefix(block.size());
    out += static_cast<char>(ends_stream && bytes.empty());
    append_little_endian(out, block.size(), 2);
    append_little_endian(out, ~block.size(), 2);
    out += block;
  } while (!bytes.empty());
}

} // namespace

std::string gzip_packed(std::string_view bytes) {
  z_stream z{};
  constexpr int memory_level = 8;
  if (deflateInit2(&z, Z_DEFAULT_COMPRESSION, Z_DEFLATED, window_bits, memory_level,
                   Z_DEFAULT_STRATEGY)
      != Z_OK)
    throw std::runtime_error("not enough memory for compression");
  std::string packed(deflateBound(&z, bytes.size()), '\0');
  z.next_in = input_of(bytes);
  z.avail_in = static_cast<uInt>(bytes.size());
  z.next_out = reinterpret_cast<Bytef*>(packed.data());
  z.avail_out = static_cast<uInt>(packed.size());
  deflate(&z, Z_FINISH);
  packed.resize(z.total_out);
  deflateEnd(&z);
  return packed;
}

message_body gzip_packed_parts(const message_body& body) {
  // Deflate, without a name or time, from an unknown system (RFC 1952 §2.3).
  constexpr std::string_view header("\x1f\x8b\x08\0\0\0\0\0\0\xff", 10);
  message_body packed(header);
  append_stored(packed.text, body.text, false);
  packed.shared = body.shared->deflated;
  append_stored(packed.rest, body.rest, true);
  auto checksum = crc32(0, input_of(body.text), static_cast<uInt>(body.text.size()));
  checksum =
    crc32_combine(checksum, body.shared->checksum, static_cast<z_off_t>(body.shared->text.size()));
  checksum = crc32(checksum, input_of(body.rest), static_cast<uInt>(body.rest.size()));
  append_little_endian(packed.rest, checksum, 4);
  append_little_endian(packed.rest, body.size(), 4);
  return packed;
}

std::optional<std::string> gzip_unpacked(std::string_view bytes, std::size_t bytes_max,
                                         bool* is_too_large) {
  z_stream z{};
  if (inflateInit2(&z, window_bits) != Z_OK)
    return std::nullopt;
  constexpr std::size_t first_bytes = 4096;
  std::string text;
  z.next_in = input_of(bytes);
  z.avail_in = static_cast<uInt>(bytes.size());
  int state = Z_OK;
  // Allow one byte more than the limit, to notice when there is more.
  while (state == Z_OK && text.size() <= bytes_max) {
    auto before = text.size();
    text.resize(std::min(std::max(first_bytes, 2 * before), bytes_max + 1));
    z.next_out = reinterpret_cast<Bytef*>(text.data() + before);
    z.avail_out = static_cast<uInt>(text.size() - before);
    state = inflate(&z, Z_NO_FLUSH);
    text.resize(z.total_out);
    if (state == Z_BUF_ERROR || (state == Z_OK && z.avail_in == 0 && z.avail_out > 0))
      break; // the input is incomplete
  }
  bool whole = state == Z_STREAM_END && z.avail_in == 0 && text.size() <= bytes_max;
  inflateEnd(&z);
  if (is_too_large)
    *is_too_large = text.size() > bytes_max;
  return whole ? std::optional(std::move(text)) : std::nullopt;
}

bool names_encoding(std::string_view list, std::string_view encoding) {
  while (!list.empty()) {
    auto comma = std::min(list.find(','), list.size());
    if (equals_ignore_case(trim(list.substr(0, comma)), encoding))
      return true;
    list.remove_prefix(std::min(comma + 1, list.size()));
  }
  return false;
}

} // namespace nacre
