#pragma once

#include <string>

namespace nacre {

class api_table;

/// Starts to note which parameters the handlers of this process read.
void watch_parameters();

/// A line for each of these that the description of its call lacks.
std::string undescribed_parameters();

/// Does both, and answers `GET /nacre/test/undescribed`.
void add_undescribed_call(api_table& table);

} // namespace nacre
