#include "tests/kit/repository.hpp"

namespace nacre::test {

std::filesystem::path repository() { return NACRE_SOURCE_DIR; }

} // namespace nacre::test
