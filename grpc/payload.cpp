#include "grpc/payload.hpp"

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/stubs/logging.h>

#include "logging/logs.hpp"
#include "protocol/nacos/naming_response.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// The wire type of strings and messages.
constexpr int has_length = 2;

/// Appends the tag and the length of a string or message field, in protobuf's format.
void append_field(message_head& head, int number, std::size_t size) {
  char bytes[12];
  std::size_t n = 0;
  bytes[n++] = static_cast<char>(number << 3 | has_length);
  for (; size > 0x7f; size >>= 7)
    bytes[n++] = static_cast<char>(size | 0x80);
  bytes[n++] = static_cast<char>(size);
  head.append({bytes, n});
}

/// The size of a string or message field, including tag and length.
std::size_t field_size(std::size_t value) {
  std::size_t n = 2 + value;
  for (auto rest = value; rest > 0x7f; rest >>= 7)
    ++n;
  return n;
}

// Field numbers of payload.proto.
constexpr int payload_metadata = wire::Payload::kMetadataFieldNumber;
constexpr int payload_body = wire::Payload::kBodyFieldNumber;
constexpr int metadata_type = wire::Metadata::kTypeFieldNumber;
constexpr int any_value = wire::Body::kValueFieldNumber;

/// Maximum size of an envelope without its body. A header needs much more memory than its bytes.
constexpr std::size_t envelope_bytes_max = 512 * 1024;

/// Skips the fields of an envelope, to find out how much of it is not the body.
bool has_short_envelope(std::string_view bytes) {
  google::protobuf::io::CodedInputStream in(reinterpret_cast<const std::uint8_t*>(bytes.data()),
                                            static_cast<int>(bytes.size()));
  std::uint32_t size = 0;
  for (auto tag = in.ReadTag(); (tag & 7) == has_length && in.ReadVarint32(&size);
       tag = in.ReadTag()) {
    if (!in.Skip(static_cast<int>(size)))
      break;
    if (tag >> 3 == payload_body)
      return bytes.size() - size <= envelope_bytes_max;
  }
  return false;
}

} // namespace

std::string loggable(std::string_view text, std::size_t bytes_max) {
  auto line = shortened(text, bytes_max);
  for (auto& c : line)
    if (static_cast<unsigned char>(c) < ' ' || c == '\x7f')
      c = ' ';
  make_valid_utf8(line);
  return line;
}

void fill_payload(wire::Payload& payload, std::string_view type, std::string body) {
  payload.mutable_metadata()->set_type(type.data(), type.size());
  payload.mutable_body()->set_value(std::move(body));
}

outgoing_message enveloped(std::string_view type, message_body body) {
  outgoing_message message;
  append_field(message.head, payload_metadata, field_size(type.size()));
  append_field(message.head, metadata_type, type.size());
  message.head.append(type);
  append_field(message.head, payload_body, field_size(body.size()));
  append_field(message.head, any_value, body.size());
  message.body = std::move(body);
  return message;
}

outgoing_message serialized(const wire::Payload& payload) {
  outgoing_message message;
  message.body = payload.SerializeAsString();
  return message;
}

std::optional<wire::Payload> parse_payload(std::string_view bytes) {
  std::optional<wire::Payload> payload(std::in_place);
  if ((bytes.size() > envelope_bytes_max && !has_short_envelope(bytes))
      || !payload->ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
    payload.reset();
  return payload;
}

void take_over_protobuf_log() {
  static std::once_flag once;
  std::call_once(once, [] {
    google::protobuf::SetLogHandler(
      [](google::protobuf::LogLevel, const char*, int, const std::string& text) {
        if (logs::api.should_log(spdlog::level::debug))
          logs::api.debug("payload-unreadable: {}", loggable(text, 256));
      });
  });
}

rpc_reply error_response(int result_code, int error_code, std::string_view message) {
  return {"ErrorResponse", failure_body(result_code, error_code, message), error_code};
}

rpc_reply failure(std::string_view type, int error_code, std::string_view message,
                  std::string_view more) {
  return {type, failure_body(500, error_code, message, more), error_code};
}

} // namespace nacre
