#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "actors/runtime/clocks.hpp"
#include "actors/tables/service_view.hpp"

namespace nacre {

/// The details of an MCP server, and the data that they were rendered from.
struct poll_answer {
  std::string json;
  /// See `config_table::version`.
  std::uint64_t configs_version = 0;
  /// The view is null if the service didn't exist.
  std::vector<std::pair<service_ref, service_view_ptr>> services;
  steady_time expires{};
};

} // namespace nacre
