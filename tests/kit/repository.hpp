#pragma once

#include <filesystem>

namespace nacre::test {

/// The root folder of the checkout, for tests that read its files.
std::filesystem::path repository();

} // namespace nacre::test
