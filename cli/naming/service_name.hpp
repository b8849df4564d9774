#pragma once

#include <string>

#include "protocol/text/json_reader.hpp"

namespace nacre::cli {

/// The service of an object with `namespaceId` and `service`, such as `shop` or `test:
/// group@@shop`.
std::string service_name(const json_value& x);

} // namespace nacre::cli
