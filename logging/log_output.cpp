#include "logging/log_output.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include <spdlog/pattern_formatter.h>
#include <spdlog/sinks/stdout_color_sinks.h>

#include "config/visible_text.hpp"
#include "logging/escaped_controls.hpp"
#include "protocol/text/json_writer.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

std::string_view message_of(const spdlog::details::log_msg& event) {
  return {event.payload.data(), event.payload.size()};
}

/// Writes the message. Events contain names that clients chose: these must not look like another
/// event, or control a terminal.
class visible_message final : public spdlog::custom_flag_formatter {
public:
  void format(const spdlog::details::log_msg& event, const std::tm&,
              spdlog::memory_buf_t& out) override {
    auto message = message_of(event);
    bool is_plain = std::ranges::all_of(message, [](char c) { return c >= 0x20 && c < 0x7F; });
    if (is_plain)
      return out.append(message);
    std::string valid(message);
    make_valid_utf8(valid);
    out.append(with_visible_characters(valid));
  }

  std::unique_ptr<custom_flag_formatter> clone() const override {
    return std::make_unique<visible_message>();
  }
};

/// Writes the fields `event` and `message`. The message is the whole text, so that searches find
/// the same in both formats.
class json_fields final : public spdlog::custom_flag_formatter {
public:
  void format(const spdlog::details::log_msg& event, const std::tm&,
              spdlog::memory_buf_t& out) override {
    std::string message(message_of(event));
    make_valid_utf8(message);
    json_writer fields;
    fields.begin_object()
      .field("event", message.substr(0, message.find_first_of(" :")))
      .field("message", message)
      .end_object();
    append_with_escaped_controls(out, fields.view().substr(1));
  }

  std::unique_ptr<custom_flag_formatter> clone() const override {
    return std::make_unique<json_fields>();
  }
};

} // namespace

const std::shared_ptr<spdlog::sinks::dist_sink_mt>& log_output() {
  // Never destroyed, because threads may log until the process ends.
  static const auto& output = *new auto([] {
    auto console = std::make_shared<spdlog::sinks::stdout_color_sink_mt>();
    console->set_formatter(log_formatter("text"));
    return std::make_shared<spdlog::sinks::dist_sink_mt>(
      std::vector<spdlog::sink_ptr>{std::move(console)});
  }());
  return output;
}

std::unique_ptr<spdlog::formatter> log_formatter(std::string_view format) {
  auto result = std::make_unique<spdlog::pattern_formatter>();
  if (format == "json")
    result->add_flag<json_fields>('*').set_pattern(
      R"({"time":"%Y-%m-%dT%H:%M:%S.%e%z","level":"%l","subject":"%n",%*)");
  else
    result->add_flag<visible_message>('*').set_pattern("%Y-%m-%dT%H:%M:%S.%e%z %^%l%$ %*");
  return result;
}

} // namespace nacre
