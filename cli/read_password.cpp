#include "cli/read_password.hpp"

#include <array>
#include <iostream>
#include <stdexcept>

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <unistd.h>

#include "config/visible_text.hpp"
#include "protocol/text/file_text.hpp"
#include "protocol/text/text.hpp"

namespace nacre::cli {

namespace {

/// Only a warning, as scripts may set any password. Some of them take other output for an error, so
/// they get it only for the shortest ones.
void warn_if_short(const std::string& password) {
  const std::size_t chars_min = isatty(STDERR_FILENO) == 1 ? 8 : 5;
  if (!password.empty() && utf16_length(password) < chars_min)
    std::cerr << "warning: this password has fewer than " << chars_min
              << " characters, so it is easy to guess" << std::endl;
}

/// Removes what editors on Windows add to a line. Spaces may be a part of the password.
std::string read_from_input() {
  std::string password;
  std::getline(std::cin, password);
  if (is_utf16(password))
    throw std::runtime_error("the password is encoded as UTF-16; save it as UTF-8");
  password = without_byte_order_mark(password);
  if (password.ends_with('\r'))
    password.pop_back();
  return password;
}

std::string read_from_terminal(const std::string& prompt, bool twice) {
  std::array<char, 256> text{};
  bool is_read = EVP_read_pw_string(text.data(), text.size(), prompt.c_str(), twice ? 1 : 0) == 0;
  std::string password = text.data();
  OPENSSL_cleanse(text.data(), text.size());
  if (!is_read)
    throw std::runtime_error("no password was read, nothing has changed");
  return password;
}

} // namespace

std::string read_password(const std::string& prompt, bool is_new) {
  auto password =
    isatty(STDIN_FILENO) == 1 ? read_from_terminal(prompt, is_new) : read_from_input();
  if (is_new)
    warn_if_short(password);
  return password;
}

} // namespace nacre::cli
