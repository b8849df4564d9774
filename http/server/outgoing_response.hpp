#pragma once

#include <array>
#include <string>
#include <string_view>

#include "http/server/reply.hpp"
#include "net/tls/tls_socket.hpp"

namespace nacre {

/// A header line of all responses. With it, browsers never take a text for a page or a script.
inline constexpr std::string_view no_sniffing = "X-Content-Type-Options: nosniff\r\n";

/// A response that is being sent to a client, which may read it slowly.
class outgoing_response {
public:
  struct format {
    bool in_http10 = false;
    bool keep_alive = true;
    /// The request was a HEAD request.
    bool without_body = false;
  };

  outgoing_response(reply&& answer, format how);

  /// Sends as much as the socket accepts.
  /// @returns false if the connection has failed
  bool send(tls_socket& socket);

  std::size_t unsent_bytes() const { return unsent_; }

  /// The body, if it has parts that are not in memory yet. Otherwise null.
  streamed_body* unread_body() const { return unread_ == 0 ? nullptr : answer_.stream.get(); }

  /// Takes the next part of that body, after all earlier bytes were sent.
  /// @returns false if it is no such part
  bool continue_with(std::string part);

private:
  using pieces = std::array<std::string_view, 6>;

  pieces unsent_pieces() const;

  /// The head. In short responses, also the body.
  std::string head_;
  /// Contains the body, unless `head_` does.
  reply answer_;
  std::size_t sent_ = 0;
  std::size_t unsent_ = 0;
  std::uint64_t unread_ = 0;
};

} // namespace nacre
