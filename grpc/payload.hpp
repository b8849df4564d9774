#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "grpc/payload.pb.h"
#include "net/http2/http2_call.hpp"

namespace nacre {

/// A response: the name of its type and its JSON body.
struct rpc_reply {
  std::string_view type;
  message_body body;
  /// The error code in `body`. 0 if the request succeeded.
  int error = 0;
};

/// Nacos' error codes to which gRPC clients react (`NacosException`, `ErrorCode`).
namespace rpc_error {
inline constexpr int starting = 300;
inline constexpr int unregistered = 301;
inline constexpr int no_handler = 302;
inline constexpr int invalid_parameter = 400;
inline constexpr int forbidden = 403;
inline constexpr int server_error = 500;
inline constexpr int bad_gateway = 502;
inline constexpr int over_threshold = 503;
inline constexpr int watch_patterns_limit = 50310;
inline constexpr int watch_matches_limit = 50311;
} // namespace rpc_error

/// Creates an `ErrorResponse`. Clients consider the call failed and immediately send the request
/// again. Therefore, answer invalid requests with the response type of the request wherever Nacos
/// does.
rpc_reply error_response(int result_code, int error_code, std::string_view message);

/// A response of this type that reports an error. @param more further JSON fields, without braces
rpc_reply failure(std::string_view type, int error_code, std::string_view message,
                  std::string_view more = {});

/// Makes text from a client fit for a log line: shortens it, repairs its UTF-8, and replaces
/// control characters with spaces.
std::string loggable(std::string_view text, std::size_t bytes_max);

/// Puts a message into an envelope.
void fill_payload(wire::Payload& payload, std::string_view type, std::string body);

/// Serialises a message with its envelope. Doesn't use protobuf, which would copy the body twice.
outgoing_message enveloped(std::string_view type, message_body body);

/// Serialises an envelope, which may have headers.
outgoing_message serialized(const wire::Payload& payload);

/// Parses an envelope. @returns nothing if the bytes are none, or if its headers are too large
std::optional<wire::Payload> parse_payload(std::string_view bytes);

/// Sends protobuf's messages about unreadable input to our log. They quote what clients sent, so
/// they are made `loggable`.
void take_over_protobuf_log();

inline const std::string& type_of(const wire::Payload& payload) {
  return payload.metadata().type();
}

inline const std::string& body_of(const wire::Payload& payload) { return payload.body().value(); }

} // namespace nacre
