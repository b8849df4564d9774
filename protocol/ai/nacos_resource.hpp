#pragma once

#include <optional>
#include <string>

#include "protocol/ai/version_content.hpp"

/// Reads the `data` in answers of Nacos' admin API. Nothing if it is incomplete. Pure, any thread.
namespace nacre::ai {

/// @param x a resource, or an item of a list
std::string name_in_nacos(resource_kind kind, const json_value& x);

/// A version under review becomes a draft.
std::optional<resource> resource_in_nacos(resource_kind kind, const json_value& x);

/// Also nothing if a path is unsafe, or if there are too many files.
std::optional<version_content> content_in_nacos(resource_kind kind, const json_value& x);

} // namespace nacre::ai
