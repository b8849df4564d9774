#pragma once

#include <string>
#include <string_view>

#include "protocol/ai/error.hpp"
#include "protocol/text/json_reader.hpp"

/// SDKs read cards, servers, tools and variables into typed objects, and fail on all of an answer
/// if one field has another type. Pure, any thread.
namespace nacre::ai {

/// The types of whole documents.
inline constexpr std::string_view card_type = "card";
inline constexpr std::string_view server_type = "server";
inline constexpr std::string_view tools_type = "tools";
inline constexpr std::string_view resources_type = "resources";
inline constexpr std::string_view variables_type = "[variable";

struct typed_json {
  /// Without the values that can't be converted.
  std::string text;
  /// About the first of these.
  error wrong;
};

/// Copies a value as the classes of Nacos would: a number or boolean becomes a string where they
/// declare one, and a declared field that is null is omitted. Schemas and unknown fields stay as
/// they are.
/// @param x from a document with `json_numbers::exact`
/// @param name that of the parameter, for the error
typed_json with_declared_types(const json_value& x, std::string_view type, std::string name = {});

} // namespace nacre::ai
