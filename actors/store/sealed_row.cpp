#include "actors/store/sealed_row.hpp"

#include <zlib.h>

namespace nacre {

namespace {

std::uint32_t checksum(std::string_view bytes) {
  return static_cast<std::uint32_t>(
    crc32_z(0, reinterpret_cast<const Bytef*>(bytes.data()), bytes.size()));
}

} // namespace

std::string sealed(std::string bytes) {
  auto sum = checksum(bytes);
  for (std::size_t i = 0; i < seal_bytes; ++i)
    bytes += static_cast<char>(sum >> 8 * i & 0xff);
  return bytes;
}

bool is_intact(std::string_view row) {
  if (row.size() < seal_bytes)
    return false;
  auto size = row.size() - seal_bytes;
  std::uint32_t sum = 0;
  for (std::size_t i = 0; i < seal_bytes; ++i)
    sum |= static_cast<std::uint32_t>(static_cast<unsigned char>(row[size + i])) << 8 * i;
  return checksum(row.substr(0, size)) == sum;
}

std::string unsealed(std::string bytes, const char* what) {
  if (bytes.size() < seal_bytes)
    throw store_error(std::string("it is damaged: ") + what + " is truncated");
  if (!is_intact(bytes))
    throw store_error(std::string("it is damaged: the checksum of ") + what + " is wrong");
  bytes.resize(bytes.size() - seal_bytes);
  return bytes;
}

} // namespace nacre
