#pragma once

#include <memory>

#include "logging/log_destination.hpp"

namespace nacre {

/// Whether standard output is a pipe, a socket or a terminal, whose reader may stall.
bool standard_output_has_reader();

/// Writes to standard output without the C library's buffer, for which the exit would wait.
std::unique_ptr<log_destination> standard_output(std::unique_ptr<spdlog::formatter> formatter);

} // namespace nacre
