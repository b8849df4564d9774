#include "logging/access_log.hpp"

#include <string_view>

#include <fmt/chrono.h>

#include "logging/background_file.hpp"
#include "logging/escaped_controls.hpp"
#include "protocol/text/json_writer.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

using duration = std::chrono::steady_clock::duration;

/// Maximum length of a path. Clients can send longer ones, which no route has.
constexpr std::size_t path_bytes_max = 512;

std::string valid_path(const logged_request& request) {
  auto path = shortened(request.path, path_bytes_max);
  make_valid_utf8(path);
  return path;
}

/// A request as a JSON object, without its time.
std::string json_line(const logged_request& request, unsigned status, std::size_t bytes,
                      duration took) {
  json_writer out;
  out.begin_object()
    .field("client", request.client)
    .field("user", request.user)
    .field("method", request.method)
    .field("path", valid_path(request))
    .field("status", status)
    .field("bytes", bytes)
    .field("ms", std::chrono::duration<double, std::milli>(took).count())
    .end_object();
  return out.take();
}

/// Replaces what would end a field of the common log format.
std::string as_field(std::string text, std::string_view ends) {
  for (auto& x : text)
    if (static_cast<unsigned char>(x) <= 0x20 || x == 0x7F || ends.contains(x))
      x = '?';
  return text.empty() ? "-" : text;
}

std::unique_ptr<spdlog::formatter> json_lines() {
  auto result = std::make_unique<spdlog::pattern_formatter>();
  result->add_flag<message_with_escaped_controls>('*').set_pattern(
    R"({"time":"%Y-%m-%dT%H:%M:%S.%e%z",%*)");
  return result;
}

/// The common log format, followed by the duration in milliseconds, as in Nacos.
std::string text_line(const logged_request& request, unsigned status, std::size_t bytes,
                      duration took, std::time_t now) {
  return fmt::format("{} - {} [{:%d/%b/%Y:%H:%M:%S %z}] \"{} {}\" {} {} {}",
                     as_field(request.client, ""), as_field(request.user, ""), fmt::localtime(now),
                     as_field(request.method, "\""), as_field(valid_path(request), "\""), status,
                     bytes, std::chrono::duration_cast<std::chrono::milliseconds>(took).count());
}

} // namespace

std::shared_ptr<access_log> access_log::open(const log_options& opts) {
  return opts.access_file.empty() ? nullptr : std::make_shared<access_log>(opts);
}

access_log::access_log(const log_options& opts)
  : is_json_(opts.format == "json"),
    file_(std::make_unique<background_file>(std::make_unique<rotating_file>(
      opts.access_file, rotation{opts.file_bytes_max, opts.files_max},
      is_json_ ? json_lines() : plain_lines(), true))) {}

access_log::~access_log() = default;

void access_log::add(const logged_request& request, unsigned status, std::size_t bytes,
                     duration took) {
  auto now = spdlog::log_clock::now();
  auto line = is_json_ ? json_line(request, status, bytes, took).substr(1)
                       : text_line(request, status, bytes, took, spdlog::log_clock::to_time_t(now));
  file_->log({now, {}, "", spdlog::level::info, line});
}

} // namespace nacre
