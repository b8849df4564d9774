#pragma once

#include <filesystem>
#include <fstream>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include <doctest/doctest.h>
#include <unistd.h>

#include "config/load_options.hpp"

/// Loads options from texts, variables and arguments.
namespace nacre::test {

using words = std::vector<std::string>;

inline loaded_options load(const words& arguments, const environment& variables = {}) {
  std::vector<const char*> argv{"nacre"};
  for (auto& argument : arguments)
    argv.push_back(argument.c_str());
  return load_options(static_cast<int>(argv.size()), argv.data(), variables);
}

/// The error text of `action`, with a line for each problem.
inline std::string error_of(const std::function<void()>& action) {
  try {
    action();
  } catch (const std::exception& error) {
    return error.what();
  }
  return "no error";
}

inline std::string load_error(const words& arguments, const environment& variables = {}) {
  return error_of([&] { load(arguments, variables); });
}

/// Changes to a new working folder, so that a test finds only the files that it has written.
struct in_folder {
  std::filesystem::path before = std::filesystem::current_path();
  std::filesystem::path folder =
    std::filesystem::temp_directory_path() / ("nacre-config-test-" + std::to_string(::getpid()));

  in_folder() {
    std::filesystem::create_directories(folder);
    std::filesystem::current_path(folder);
  }

  ~in_folder() {
    std::filesystem::current_path(before);
    std::filesystem::remove_all(folder);
  }

  void write(const std::filesystem::path& file, std::string_view text) const {
    if (file.has_parent_path())
      std::filesystem::create_directories(file.parent_path());
    std::ofstream(file, std::ios::binary) << text;
  }

  /// Loads `text` as `a.properties`.
  loaded_options load_text(std::string_view text, const environment& variables = {},
                           words arguments = {}) const {
    write("a.properties", text);
    arguments.insert(arguments.end(), {"--config", "a.properties"});
    return load(arguments, variables);
  }

  std::string text_error(std::string_view text, const environment& variables = {}) const {
    return error_of([&] { load_text(text, variables); });
  }
};

/// The secret that cluster mode requires.
inline const environment identity{{"NACOS_AUTH_IDENTITY_KEY", "x-node"},
                                  {"NACOS_AUTH_IDENTITY_VALUE", "0123456789abcdef"}};

/// The files that TLS for SDKs requires.
inline const environment tls_files{{"NACOS_REMOTE_SERVER_RPC_TLS_CERTCHAINFILE", "/cert.pem"},
                                   {"NACOS_REMOTE_SERVER_RPC_TLS_CERTPRIVATEKEY", "/key.pem"}};

/// The files that HTTPS requires.
inline const environment https_files{{"SERVER_SSL_CERTIFICATE", "/cert.pem"},
                                     {"SERVER_SSL_CERTIFICATE_PRIVATE_KEY", "/key.pem"}};

} // namespace nacre::test
