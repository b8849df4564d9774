#include "cli/read_content.hpp"

#include <filesystem>
#include <fstream>
#include <iostream>
#include <iterator>

#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/failure.hpp"
#include "config/config_error.hpp"
#include "protocol/text/file_text.hpp"

namespace nacre::cli {

std::string read_content(const std::string& file) {
  bool is_named = !file.empty() && file != "-";
  if (std::error_code missing; is_named && std::filesystem::is_directory(file, missing))
    throw failure(printable(file)
                  + " is a folder. To publish its files, use nacre apply or nacre import");
  std::ifstream named(file, std::ios::binary);
  auto& in = is_named ? named : std::cin;
  if (!is_named && isatty(STDIN_FILENO) == 1)
    std::cerr << "Type the content, and Ctrl-D at its end:\n";
  std::string text(std::istreambuf_iterator<char>(in), {});
  if (!in)
    throw failure(printable(file) + " can't be read");
  return text;
}

std::optional<std::string> content_of_file(std::string bytes) {
  return file_text(std::move(bytes)).transform([](const std::string& x) {
    return std::string(without_byte_order_mark(x));
  });
}

std::string read_text(const std::string& file) {
  auto text = content_of_file(read_content(file));
  if (!text)
    throw failure("the content is not UTF-8 text. Save it as UTF-8 and try again");
  return *std::move(text);
}

bool may_have_input() {
  struct stat input{};
  if (fstat(STDIN_FILENO, &input) != 0)
    return false;
  if (!S_ISFIFO(input.st_mode))
    return S_ISREG(input.st_mode) && input.st_size > 0;
  pollfd pipe{STDIN_FILENO, POLLIN, 0};
  poll(&pipe, 1, 0);
  return pipe.revents != POLLHUP; // alone, it means closed and empty
}

} // namespace nacre::cli
