#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include <nacre/options.hpp>

#include "core/copies.hpp"

namespace nacre::sdk {

/// Copies in `folder`, and Nacos' failover files there: see README.md.
/// @param servers clients without a common one never share copies
std::unique_ptr<copies> make_disk_copies(std::string folder, std::string namespace_id,
                                         const std::vector<std::string>& servers,
                                         std::function<void(log_level, std::string_view)> log);

} // namespace nacre::sdk
