#pragma once

#include <cstddef>
#include <string_view>

/// Looks at JSON without parsing it, and without any memory. The text need not be valid.
namespace nacre {

/// At least the number of values that a parser would build.
std::size_t count_json_values(std::string_view text);

/// The text of the object that is the member `key` of the outermost object. Empty if there is none.
std::string_view json_object_in(std::string_view text, std::string_view key);

} // namespace nacre
