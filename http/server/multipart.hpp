#pragma once

#include <optional>
#include <string_view>
#include <vector>

namespace nacre {

/// The value of the attribute `name=…` or `name="…"` of a header, nothing if there is none. The
/// case of names doesn't matter (RFC 7578 §4.2, RFC 6266 §4.1).
std::optional<std::string_view> header_attribute(std::string_view header, std::string_view name);

struct form_field {
  std::string_view name;
  std::string_view value;
  bool is_file = false;
};

/// The fields of a multipart form (RFC 7578).
/// @returns nothing if the form is incomplete, or has too many parts or too long headers
std::optional<std::vector<form_field>> read_multipart(std::string_view body,
                                                      std::string_view boundary);

} // namespace nacre
