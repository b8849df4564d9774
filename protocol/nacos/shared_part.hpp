#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

namespace nacre {

/// A text that many messages contain, such as the instances of a service. Never changes.
struct shared_part {
  /// Shorter texts are not compressed, as that would save little.
  static constexpr std::size_t long_bytes = 16 * 1024;

  std::string text;
  /// `text` as blocks of deflate that `gzip_packed` can put between others. Null if the text is
  /// short, or doesn't shrink.
  std::shared_ptr<const shared_part> deflated{};
  /// The CRC-32 of `text`, if there is `deflated`.
  std::uint32_t checksum = 0;
};

using shared_part_ptr = std::shared_ptr<const shared_part>;

/// Also compresses a long text, so that this happens once for all messages.
shared_part make_shared_part(std::string text);

} // namespace nacre
