#pragma once

#include <optional>
#include <string_view>

#include "http/server/reply.hpp"

namespace nacre {

/// The answer to a call that Nacos has and nacre lacks. Clients would take a 404 for a missing
/// skill, prompt or service. Pure, any thread.
/// @param path one that has no row, without the context path
/// @returns nothing if the path belongs to no such call
std::optional<reply> answer_missing_call(std::string_view path);

/// The same for a path of which nacre lacks only some methods.
std::optional<reply> answer_missing_method(std::string_view path);

} // namespace nacre
