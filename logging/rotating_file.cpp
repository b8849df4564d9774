#include "logging/rotating_file.hpp"

#include <sys/stat.h>

#include <fstream>
#include <utility>

#include "logging/escaped_controls.hpp"

namespace nacre {

namespace {

/// Whether the last line of a file was not written completely.
bool has_cut_line(const std::filesystem::path& file) {
  std::ifstream in(file, std::ios::binary);
  return in.seekg(-1, std::ios::end) && in.get() != '\n';
}

/// Sets the permissions of a new file. Leaves existing files and devices as they are.
void set_permissions(int file, bool readable_by_group) {
  struct stat found{};
  if (fstat(file, &found) == 0 && S_ISREG(found.st_mode) && found.st_size == 0)
    fchmod(file, readable_by_group ? 0640 : 0600);
}

} // namespace

std::unique_ptr<spdlog::formatter> plain_lines() {
  auto result = std::make_unique<spdlog::pattern_formatter>();
  result->add_flag<message_with_escaped_controls>('*').set_pattern("%*");
  return result;
}

rotating_file::rotating_file(std::filesystem::path path, rotation limits,
                             std::unique_ptr<spdlog::formatter> formatter, bool readable_by_group)
  : path_(std::move(path)),
    limits_(limits),
    formatter_(std::move(formatter)),
    readable_by_group_(readable_by_group) {}

void rotating_file::write(const spdlog::details::log_msg& line, bool flush) {
  try {
    if (!out_)
      open();
    out_->log(line);
    if (flush)
      out_->flush();
  } catch (const spdlog::spdlog_ex&) {
    out_.reset();
    throw;
  }
}

void rotating_file::open() {
  bool was_cut = has_cut_line(path_);
  spdlog::file_event_handlers on_event;
  on_event.after_open = [this](auto&, std::FILE* file) {
    set_permissions(fileno(file), readable_by_group_);
  };
  out_.emplace(path_.string(), limits_.bytes_max, limits_.files_max - 1, false, on_event);
  if (was_cut) {
    out_->set_formatter(plain_lines());
    out_->log({"", spdlog::level::info, ""}); // ends the line
  }
  out_->set_formatter(formatter_->clone());
}

} // namespace nacre
