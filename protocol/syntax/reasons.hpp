#pragma once

#include <string_view>

/// All values of `verdict::reason`. The console translates them by their text.
namespace nacre::syntax::reasons {

// Several formats.
inline constexpr std::string_view too_deep = "Nesting is too deep";
inline constexpr std::string_view invalid_character = "Invalid character";
inline constexpr std::string_view invalid_escape =
  "Invalid escape sequence; use \\\\ for a backslash";
inline constexpr std::string_view text_after_end = "Unexpected text after the end of the document";
inline constexpr std::string_view early_end = "Unexpected end of the document";
inline constexpr std::string_view other = "Unexpected text";

// YAML.
inline constexpr std::string_view tab_as_indentation = "Tabs are not allowed for indentation";
inline constexpr std::string_view misplaced_tab = "Use a space instead of this tab";
inline constexpr std::string_view bad_indentation = "Inconsistent indentation";
inline constexpr std::string_view unclosed = "Missing quote, comma or bracket";
inline constexpr std::string_view second_colon =
  "Expected one key per line; quote values that contain a colon";
inline constexpr std::string_view key_without_colon = "Expected a colon after the key";
inline constexpr std::string_view needs_quotes =
  "Values that start with this character need quotes";
inline constexpr std::string_view invalid_yaml_escape =
  "Invalid escape sequence; use single quotes for backslashes";
inline constexpr std::string_view undefined_anchor = "Undefined anchor";
inline constexpr std::string_view duplicate_key = "Duplicate key";

// JSON.
inline constexpr std::string_view bad_string = "Unterminated string or invalid character";
inline constexpr std::string_view expected_value = "Expected a value; strings need double quotes";
inline constexpr std::string_view trailing_comma = "Trailing comma";
inline constexpr std::string_view expected_comma = "Expected a comma or a closing bracket";
inline constexpr std::string_view expected_key = "Expected a key in double quotes";
inline constexpr std::string_view expected_colon = "Expected a colon";

// XML.
inline constexpr std::string_view bad_tag = "Incomplete tag or unquoted attribute";
inline constexpr std::string_view bare_ampersand = "Use &amp; instead of &";
inline constexpr std::string_view wrong_closing_tag =
  "The closing tag does not match the opening tag";
inline constexpr std::string_view duplicate_attribute = "Duplicate attribute";
inline constexpr std::string_view undefined_entity = "Undefined entity";
inline constexpr std::string_view late_declaration =
  "The XML declaration must be at the very start";

} // namespace nacre::syntax::reasons
