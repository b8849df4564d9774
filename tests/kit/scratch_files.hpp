#pragma once

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>

#include <doctest/doctest.h>

namespace nacre::test {

/// A temporary folder that only its owner can enter.
struct scratch_files {
  scratch_files() {
    auto name = (std::filesystem::temp_directory_path() / "nacre-test-XXXXXX").string();
    REQUIRE(mkdtemp(name.data()));
    path = name;
  }
  ~scratch_files() { std::filesystem::remove_all(path); }
  scratch_files(const scratch_files&) = delete;
  scratch_files& operator=(const scratch_files&) = delete;

  /// @returns the path of the file
  std::string write(std::string_view name, std::string_view text) const {
    auto file = path / name;
    std::ofstream(file, std::ios::binary) << text;
    return file.string();
  }

  std::filesystem::path path;
};

} // namespace nacre::test
