#pragma once

#include <algorithm>
#include <string>

#include "actors/ai/ai_store.hpp"
#include "protocol/text/json_reader.hpp"

/// SDKs read these fields into typed objects, and fail on all of an answer if one has another type.
namespace nacre::ai {

enum class field_type : std::uint8_t { text, object, objects };

inline bool is_of_type(const json_value& x, field_type wanted) {
  if (!x || x.is_null())
    return true;
  if (wanted == field_type::objects) {
    auto all = x.elements();
    return x.is_array()
           && std::all_of(all.begin(), all.end(), [](auto& one) { return one.is_object(); });
  }
  return wanted == field_type::object ? x.is_object() : x.scalar_text().has_value();
}

/// @param path that of `object`, for the error
inline error check_types(const json_value& object, const std::string& path,
                         std::initializer_list<std::pair<const char*, field_type>> fields) {
  constexpr const char* words[] = {"a string", "an object", "a list of objects"};
  for (auto [name, wanted] : fields)
    if (!is_of_type(object[name], wanted))
      return {400, result_code::parameter_validate_error,
              '`' + path + '.' + name + "` must be " + words[static_cast<int>(wanted)]};
  return {};
}

} // namespace nacre::ai
