#pragma once

#include <memory>
#include <string_view>

#include "net/http2/http2_call.hpp"

namespace nacre {

/// A message in the list of those that wait to be sent.
struct http2_call::queued {
  char prefix[message_prefix_bytes];
  outgoing_message message;
  std::unique_ptr<queued> next;

  std::size_t size() const { return message_prefix_bytes + message.size(); }
  bool is_packed() const { return prefix[0] != 0; }

  /// Calls `take` with the pieces of the range that starts at `offset` and has `bytes` bytes.
  template <class Take>
  void pieces(std::size_t offset, std::size_t bytes, Take take) const {
    auto& body = message.body;
    for (auto piece : {std::string_view(prefix, message_prefix_bytes), message.head.view(),
                       std::string_view(body.text),
                       body.shared ? std::string_view(body.shared->text) : std::string_view(),
                       std::string_view(body.rest)}) {
      auto skipped = std::min(offset, piece.size());
      offset -= skipped;
      auto part = piece.substr(skipped, bytes);
      bytes -= part.size();
      if (!part.empty())
        take(part);
    }
  }
};

} // namespace nacre
