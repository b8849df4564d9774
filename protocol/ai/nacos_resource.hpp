#pragma once

#include <optional>
#include <string>

#include "protocol/ai/version_content.hpp"

/// Reads the `data` in answers of Nacos' admin API. Nothing if it is incomplete. Pure, any thread.
namespace nacre::ai {

/// @param x a resource, or an item of a list
std::string name_in_nacos(resource_kind kind, const json_value& x);

/// @param left_out gets the versions that Nacos is reviewing or has rejected, with their states
std::optional<resource> resource_in_nacos(resource_kind kind, const json_value& x,
                                          std::map<std::string, std::string>* left_out = nullptr);

/// Gives a copy the states, labels and texts that it has in Nacos.
void take_state(resource& x, const resource& theirs);

/// Also nothing if a path is unsafe, or if there are too many files.
std::optional<version_content> content_in_nacos(resource_kind kind, const json_value& x);

} // namespace nacre::ai
