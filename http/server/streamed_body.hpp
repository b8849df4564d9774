#pragma once

#include <cstdint>
#include <functional>
#include <string>

namespace nacre {

/// The body of a response that is too long for memory. The session asks for a part when it has sent
/// the previous one. The budget of unsent responses doesn't count the parts, so whoever creates
/// these bodies limits their number.
class streamed_body {
public:
  virtual ~streamed_body() = default;

  virtual std::uint64_t size() const = 0;

  /// Doesn't wait. Calls `done` on any thread, with the next part, or with an empty text after a
  /// failure. Then the connection closes, and the client gets fewer bytes than were announced.
  virtual void read(std::function<void(std::string)> done) = 0;
};

} // namespace nacre
