#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "config/options.hpp"
#include "grpc/payload.hpp"
#include "protocol/wire/level.hpp"

/// The link between two nodes: a stream of `BiRequestStream/requestBiStream` in Nacos' envelope, on
/// the main port + 1001. Nodes dial each other, so there are usually two links between them. Each
/// node sends over the link that it dialled. If it can't dial the other node, it sends over the
/// link that it accepted.
///
///     dialer                                            acceptor
///     NacreHello  version, from, to, nonce, level, hint, run, release, auth  ──►
///                                  ◄──  NacreChallenge  nonce, proof, name, level, release, auth
///     NacreProof  proof            ──►
///                                  ◄──  NacreWelcome
///     NacrePart … NacreFrame       ──►  ◄──  NacrePart … NacreFrame
///
/// The fields of the handshake are headers of the envelope.
///
/// Frames are split into parts, so that messages can be small. Otherwise, a stranger could make a
/// node buffer a message as large as a frame.
namespace nacre {

/// Difference between a node's main port and its port for other nodes.
inline constexpr std::uint16_t cluster_port_offset = 1001;

/// Maximum size of a frame. Larger ones are not sent. A link closes if it receives one.
inline constexpr std::size_t frame_bytes_max = 16 * 1024 * 1024;

/// Maximum size of a message's body. Longer frames are split.
inline constexpr std::size_t part_bytes_max = 128 * 1024;

/// Maximum size of a message with its envelope.
inline constexpr int link_message_bytes_max = 132 * 1024;

namespace link_message {
inline constexpr std::string_view hello = "NacreHello";
inline constexpr std::string_view challenge = "NacreChallenge";
inline constexpr std::string_view proof = "NacreProof";
inline constexpr std::string_view welcome = "NacreWelcome";
/// All parts of a frame except the last one.
inline constexpr std::string_view part = "NacrePart";
/// The last or only part of a frame.
inline constexpr std::string_view frame = "NacreFrame";
} // namespace link_message

namespace link_header {
inline constexpr const char* version = "version";
inline constexpr const char* from = "from";
inline constexpr const char* to = "to";
inline constexpr const char* nonce = "nonce";
inline constexpr const char* proof = "proof";
/// The acceptor's own name, which may differ from the address that was dialled.
inline constexpr const char* name = "name";
/// The sender's `node_level`.
inline constexpr const char* level = "level";
/// The release of the sender, such as `0.3.0+2a0ce84c1b2f`, for operators.
inline constexpr const char* release = "release";
/// Which secret the dialer has; see `secret_hint`.
inline constexpr const char* hint = "hint";
/// Identifies the dialer's run of the process, see `link_handlers::run_id`.
inline constexpr const char* run = "run";
} // namespace link_header

/// The acceptor's reason for the only refusal that is about TLS. Its status code doesn't show that.
inline constexpr const char* certificate_lacks_address =
  "its certificate is valid only for servers, and does not contain its address";

/// Limits of one side of a link. Tests use smaller ones.
struct link_limits {
  /// Time in which both sides must prove their identity.
  milliseconds handshake_timeout{5'000};
  milliseconds connect_timeout{2'000};
  /// Time without traffic before an HTTP/2 ping is sent.
  milliseconds keepalive_time{5'000};
  /// Time in which the peer must answer the ping.
  milliseconds keepalive_timeout{5'000};
  /// Maximum number of accepted links that have not proved their identity, in total and per IP
  /// address.
  std::size_t unproved_max = 64;
  std::size_t unproved_per_ip_max = 16;
  /// Maximum number and size of frames that wait to be sent. Further ones are dropped.
  std::size_t waiting_frames_max = 64;
  std::size_t waiting_bytes_max = 32 * 1024 * 1024;
};

/// A message without headers and body.
wire::Payload make_link_message(std::string_view type);

void set_header(wire::Payload& message, const char* key, const std::string& value);

/// The header of a message, empty if there is none.
std::string header(const wire::Payload& message, const char* key);

/// The peer's release. At most a few bytes long.
std::string release_of(const wire::Payload& message);

/// The peer's `node_level`. 0 if the message has none.
wire_level level_of(const wire::Payload& message);

/// Splits a frame into messages and appends them. @returns their number
std::size_t cut_frame(std::string frame, std::vector<outgoing_message>& messages);

} // namespace nacre
