#pragma once

#include <stdexcept>
#include <string>
#include <string_view>

namespace nacre {

/// A file that TLS needs, for error messages.
struct tls_file {
  /// The purpose of the file in error texts, such as `TLS key`.
  std::string_view purpose;
  const std::string& path;

  /// The error if this file can't be used. Also clears the errors of OpenSSL.
  std::runtime_error unusable(std::string_view why) const;

  /// Checks the file. @throws std::runtime_error if it is missing, empty or can't be opened
  void check_readable() const;
};

} // namespace nacre
