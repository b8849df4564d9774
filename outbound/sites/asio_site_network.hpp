#pragma once

#include <memory>

#include "actors/base/site_network.hpp"

namespace nacre {

/// Connects to each site on a thread of its own, which starts with its first link. Destroying the
/// result drops the requests that are under way.
std::shared_ptr<site_network> make_site_network();

} // namespace nacre
