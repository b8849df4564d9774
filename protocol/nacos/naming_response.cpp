#include "protocol/nacos/naming_response.hpp"

#include "protocol/text/json_writer.hpp"

namespace nacre {

namespace {

/// Returns the fields of the written object.
std::string without_braces(const json_writer& out) {
  auto text = out.view();
  return std::string(text.substr(1, text.size() - 2));
}

} // namespace

std::string failure_body(int result_code, int error_code, std::string_view message,
                         std::string_view more) {
  json_writer out;
  out.begin_object().field("resultCode", result_code).field("errorCode", error_code);
  if (!message.empty())
    out.field("message", message);
  out.field("success", false).end_object();
  auto body = out.take();
  if (!more.empty())
    body.insert(body.size() - 1, ',' + std::string(more));
  return body;
}

message_body success_body(message_body more) {
  bool is_empty = more.empty();
  more.text.insert(0, "{\"resultCode\":200,\"errorCode\":0,");
  more.end().append(is_empty ? "\"success\":true}" : ",\"success\":true}");
  return more;
}

message_body request_body(std::uint64_t id, std::string_view module, message_body more) {
  std::string head = "{\"headers\":{},\"requestId\":\"";
  head.append(std::to_string(id)).append("\",\"module\":\"").append(module).append("\"");
  if (!more.empty())
    head.append(",");
  more.text.insert(0, head);
  more.end().append("}");
  return more;
}

std::string json_field(std::string_view key, std::string_view text) {
  json_writer out;
  out.begin_object().field(key, text).end_object();
  return without_braces(out);
}

message_body service_info_field(const service_info& x) {
  json_writer head;
  head.begin_object()
    .field("name", x.key.name)
    .field("groupName", x.key.group)
    .field("clusters", x.clusters)
    .end_object();
  constexpr std::size_t copied_max = 1'024; // copying a short text is faster than sharing it
  constexpr std::size_t other_bytes = 384;
  bool shares = x.hosts && x.hosts->text.size() > copied_max;
  message_body json;
  json.text.reserve(head.size() + other_bytes + (x.hosts && !shares ? x.hosts->text.size() : 0));
  json.text.append("\"serviceInfo\":")
    .append(head.view().substr(0, head.size() - 1))
    .append(",\"cacheMillis\":")
    .append(std::to_string(x.cache_millis))
    .append(",\"hosts\":");
  if (shares)
    json.shared = x.hosts;
  else
    json.text.append(x.hosts ? std::string_view(x.hosts->text) : "[]");
  json.end()
    .append(",\"lastRefTime\":")
    .append(std::to_string(x.ref_time_ms))
    // 3.x renamed `allIPs`, and each SDK expects its own spelling.
    .append(",\"checksum\":\"\",\"allIPs\":false,\"allIps\":false,\"reachProtectionThreshold\":")
    .append(x.reaches_protection ? "true" : "false")
    .append(x.is_valid ? ",\"valid\":true}" : ",\"valid\":false}");
  return json;
}

} // namespace nacre
