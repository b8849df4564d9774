#pragma once

#include <cstddef>
#include <string>

namespace nacre {

/// The result of an HTTP request to another site or to the OIDC provider.
struct server_response {
  /// Why there is no response. Empty if there is one.
  std::string problem{};
  unsigned status = 0;
  /// Not compressed.
  std::string body{};
  /// The size of the body as it was sent.
  std::size_t received_bytes = 0;
};

} // namespace nacre
