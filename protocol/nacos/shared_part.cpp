#include "protocol/nacos/shared_part.hpp"

#include <new>
#include <utility>

#include <zlib.h>

namespace nacre {

namespace {

/// Returns blocks without a header. They end at the end of a byte, and none is marked as the last
/// one. Empty if they would not be shorter than the text.
std::string deflate_blocks(std::string& text) {
  constexpr int window_without_header = -15;
  constexpr int memory_level = 8;
  z_stream z{};
  if (deflateInit2(&z, Z_BEST_SPEED, Z_DEFLATED, window_without_header, memory_level,
                   Z_DEFAULT_STRATEGY)
      != Z_OK)
    throw std::bad_alloc();
  std::string blocks(text.size(), '\0');
  z.next_in = reinterpret_cast<Bytef*>(text.data());
  z.next_out = reinterpret_cast<Bytef*>(blocks.data());
  z.avail_in = z.avail_out = static_cast<uInt>(text.size());
  deflate(&z, Z_SYNC_FLUSH);
  blocks.resize(z.avail_out > 0 ? z.total_out : 0);
  deflateEnd(&z);
  blocks.shrink_to_fit();
  return blocks;
}

} // namespace

shared_part make_shared_part(std::string text) {
  shared_part x{std::move(text)};
  if (x.text.size() < shared_part::long_bytes)
    return x;
  if (auto blocks = deflate_blocks(x.text); !blocks.empty()) {
    x.deflated = std::make_shared<const shared_part>(shared_part{std::move(blocks)});
    x.checksum = static_cast<std::uint32_t>(
      crc32_z(0, reinterpret_cast<const Bytef*>(x.text.data()), x.text.size()));
  }
  return x;
}

} // namespace nacre
