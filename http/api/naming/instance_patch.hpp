#pragma once

#include "http/server/http_call.hpp"

/// Updates that change only some fields of an instance.
namespace nacre {

std::optional<reply> patch_instance_v1(http_call& c);
std::optional<reply> patch_instance_v2(http_call& c);
/// Keeps the metadata if it is missing. As in Nacos, a missing weight or state becomes the default.
std::optional<reply> patch_instance_v3(http_call& c);

} // namespace nacre
