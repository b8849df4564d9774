#pragma once

#include <cstdlib>
#include <fstream>
#include <iostream>
#include <string_view>

namespace nacre::test {

/// Reports a test that can't run on this machine, like tests/harness/not_judged.py.
inline void not_judged(std::string_view text) {
  std::cout << "not judged: " << text << '\n';
  if (auto* file = std::getenv("NOT_JUDGED_FILE"))
    std::ofstream(file, std::ios::app) << "unit tests: " << text << '\n';
}

} // namespace nacre::test
