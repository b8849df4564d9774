#include "net/tls/tls_file.hpp"

#include <cerrno>
#include <fstream>
#include <system_error>

#include <openssl/err.h>

namespace nacre {

std::runtime_error tls_file::unusable(std::string_view why) const {
  ERR_clear_error();
  return std::runtime_error("can't use the " + std::string(purpose) + " \"" + path
                            + "\": " + std::string(why));
}

void tls_file::check_readable() const {
  std::ifstream in(path, std::ios::binary);
  if (!in && errno != ENOENT)
    throw unusable(std::generic_category().message(errno));
  if (!in || in.peek() == std::ifstream::traits_type::eof())
    throw unusable("it is missing or empty");
}

} // namespace nacre
