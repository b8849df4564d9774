#include "logging/standard_output.hpp"

#include <cerrno>
#include <cstdlib>
#include <string>
#include <string_view>
#include <utility>

#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

namespace nacre {

namespace {

bool shows_colours() {
  const char* terminal = std::getenv("TERM");
  return ::isatty(STDOUT_FILENO) == 1 && terminal && std::string_view(terminal) != "dumb";
}

const char* colour_of(spdlog::level::level_enum level) {
  return level >= spdlog::level::err    ? "\x1B[31m\x1B[1m"
         : level == spdlog::level::warn ? "\x1B[33m\x1B[1m"
         : level == spdlog::level::info ? "\x1B[32m"
                                        : "\x1B[36m";
}

void write_to_output(std::string_view text) {
  while (!text.empty()) {
    pollfd output{STDOUT_FILENO, POLLOUT, 0};
    if (auto count = ::write(STDOUT_FILENO, text.data(), text.size()); count >= 0)
      text.remove_prefix(static_cast<std::size_t>(count));
    else if (errno == EAGAIN)
      ::poll(&output, 1, -1);
    else if (errno != EINTR)
      throw spdlog::spdlog_ex("standard output", errno);
  }
}

class output_destination final : public log_destination {
public:
  explicit output_destination(std::unique_ptr<spdlog::formatter> formatter)
    : formatter_(std::move(formatter)) {}

  const std::filesystem::path& path() const override { return path_; }

  void write(const spdlog::details::log_msg& line, bool) override {
    spdlog::memory_buf_t formatted;
    line.color_range_start = line.color_range_end = 0;
    formatter_->format(line, formatted);
    std::string text(formatted.data(), formatted.size());
    if (has_colours_ && line.color_range_end > line.color_range_start)
      text.insert(line.color_range_end, "\x1B[m")
        .insert(line.color_range_start, colour_of(line.level));
    write_to_output(text);
  }

private:
  const std::filesystem::path path_ = "/dev/stdout";
  const std::unique_ptr<spdlog::formatter> formatter_;
  const bool has_colours_ = shows_colours();
};

} // namespace

bool standard_output_has_reader() {
  struct stat output{};
  return ::fstat(STDOUT_FILENO, &output) == 0 && !S_ISREG(output.st_mode);
}

std::unique_ptr<log_destination> standard_output(std::unique_ptr<spdlog::formatter> formatter) {
  return std::make_unique<output_destination>(std::move(formatter));
}

} // namespace nacre
