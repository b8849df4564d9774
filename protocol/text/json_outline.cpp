#include "protocol/text/json_outline.hpp"

#include <algorithm>

#include "protocol/text/text.hpp"

namespace nacre {

namespace {

bool is_mark(char c) {
  return c == ',' || c == ':' || c == '[' || c == ']' || c == '{' || c == '}';
}

/// @param text starts with the opening quote
std::size_t string_length(std::string_view text) {
  for (auto end = text.find('"', 1); end != text.npos; end = text.find('"', end + 1)) {
    auto backslashes = end - 1 - text.find_last_not_of('\\', end - 1);
    if (backslashes % 2 == 0)
      return end + 1;
  }
  return text.size();
}

/// Removes and returns the next mark, string or other scalar. Empty at the end.
std::string_view take_token(std::string_view& text) {
  while (!text.empty() && is_space(text.front()))
    text.remove_prefix(1);
  if (text.empty())
    return text;
  std::size_t size = 1;
  if (text.front() == '"')
    size = string_length(text);
  else if (!is_mark(text.front()))
    while (size < text.size() && !is_mark(text[size]) && !is_space(text[size]) && text[size] != '"')
      ++size;
  auto token = text.substr(0, size);
  text.remove_prefix(size);
  return token;
}

bool opens(std::string_view token) { return token.front() == '{' || token.front() == '['; }
bool closes(std::string_view token) { return token.front() == '}' || token.front() == ']'; }

} // namespace

std::size_t count_json_values(std::string_view text) {
  std::size_t count = 0;
  bool follows_string = false;
  for (auto token = take_token(text); !token.empty(); token = take_token(text)) {
    if (opens(token) || !is_mark(token.front()))
      ++count;
    else if (token.front() == ':' && follows_string)
      --count; // that was a key
    follows_string = token.front() == '"';
  }
  return count;
}

std::string_view json_object_in(std::string_view text, std::string_view key) {
  std::ptrdiff_t depth = 0;
  std::string_view last_string;
  const char* begin = nullptr;
  for (auto token = take_token(text); !token.empty(); token = take_token(text)) {
    if (token.front() == '"')
      last_string = token.substr(1, std::max<std::size_t>(token.size(), 2) - 2);
    else if (opens(token) && ++depth == 2 && token.front() == '{' && last_string == key)
      begin = token.data();
    else if (closes(token) && --depth == 1 && begin)
      return {begin, token.data() + 1};
  }
  return {};
}

} // namespace nacre
