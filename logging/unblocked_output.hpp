#pragma once

#include <cstddef>
#include <memory>
#include <string>

#include <spdlog/sinks/sink.h>

namespace nacre {

/// Passes lines to a sink that writes to a pipe, a socket or a terminal. If nothing reads from it,
/// lines get lost instead of blocking the node, and a later line says how many. One thread at a
/// time.
class unblocked_output final : public spdlog::sinks::sink {
public:
  /// @param descriptor where `writer` writes
  unblocked_output(spdlog::sink_ptr writer, int descriptor)
    : writer_(std::move(writer)), descriptor_(descriptor) {}

  void log(const spdlog::details::log_msg& line) override;

  void flush() override { writer_->flush(); }
  void set_pattern(const std::string& pattern) override { writer_->set_pattern(pattern); }
  void set_formatter(std::unique_ptr<spdlog::formatter> x) override {
    writer_->set_formatter(std::move(x));
  }

private:
  bool has_room() const;

  const spdlog::sink_ptr writer_;
  const int descriptor_;
  /// Since the last line that was written.
  std::size_t lost_ = 0;
};

} // namespace nacre
