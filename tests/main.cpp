#define DOCTEST_CONFIG_IMPLEMENT
#include <cstdlib>
#include <iostream>

#include <doctest/doctest.h>

#include "logging/logs.hpp"
#include "tests/kit/hook/undescribed.hpp"

/// `LOG=off` (or warn, …) sets what the nodes under test log.
int main(int argc, char** argv) {
  if (auto level = std::getenv("LOG"))
    nacre::logs::set_level("", level);
  nacre::watch_parameters();
  auto status = doctest::Context(argc, argv).run();
  auto undescribed = nacre::undescribed_parameters();
  if (!undescribed.empty())
    std::cerr << "Describe these parameters in http/openapi/data:\n" << undescribed;
  return undescribed.empty() ? status : 1;
}
